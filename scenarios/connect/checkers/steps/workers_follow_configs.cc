// C-INV-30, 32, 33, C-TSK-1, 2: compares what a worker reports and runs with the config records
// that it has read.
#include <deque>
#include <map>
#include <set>
#include <string>

#include "models/connect/facts.h"
#include "models/connect/group_facts.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/connect/checkers/steps/step_checkers.h"
#include "scenarios/connect/views/applied_configs.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

class WorkersFollowConfigs : public SelectiveChecker {
 public:
  explicit WorkersFollowConfigs(const connect::WorkerConfig& worker)
      : configs_("", AppliedConfigs(worker.config_topic.name, worker.group_id)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<sim::NodeStarted, connect::ConnectorConfigured, connect::ConnectorRemoved,
                       connect::TasksCommitted, connect::WorkerStarted, connect::GroupJoined,
                       connect::Assigned, connect::TaskStarted, connect::TaskStopped,
                       connect::TaskFailed, connect::TaskCancelled, connect::StatusWritten>();
    configs_.on_fact(event);
    if (const auto* started = event.as<sim::NodeStarted>()) {
      workers_.erase(started->node);
    } else if (configs_->last_step().event == event.id) {
      expect(workers_[std::string(event.node_name)], configs_->of(event.node_name));
    } else if (event.kind().starts_with("connect.") && configs_->of(event.node_name).is_known) {
      Worker& worker = workers_[std::string(event.node_name)];
      check_change(worker, event, findings);
      check_instances(worker, event, findings);
      check_status(worker, event, findings);
    }
  }
  void at_end(const Ending&, Findings&) override {}

 private:
  struct Worker {
    std::deque<Phrase> changes;  // read, and not yet reported
    // A herder may act on a state that has passed meanwhile, so these have all since it last acted.
    std::set<std::string> wanted;
    std::map<std::string, std::set<std::string>> targets;  // by connector
    bool is_started = false;
    bool has_zombie = false;  // a cancelled task no longer follows the target state
    std::set<std::string> running;
    std::map<std::string, std::string> owed_status;  // by task
  };

  static Phrase commit_text(const std::string& connector, int tasks, bool is_inconsistent) {
    return Phrase("{} {}tasks of {}", tasks, is_inconsistent ? Phrase("inconsistent ") : "",
                  connector);
  }
  static std::string task_name(const auto& fact) {
    return format("{}-{}", fact.connector, fact.task);
  }

  void expect(Worker& worker, const AppliedConfigs::Worker& read) const {
    using Kind = AppliedConfigs::Record::Kind;
    const auto& step = configs_->last_step();
    const auto& name = step.record.connector;
    const auto& connector = read.connectors.at(name);
    if (step.record.kind == Kind::commit)
      worker.changes.push_back(commit_text(name, connector.tasks, connector.is_inconsistent));
    if (step.record.kind == Kind::connector && (connector.exists || step.did_exist))
      worker.changes.push_back(
          (connector.exists ? Phrase("a configuration of ") : Phrase("the removal of ")) + name);
    if (worker.is_started) add_wanted(worker, read);
  }

  static void add_wanted(Worker& worker, const AppliedConfigs::Worker& read) {
    for (const auto& job : read.configured.at(read.next)) {
      const auto& target = read.connectors.at(job.connector).target;
      worker.targets[job.connector].insert(target);
      if (target != "STOPPED")
        worker.wanted.insert(is_connector(job) ? job.connector : task_name(job));
    }
  }

  // A worker applies a poll's records without blocking, so no other event of it lies between.
  static void check_change(Worker& worker, const sim::TraceEvent& event, Findings& findings) {
    Phrase reported = "nothing";
    if (const auto* configured = event.as<connect::ConnectorConfigured>()) {
      reported = Phrase("a configuration of {}", configured->connector);
    } else if (const auto* removed = event.as<connect::ConnectorRemoved>()) {
      reported = Phrase("the removal of {}", removed->connector);
    } else if (const auto* commit = event.as<connect::TasksCommitted>()) {
      reported = commit_text(commit->connector, commit->tasks, commit->inconsistent);
    }
    const Phrase expected = worker.changes.empty() ? "nothing" : worker.changes.front();
    if (!worker.changes.empty()) worker.changes.pop_front();
    if (reported != expected)
      findings.violation("C-INV-30",
                         Phrase("{} applies {}, but the config records that it has read give {}",
                                event.node_name, reported, expected));
  }

  void check_instances(Worker& worker, const sim::TraceEvent& event, Findings& findings) const {
    const auto* assigned = event.as<connect::Assigned>();
    if (event.as<connect::WorkerStarted>() != nullptr) {
      worker.is_started = true;
      add_wanted(worker, configs_->of(event.node_name));
    } else if (assigned == nullptr && event.as<connect::GroupJoined>() == nullptr) {
      return;
    }
    if (!worker.is_started)
      findings.violation(
          "C-WRK-7",
          Phrase("{} takes on work before it has read its internal topics", event.node_name));
    if (assigned == nullptr) return;
    for (const auto* names : {&assigned->connectors, &assigned->tasks}) {
      for (const auto& name : *names) {
        if (!worker.wanted.contains(name))
          findings.violation(
              "C-INV-32",
              Phrase("{} runs {}, which is deleted, stopped or not committed in the config topic",
                     event.node_name, name));
      }
    }
    worker.wanted.clear();
    worker.targets.clear();
    add_wanted(worker, configs_->of(event.node_name));
  }

  static void check_status(Worker& worker, const sim::TraceEvent& event, Findings& findings) {
    const auto* status = event.as<connect::StatusWritten>();
    const auto task =
        status != nullptr && status->task ? format("{}-{}", status->connector, *status->task) : "";
    for (const auto& [name, owed] : std::exchange(worker.owed_status, {})) {
      if (status == nullptr || name != task ||
          (status->status != owed && status->status != "PAUSED"))
        findings.violation("C-TSK-2",
                           Phrase("{} does not report task {} as {}", event.node_name, name, owed));
    }
    if (const auto* started = event.as<connect::TaskStarted>()) {
      worker.owed_status[task_name(*started)] = "RUNNING";
      if (!worker.running.insert(task_name(*started)).second)
        findings.violation("C-TSK-4", Phrase("{} starts task {} without having stopped it",
                                             event.node_name, task_name(*started)));
    } else if (const auto* failed = event.as<connect::TaskFailed>()) {
      worker.owed_status[task_name(*failed)] = "FAILED";
      worker.running.erase(task_name(*failed));
    } else if (const auto* stopped = event.as<connect::TaskStopped>()) {
      worker.running.erase(task_name(*stopped));
    } else if (const auto* cancelled = event.as<connect::TaskCancelled>()) {
      worker.running.erase(task_name(*cancelled));
      worker.has_zombie = true;
    } else if (status != nullptr && status->task && !worker.has_zombie) {
      const auto& targets = worker.targets[status->connector];
      const auto is_only = [&targets](const char* target) {
        return targets.size() == 1 && targets.contains(target);
      };
      if ((status->status == "RUNNING" && is_only("PAUSED")) ||
          (status->status == "PAUSED" && is_only("STARTED")))
        findings.violation("C-TSK-1",
                           Phrase("task {} is {} on {}, but its target state is {}", task,
                                  status->status, event.node_name, *targets.begin()));
    }
  }

  sim::SharedView<AppliedConfigs> configs_;
  std::map<std::string, Worker> workers_;
};

}  // namespace

CheckerFactory workers_follow_configs(const connect::WorkerConfig& worker) {
  return factory_of<WorkersFollowConfigs>("workers-follow-configs", worker);
}

}  // namespace logquake::scenario
