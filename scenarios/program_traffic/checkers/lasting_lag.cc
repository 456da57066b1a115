// Consumer lag that a program still has when the run has stopped waiting for it (S-PRG-15).
#include <algorithm>
#include <memory>
#include <utility>

#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/program_traffic/checkers/checkers.h"
#include "scenarios/program_traffic/excuses.h"
#include "scenarios/program_traffic/views/consumer_lag.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::traffic {
namespace {

class LastingLag : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& /*findings*/) override {
    processes_.on_fact(event);
    lag_.on_fact(event);
    outputs_.on_fact(event);
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!ending.healed || !ending.pending.empty()) return;
    for (const auto& lag : lag_->behind(processes_->due_until(ending.now), outputs_->count())) {
      const bool is_running = std::ranges::any_of(processes_->all(), [&lag](const Process& each) {
        return each.program == lag.program && each.is_running();
      });
      Breach breach{{},
                    report::Harm::outage,
                    Phrase("{} and {}", lag.line(),
                           is_running ? Phrase("makes no progress") : Phrase("no longer runs")),
                    {report::topic_scope(lag.partition.topic)}};
      if (!lag.group.empty()) breach.scopes.push_back(report::group_scope(lag.group));
      report_finding(findings, excuses::program_lasting_lag, std::move(breach));
    }
  }

 private:
  sim::SharedView<Processes> processes_;
  sim::SharedView<ConsumerLag> lag_;
  sim::SharedView<AwaitedOutputs> outputs_;
};

}  // namespace

std::unique_ptr<Checker> lasting_lag() { return std::make_unique<LastingLag>(); }

}  // namespace logquake::scenario::traffic
