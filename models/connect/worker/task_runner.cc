#include "models/connect/worker/task_runner.h"

#include <utility>

#include "models/connect/data/debezium_version.h"
#include "models/connect/facts.h"
#include "models/connect/plugins/plugin_registry.h"
#include "models/connect/probes.h"
#include "models/connect/registry/schema_registry.h"
#include "models/connect/worker/worker_sink_task.h"
#include "models/connect/worker/worker_source_task.h"
#include "sim/base/format.h"

namespace logquake::connect {

TaskRunner::TaskRunner(const WorkerEnvironment& environment, const ConfigFold& fold,
                       StatusWriter& statuses, OffsetStore& offsets, Fencing fencing)
    : environment_(environment),
      fold_(fold),
      statuses_(statuses),
      offsets_(offsets),
      fencing_(std::move(fencing)) {}

void TaskRunner::start(const TaskId& id) {
  const auto* config = fold_.task_config(id);
  if (config == nullptr) return;
  const auto instance = std::make_shared<TaskInstance>(environment_.node);
  instance->id = id;
  instance->config = *config;
  instance->generation = fold_.task_config_generation(id.connector);
  instance->paused = fold_.target_state(id.connector) == TargetState::paused;
  instances_[id] = instance;
  ++incarnations_[id];
  environment_.node.spawn(format("task {}", id), [this, instance] { run(*instance); });
}

void TaskRunner::run(TaskInstance& instance) {
  const TaskId& id = instance.id;
  const auto* found = fold_.connector_config(id.connector);
  const Properties connector = found == nullptr ? Properties{} : *found;
  const Status status = run_code(instance, connector);
  instance.cancel = nullptr;
  if (!instance.cancelled && !status.ok() && !instance.stop.raised()) {
    instance.failed = true;
    TaskFailed fact;
    fact.connector = id.connector;
    fact.task = id.task;
    fact.reason = to_string(status.error());
    environment_.node.record(fact);
    environment_.node.probe(task_failed);
    statuses_.put_task(id, RunState::failed, fact.reason);
  } else if (!instance.cancelled) {
    TaskStopped fact;
    fact.connector = id.connector;
    fact.task = id.task;
    environment_.node.record(fact);
    statuses_.put_task(id, RunState::unassigned);
  }
  instance.finish();
}

Status TaskRunner::run_code(TaskInstance& instance, const Properties& connector) {
  const auto plugin = plugin_of(connector);
  if (!plugin.ok()) return plugin.error();
  const auto versioned = with_workers_debezium(connector, environment_.config.properties);
  const TaskClients clients{environment_.config, environment_.bootstrap, instance.id, versioned};
  return plugin->type == ConnectorType::source ? run_source(instance, plugin.value(), clients)
                                               : run_sink(instance, plugin.value(), clients);
}

TaskControl TaskRunner::control_of(TaskInstance& instance, ConnectorType type) {
  const auto put_state = [this, &instance](bool paused) {
    statuses_.put_task(instance.id, paused ? RunState::paused : RunState::running);
  };
  const auto on_started = [this, &instance, type, put_state] {
    instance.started = true;
    TaskStarted fact;
    fact.connector = instance.id.connector;
    fact.task = instance.id.task;
    fact.type = name_of(type);
    fact.incarnation = incarnations_[instance.id];
    environment_.node.record(fact);
    put_state(instance.paused);
  };
  const auto on_topic = [this, &instance](const std::string& topic) {
    if (environment_.config.tracks_topics) statuses_.put_topic(instance.id, topic);
  };
  return {instance.stop, instance.paused, instance.cancelled, on_started, put_state, on_topic};
}

// Both kinds of tasks live on the heap: the stacks of simulated tasks are small.
Status TaskRunner::run_source(TaskInstance& instance, const ConnectorPlugin& plugin,
                              const TaskClients& clients) {
  auto converters = clients.converters(registry_access(environment_.node));
  if (!converters.ok()) return converters.error();
  auto topic_creation = clients.topic_creation();
  if (!topic_creation.ok()) return topic_creation.error();
  auto transforms = TransformChain::of(clients.connector);
  if (!transforms.ok()) return transforms.error();
  const WorkerConfig& worker = environment_.config;
  std::optional<WorkerSourceTask::ExactlyOnce> exactly_once;
  if (worker.is_exactly_once)
    exactly_once = {clients.transaction_interval(),
                    [this, &instance] { return fencing_.fence_zombies(instance.id.connector); },
                    [this, &instance] { return fencing_.verify_current(instance); }};
  const auto task = std::make_unique<WorkerSourceTask>(
      environment_.node,
      WorkerSourceTask::Settings{
          .id = instance.id,
          .plugin = plugin,
          .config = with_workers_debezium(instance.config, worker.properties),
          .producer = exactly_once ? clients.transactional_producer() : clients.producer(),
          .topic_creation = std::move(topic_creation).value(),
          .resolve = environment_.resolve,
          .driver = environment_.driver,
          .offset_flush_interval = worker.offset_flush_interval,
          .offset_flush_timeout = worker.offset_flush_timeout,
          .key_converter = std::move(converters->key),
          .value_converter = std::move(converters->value),
          .transforms = std::move(transforms).value(),
          .errors = ErrorSettings::of(clients.connector),
          .exactly_once = exactly_once,
          .new_sources = environment_.new_sources},
      control_of(instance, ConnectorType::source), offsets_);
  instance.cancel = [&task] { task->cancel(); };
  const Status status = task->run();
  instance.cancel = nullptr;  // before the task is gone
  return status;
}

Status TaskRunner::run_sink(TaskInstance& instance, const ConnectorPlugin& plugin,
                            const TaskClients& clients) {
  auto converters = clients.converters(registry_access(environment_.node));
  if (!converters.ok()) return converters.error();
  auto transforms = TransformChain::of(clients.connector);
  if (!transforms.ok()) return transforms.error();
  const auto task = std::make_unique<WorkerSinkTask>(
      environment_.node,
      WorkerSinkTask::Settings{
          .id = instance.id,
          .plugin = plugin,
          .config = with_workers_debezium(instance.config, environment_.config.properties),
          .topics = split_list(setting_in(instance.config, "topics")),
          .consumer = clients.consumer(),
          .resolve = environment_.resolve,
          .driver = environment_.driver,
          .offset_flush_interval = environment_.config.offset_flush_interval,
          .key_converter = std::move(converters->key),
          .value_converter = std::move(converters->value),
          .transforms = std::move(transforms).value(),
          .dead_letter_admin = clients.admin(),
          .dead_letter_producer = clients.dead_letter_producer()},
      control_of(instance, ConnectorType::sink));
  return task->run();
}

void TaskRunner::stop(const std::vector<TaskId>& ids) {
  const Instant deadline = environment_.node.now() + environment_.config.graceful_shutdown_timeout;
  std::vector<std::shared_ptr<TaskInstance>> stopping;
  for (const TaskId& id : ids) {
    const auto at = instances_.find(id);
    if (at == instances_.end()) continue;
    stopping.push_back(at->second);
    instances_.erase(at);
    stopping.back()->stop.raise();
  }
  for (const auto& instance : stopping) {
    if (instance->ends_within(deadline - environment_.node.now())) continue;
    instance->cancelled = true;
    TaskCancelled fact;
    fact.connector = instance->id.connector;
    fact.task = instance->id.task;
    environment_.node.record(fact);
    if (instance->cancel) instance->cancel();
  }
  for (const auto& instance : stopping) {
    const TaskId& id = instance->id;
    const bool is_gone = !fold_.contains(id.connector) ||
                         fold_.target_state(id.connector) == TargetState::stopped ||
                         id.task >= fold_.task_count(id.connector);
    if (is_gone) statuses_.put_task(id, RunState::destroyed);
  }
}

void TaskRunner::follow_target_states() {
  for (const auto& [id, instance] : instances_) {
    // A task that has ended stays what it is.
    if (!instance->done) instance->paused = fold_.target_state(id.connector) == TargetState::paused;
  }
}

}  // namespace logquake::connect
