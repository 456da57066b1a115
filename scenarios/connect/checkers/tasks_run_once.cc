#include <map>
#include <memory>
#include <string>

#include "models/connect/facts.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/views/worker_shares.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class TasksRunOnce : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    shares_.on_fact(event);
    if (event.as<connect::CoordinatorLost>() != nullptr) {
      cut_off_[event.node] = event.id;
    } else if (const auto* joined = event.as<connect::GroupJoined>()) {
      judge(*joined, event, findings);
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise(
        "C-INV-40",
        Phrase("{} worker assignments, with no worker running an unassigned task", rounds_));
  }

 private:
  void judge(const connect::GroupJoined& joined, const sim::TraceEvent& event, Findings& findings) {
    ++rounds_;
    const auto lost = cut_off_.extract(event.node);
    const auto worker = shares_.workers().find(event.node_name);
    if (worker == shares_.workers().end()) return;
    for (const auto& [task, start] : worker->second.running) {
      if (lost && start < lost.mapped()) {
        findings.violation(
            "C-INV-40",
            Phrase("{} kept running task {} while it had no coordinator", event.node_name, task),
            {start, lost.mapped()});
      } else if (!contains(joined.tasks, task)) {
        findings.violation(
            "C-INV-40",
            Phrase("{} runs task {}, which is not assigned to it", event.node_name, task), {start});
      }
    }
  }

  WorkerShares shares_;
  std::map<sim::NodeId, sim::EventId> cut_off_;  // and not joined since
  std::int64_t rounds_ = 0;
};

}  // namespace

CheckerFactory tasks_run_once() {
  return {"tasks-run-once", [] { return std::make_unique<TasksRunOnce>(); }};
}

}  // namespace logquake::scenario
