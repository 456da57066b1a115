// States in the status topic what this worker's connectors and tasks do. Source: C-STA-1.
#pragma once

#include <string>
#include <utility>

#include "models/connect/stores/status_store.h"

namespace logquake::connect {

class StatusWriter {
 public:
  /// `statuses` is lent for the writer's life.
  StatusWriter(StatusStore& statuses, std::string worker_id, int generation)
      : statuses_(statuses), worker_id_(std::move(worker_id)), generation_(generation) {}

  void set_generation(int generation) { generation_ = generation; }

  /// `trace` is that of a failure. None of these blocks.
  void put_connector(const std::string& name, RunState state, const std::string& trace = {}) {
    put(connector_status_key(name), state, trace);
  }
  void put_task(const TaskId& id, RunState state, const std::string& trace = {}) {
    put(task_status_key(id), state, trace);
  }
  void put_topic(const TaskId& id, const std::string& topic) { statuses_.put_topic(id, topic); }

 private:
  void put(const std::string& key, RunState state, const std::string& trace) {
    // Whoever took it over meanwhile knows better than the one who lets it go.
    const bool is_safe = state == RunState::unassigned;
    statuses_.put(key, {state, trace, worker_id_, generation_}, is_safe);
  }

  StatusStore& statuses_;
  std::string worker_id_;
  int generation_;
};

}  // namespace logquake::connect
