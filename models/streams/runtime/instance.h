// What the threads of one instance of an application share.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/ids.h"
#include "models/streams/runtime/config.h"
#include "models/streams/runtime/task_id.h"
#include "models/streams/topology/task.h"
#include "models/streams/topology/topology.h"
#include "sim/node.h"

namespace logquake::streams {

/// Defects; right as they stand.
struct RuntimeMistakes {
  bool processes_nothing = false;
  bool assigns_twice = false;
  bool commits_before_flush = false;
  bool restores_half = false;
  bool standby_skips = false;
  bool logs_nothing = false;
  TaskMistakes of_tasks{};
  bool forgets_stream_time = false;
  bool purges_uncommitted = false;
  bool revokes_without_offsets = false;
  bool commits_only_offsets = false;
  bool commits_unfenced = false;
  bool restores_uncommitted = false;
};

struct Instance {
  Instance(sim::Node& machine, Topology built, StreamsConfig settings);

  /// As the cluster calls a topic of the topology (S-NAM-1).
  std::string topic_named(const std::string& topic) const;
  kafka::TopicPartition changelog_of(const std::string& store, TaskId task) const;
  /// The stores of the task that have a changelog.
  std::vector<std::string> logged_stores(TaskId task) const;
  /// `settings` with the servers and that client id.
  kafka::Config client_config(kafka::Config settings, const std::string& client) const;
  Timestamp wall_clock() const { return unix_milliseconds(node.wall_clock()); }

  /// Source: S-APP-7.
  void change_state(std::string_view to, const std::string& why = {});
  /// RUNNING if every thread has all its tasks running, else REBALANCING.
  void note_thread(const std::string& name, bool is_running);
  /// Begins to end it in the state ERROR.
  void fail(const std::string& why);
  bool is_ending() const { return state != "RUNNING" && state != "REBALANCING"; }

  sim::Node& node;
  const Topology topology;
  const std::vector<SubTopology> parts;
  const StreamsConfig config;
  const RuntimeMistakes mistakes;
  const std::string process_id;
  const std::string client_id;

  std::string state = "CREATED";
  std::string failure{};
  bool ends_application = false;          // it tells the others at the next rebalance
  std::map<std::string, bool> threads{};  // those that live, and whether they run
  std::map<std::string, StateStore> global_stores{};
  /// How far the state of each task here has come: the sum of its changelog offsets.
  std::map<TaskId, std::int64_t> offset_sums{};
  /// The stores of the tasks that run here.
  std::map<TaskId, Stores> queryable{};
  std::map<kafka::TopicPartition, kafka::Offset> purgeable{};
};

/// The offset sum of a task that runs: nobody is further.
inline constexpr std::int64_t latest_offset_sum = std::numeric_limits<std::int64_t>::max();

}  // namespace logquake::streams
