// The herder: makes this worker run what the config topic says, one thing after another.
// Source: C-HRD-1 to 7; Apache Kafka 3.7.0, DistributedHerder.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "models/connect/api/connector_plugin.h"
#include "models/connect/stores/config_store.h"
#include "models/connect/stores/offset_store.h"
#include "models/connect/stores/status_store.h"
#include "models/connect/worker/connector_runner.h"
#include "models/connect/worker/request_queue.h"
#include "models/connect/worker/restart_plan.h"
#include "models/connect/worker/status_writer.h"
#include "models/connect/worker/task_runner.h"
#include "models/connect/worker/worker_environment.h"
#include "models/connect/worker/worker_group.h"
#include "sim/schedule/sync.h"

namespace logquake::connect {

class Herder {
 public:
  /// `environment` is lent for the herder's life.
  explicit Herder(const WorkerEnvironment& environment);

  /// Reads the internal topics to their ends. Blocks.
  Status load();
  /// Works for ever. Blocks.
  [[noreturn]] void run();

  /// Has `request` run in a tick, after `delay` at the earliest. Does not block.
  void later(Duration delay, std::function<void()> request);
  /// What the herder is at, for requests that time out: "waiting for work" (C-RST-4).
  const std::string& stage() const { return stage_; }

  /// Stops all that runs, leaves the group and ends the process, within a tick (C-GRP-21).
  void stop_in_order();

  /// Null for a standalone worker, which leads and owns everything.
  const WorkerGroup* group() const { return group_ ? &*group_ : nullptr; }
  /// Whether a change of the configuration has been read, and its rebalance is yet to come.
  bool expects_rebalance() const { return expects_rebalance_; }

  /// Fences the tasks of the connector's earlier generations, unless that is done (C-EOS-3). Blocks; not to be called within a tick. Errors: connect, rebalance, timed_out.
  Status fence_as_leader(const std::string& connector);

  // For requests, which run within a tick.
  void enter(std::string stage) { stage_ = std::move(stage); }
  ConfigStore& configs() { return configs_; }
  const ConfigFold& fold() const { return configs_.snapshot(); }
  OffsetStore& offsets() { return offsets_; }
  const StatusStore& statuses() const { return statuses_; }
  void forget_topics(const std::string& connector) { statuses_.forget_topics(connector); }
  RestartPlan plan_restart(const std::string& connector, bool include_tasks,
                           bool only_failed) const;
  void restart(const RestartPlan& plan);
  /// Raises the epochs of the transactional ids of the connector's first `tasks` tasks. Blocks.
  Status fence_producers(const std::string& connector, int tasks);

 private:
  void tick();
  void on_config_change(const ConfigChange& change);
  void follow_group();
  bool is_leader() const { return !group_ || group_->is_leader(); }
  /// Has `work` run in a tick, once the config topic is read to its end, and waits for it.
  Status with_current_configs(const std::function<Status()>& work);
  Status fence_zombies(const std::string& connector);
  Status run_fencing_round(const std::string& connector);
  Status verify_current(const TaskInstance& task);
  void revoke(const Work& work);
  bool owns(const TaskId& job) const { return !group_ || group_->work().contains(job); }
  /// Without `starts` it only stops what is not to run so any more.
  void apply_assignment(bool starts);
  void reconfigure(const std::string& connector);
  /// Nothing where those that are stored are right.
  Result<std::optional<std::vector<Properties>>> new_task_configs(const std::string& connector,
                                                                  ConnectorInstance& instance);
  void retry_reconfiguration(const std::string& connector, ConnectorInstance& instance,
                             bool has_failed);
  /// A restart that the config topic asks for: the statuses say so.
  void restart_as_requested(const ConfigChange& change);
  void restart(const RestartPlan& plan, bool writes_statuses);

  const WorkerEnvironment& environment_;
  ConfigStore configs_;
  OffsetStore offsets_;
  StatusStore statuses_;
  StatusWriter status_writer_;
  ConnectorRunner connectors_;
  TaskRunner tasks_;
  RequestQueue requests_;
  sim::Signal work_;  // requests_ or assignment_is_old_
  std::optional<WorkerGroup> group_;
  std::set<std::string> known_connectors_;
  bool expects_rebalance_ = false;
  bool assignment_is_old_ = true;
  bool is_loaded_ = false;
  std::string stage_ = "starting";
  sim::Mutex fencing_{environment_.node, "a round of zombie fencing"};
};

}  // namespace logquake::connect
