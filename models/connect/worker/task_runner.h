// Starts, watches and stops this worker's tasks. Source: C-TSK-1 to 5; Apache Kafka 3.7.0, Worker,
// WorkerTask.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "models/connect/stores/config_fold.h"
#include "models/connect/stores/offset_store.h"
#include "models/connect/worker/status_writer.h"
#include "models/connect/worker/task_clients.h"
#include "models/connect/worker/task_control.h"
#include "models/connect/worker/worker_environment.h"
#include "models/connect/worker/worker_instance.h"

namespace logquake::connect {

class TaskRunner {
 public:
  using Instances = std::map<TaskId, std::shared_ptr<TaskInstance>>;

  /// What an exactly-once source task asks of the herder before and after it gets its epoch. Both block.
  struct Fencing {
    std::function<Status(const std::string& connector)> fence_zombies;
    std::function<Status(const TaskInstance&)> verify_current;
  };

  /// All are lent for the runner's life.
  TaskRunner(const WorkerEnvironment& environment, const ConfigFold& fold, StatusWriter& statuses,
             OffsetStore& offsets, Fencing fencing = {});

  /// Runs the task as it is configured, on a task of its own. Does not block.
  void start(const TaskId& id);
  /// Blocks until all have ended, or for the graceful timeout: one budget for the whole set. Who
  /// outlasts it is cancelled and may run on as a zombie (C-TSK-3).
  void stop(const std::vector<TaskId>& ids);
  /// Pauses and resumes as the config topic says (C-TSK-5).
  void follow_target_states();
  const Instances& instances() const { return instances_; }

 private:
  void run(TaskInstance& instance);
  /// Errors: what the task fails with.
  Status run_code(TaskInstance& instance, const Properties& connector);
  Status run_source(TaskInstance& instance, const ConnectorPlugin& plugin,
                    const TaskClients& clients);
  Status run_sink(TaskInstance& instance, const ConnectorPlugin& plugin,
                  const TaskClients& clients);
  TaskControl control_of(TaskInstance& instance, ConnectorType type);

  const WorkerEnvironment& environment_;
  const ConfigFold& fold_;
  StatusWriter& statuses_;
  OffsetStore& offsets_;
  Fencing fencing_;
  Instances instances_;
  std::map<TaskId, int> incarnations_;
};

}  // namespace logquake::connect
