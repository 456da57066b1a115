#include "models/connect/worker/herder.h"

#include <algorithm>
#include <map>
#include <utility>

#include "models/connect/data/limits.h"
#include "models/connect/facts.h"
#include "models/connect/plugins/plugin_registry.h"
#include "models/connect/worker/assignment.h"
#include "models/connect/worker/forwarding.h"
#include "models/connect/worker/start_up.h"
#include "sim/base/ascii.h"
#include "sim/base/setting_values.h"

namespace logquake::connect {
namespace {

constexpr int standalone_generation = 1;

// C-HRD-5: exponential back-off of a connector whose task configurations could not be had or
// written.
constexpr Duration first_reconfigure_backoff = 250ms;
constexpr Duration longest_reconfigure_backoff = 60s;

constexpr Duration read_budget = 60s;  // of one reading of an internal topic
constexpr int load_attempts =
    5;  // chosen: then the process ends and its supervisor starts it again

}  // namespace

Herder::Herder(const WorkerEnvironment& environment)
    : environment_(environment),
      configs_(environment.node, log_settings(environment, environment.config.config_topic),
               [this](const ConfigChange& change) { on_config_change(change); }),
      offsets_(environment.node, log_settings(environment, environment.config.offset_topic)),
      statuses_(environment.node, log_settings(environment, environment.config.status_topic)),
      status_writer_(statuses_, environment.worker_id, standalone_generation),
      connectors_(environment, configs_.snapshot(), status_writer_,
                  [this](const std::string& name) {
                    later(Duration::zero(), [this, name] { reconfigure(name); });
                  }),
      tasks_(environment, configs_.snapshot(), status_writer_, offsets_,
             {[this](const std::string& name) { return fence_zombies(name); },
              [this](const TaskInstance& task) { return verify_current(task); }}),
      work_(environment.node, "work for the herder") {}

Status Herder::load() {
  const auto load = [](auto& store) -> Status {
    Status status = store.start();
    if (!status.ok()) return status;
    for (int attempt = 0; attempt < load_attempts; ++attempt) {
      status = store.refresh(read_budget);
      if (status.ok()) break;
    }
    return status;
  };
  if (auto loaded = load(statuses_); !loaded.ok()) return loaded;
  if (auto loaded = load(configs_); !loaded.ok()) return loaded;
  if (auto loaded = load(offsets_); !loaded.ok()) return loaded;
  is_loaded_ = true;
  if (environment_.standalone_connectors) return {};
  statuses_.follow();
  configs_.follow();
  group_.emplace(environment_, configs_, work_, [this](const Work& work) { revoke(work); });
  group_->start();
  return {};
}

void Herder::run() {
  for (;;) tick();
}

void Herder::later(Duration delay, std::function<void()> request) {
  requests_.add(environment_.node.now() + delay, std::move(request));
  work_.notify_all();
}

void Herder::tick() {
  sim::Node& node = environment_.node;
  if (group_) follow_group();
  stage_ = "reclaiming write privileges for the config topic";
  if (is_leader()) (void)configs_.claim_writes();  // the next write reports a failure
  stage_ = "processing requests";
  while (const auto request = requests_.take_due(node.now())) (*request)();
  if (assignment_is_old_) {
    stage_ = "performing rebalance actions";
    assignment_is_old_ = false;
    apply_assignment(!expects_rebalance_);
    if (expects_rebalance_) group_->request_rejoin();
    return;  // requests may have come meanwhile
  }
  stage_ = "waiting for work";
  const auto until_due = [this, &node] {
    const auto due = requests_.next_due();
    return due ? *due - node.now() : sim::forever;
  };
  const auto has_work = [&] { return assignment_is_old_ || until_due() <= Duration::zero(); };
  if (has_work()) return;
  if (group_) {
    if (!group_->needs_round()) work_.wait(std::min(until_due(), group_->patience()));
    return;
  }
  work_.wait(until_due());
}

void Herder::follow_group() {
  stage_ = "ensuring membership in the cluster";
  if (!group_->ensure_active()) return;
  // The assignment is for all that has been read.
  expects_rebalance_ = false;
  assignment_is_old_ = false;
  status_writer_.set_generation(group_->generation());
  stage_ = "starting connectors and tasks after a rebalance";
  apply_assignment(true);
}

void Herder::revoke(const Work& work) {
  std::vector<std::string> connectors;
  std::vector<TaskId> tasks;
  for (const TaskId& job : work) {
    if (is_connector(job)) {
      connectors.push_back(job.connector);
    } else {
      tasks.push_back(job);
    }
  }
  tasks_.stop(tasks);
  connectors_.stop(connectors);
}

void Herder::stop_in_order() {
  Work running;
  for (const auto& [name, instance] : connectors_.instances()) running.insert(connector_job(name));
  for (const auto& [id, instance] : tasks_.instances()) running.insert(id);
  revoke(running);
  if (group_) group_->leave();
  environment_.node.exit("Kafka Connect stopped");
}

void Herder::on_config_change(const ConfigChange& change) {
  assignment_is_old_ = true;
  work_.notify_all();
  // C-HRD-3: a connector that is only configured anew starts again where it is.
  const bool comes_or_goes = fold().contains(change.connector)
                                 ? known_connectors_.insert(change.connector).second
                                 : known_connectors_.erase(change.connector) > 0;
  if (group_ && (comes_or_goes || change.kind == ConfigChange::Kind::tasks_committed))
    expects_rebalance_ = true;
  switch (change.kind) {
    case ConfigChange::Kind::connector_changed: {
      const Properties& config = *fold().connector_config(change.connector);
      const auto plugin = plugin_of(config);
      ConnectorConfigured fact;
      fact.connector = change.connector;
      fact.type = plugin.ok() ? name_of(plugin->type) : "unknown";
      fact.class_name = simple_name(setting_in(config, "connector.class"));
      fact.config = {config.begin(), config.end()};
      fact.tolerates_errors =
          lower_case(trimmed_value(setting_in(config, "errors.tolerance"))) == "all";
      environment_.node.record(fact);
      break;
    }
    case ConfigChange::Kind::connector_removed: {
      ConnectorRemoved fact;
      fact.connector = change.connector;
      environment_.node.record(fact);
      break;
    }
    case ConfigChange::Kind::tasks_committed: {
      TasksCommitted fact;
      fact.connector = change.connector;
      fact.tasks = fold().task_count(change.connector);
      fact.inconsistent = fold().is_inconsistent(change.connector);
      environment_.node.record(fact);
      break;
    }
    case ConfigChange::Kind::restart_requested:
      // What was asked of an earlier process is done with.
      if (is_loaded_) later(Duration::zero(), [this, change] { restart_as_requested(change); });
      break;
    case ConfigChange::Kind::target_state:
      // A stop has removed the tasks (C-HRD-7), even if it is over before the next tick sees it.
      if (!is_loaded_) break;
      later(Duration::zero(), [this, name = change.connector] {
        if (fold().contains(name) && fold().target_state(name) == TargetState::started &&
            fold().task_count(name) == 0)
          reconfigure(name);
      });
      break;
    case ConfigChange::Kind::none:
      break;
  }
}

void Herder::apply_assignment(bool starts) {
  Running running;
  for (const auto& [name, instance] : connectors_.instances())
    running.connectors.emplace(name, instance->config);
  for (const auto& [id, instance] : tasks_.instances()) {
    // A new generation fences every old task, also one whose configuration is the same.
    const bool is_outdated = environment_.config.is_exactly_once &&
                             instance->generation != fold().task_config_generation(id.connector);
    running.tasks.emplace(id, is_outdated ? Properties{} : instance->config);
  }
  const Work nothing;
  const AssignmentPlan plan = plan_assignment(fold(), running,
                                              !group_  ? nullptr
                                              : starts ? &group_->work()
                                                       : &nothing);
  tasks_.stop(plan.stop_tasks);
  connectors_.stop(plan.stop_connectors);
  connectors_.follow_target_states();
  tasks_.follow_target_states();
  for (const std::string& name : plan.start_connectors) connectors_.start(name);
  for (const TaskId& id : plan.start_tasks) tasks_.start(id);
  // A stopped connector has no instance to report it if it is new, or was revoked just before.
  for (const std::string& name : fold().connectors()) {
    if (!starts || fold().target_state(name) != TargetState::stopped || !owns(connector_job(name)))
      continue;
    const auto* status = statuses_.find(connector_status_key(name));
    if (status == nullptr || status->state != RunState::stopped)
      status_writer_.put_connector(name, RunState::stopped);
  }
  if (plan.empty()) return;
  Assigned fact;
  fact.generation = group_ ? group_->generation() : standalone_generation;
  for (const auto& [name, instance] : connectors_.instances()) fact.connectors.push_back(name);
  for (const auto& [id, instance] : tasks_.instances()) fact.tasks.push_back(to_string(id));
  environment_.node.record(fact);
}

// C-HRD-5, C-HRD-6.
void Herder::reconfigure(const std::string& connector) {
  const auto at = connectors_.instances().find(connector);
  // A paused connector makes no configurations; it does so when it is resumed (C-HRD-5).
  if (at == connectors_.instances().end() || !at->second->started || at->second->failed ||
      at->second->paused || at->second->stop.raised())
    return;
  const auto instance = at->second;
  auto configs = new_task_configs(connector, *instance);
  if (!configs.ok() || !*configs) return retry_reconfiguration(connector, *instance, !configs.ok());
  if (is_leader())
    return retry_reconfiguration(connector, *instance,
                                 !configs_.put_tasks(connector, **configs).ok());
  // On a task of its own: the leader may be waiting for this worker to join.
  environment_.node.spawn(
      "task configs of " + connector,
      [this, connector, instance, leader = group_->leader(), configs = std::move(**configs)] {
        retry_reconfiguration(connector, *instance,
                              !send_task_configs(environment_.node, leader, {connector, configs}));
      });
}

void Herder::retry_reconfiguration(const std::string& connector, ConnectorInstance& instance,
                                   bool has_failed) {
  if (!has_failed) {
    instance.reconfigure_failures = 0;
    return;
  }
  Duration backoff = first_reconfigure_backoff;
  for (int i = 0; i < instance.reconfigure_failures && backoff < longest_reconfigure_backoff; ++i)
    backoff *= 2;
  ++instance.reconfigure_failures;
  later(std::min(backoff, longest_reconfigure_backoff),
        [this, connector] { reconfigure(connector); });
}

Result<std::optional<std::vector<Properties>>> Herder::new_task_configs(
    const std::string& connector, ConnectorInstance& instance) {
  const auto parsed = common_definition(instance.plugin.type).parse(instance.config);
  if (!parsed.ok()) return parsed.error();
  const auto tasks = std::min(parsed->integer("tasks.max"), most_sink_tasks);
  auto made = instance.connector->task_configs(static_cast<int>(tasks));
  if (!made.ok()) return made.error();
  std::vector<Properties> configs = std::move(made).value();
  const std::string task_class = class_of(instance.plugin).task_class;
  for (Properties& config : configs) config["task.class"] = task_class;
  // C-CFG-12. A commit that was written twice leaves the connector without tasks, and what is
  // stored is right all the same: nothing is written. Source: Apache Kafka 3.7.0, AbstractHerder.
  bool same = fold().task_count(connector) == static_cast<int>(configs.size());
  for (std::size_t i = 0; same && i < configs.size(); ++i) {
    const auto* stored = fold().task_config({connector, static_cast<int>(i)});
    same = stored != nullptr && *stored == configs[i];
  }
  return same ? std::nullopt : std::optional(std::move(configs));
}

RestartPlan Herder::plan_restart(const std::string& connector, bool include_tasks,
                                 bool only_failed) const {
  return connect::plan_restart(
      connector, statuses_.find(connector_status_key(connector)),
      include_tasks ? statuses_.tasks_of(connector) : std::map<int, StatusRecord>(), only_failed);
}

void Herder::restart_as_requested(const ConfigChange& change) {
  restart(plan_restart(change.connector, change.include_tasks, change.only_failed), true);
}

void Herder::restart(const RestartPlan& plan) { restart(plan, false); }

void Herder::restart(const RestartPlan& plan, bool writes_statuses) {
  std::vector<TaskId> tasks = plan.tasks;
  std::erase_if(tasks, [this](const TaskId& id) { return !owns(id); });
  const bool with_connector = plan.connector && owns(connector_job(plan.name)) &&
                              fold().contains(plan.name) &&
                              fold().target_state(plan.name) != TargetState::stopped;
  if (with_connector) {
    connectors_.stop({plan.name});
    if (writes_statuses) status_writer_.put_connector(plan.name, RunState::restarting);
  }
  tasks_.stop(tasks);
  for (const TaskId& id : tasks) {
    if (writes_statuses && fold().task_config(id) != nullptr)
      status_writer_.put_task(id, RunState::restarting);
  }
  if (with_connector) connectors_.start(plan.name);
  for (const TaskId& id : tasks) tasks_.start(id);
}

}  // namespace logquake::connect
