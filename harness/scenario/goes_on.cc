#include <utility>

#include "harness/scenario/common_checkers.h"
#include "harness/scenario/run_facts.h"
#include "reports/plain_text.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class GoesOn : public Checker {
 public:
  explicit GoesOn(GoesOnPromise promise) : promise_(std::move(promise)), picker_(promise_.fact) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (const auto* phase = event.as<PhaseBegan>()) {
      if (phase->phase == "load") {
        last_ = event.at + promise_.from;
      } else if (last_) {
        judge_gap(event.at, findings);
        last_.reset();
      }
      return;
    }
    if (!last_ || event.at < *last_ || !picker_.picks(event, findings)) return;
    judge_gap(event.at, findings);
    last_ = event.at;
    last_fact_ = event.id;
    ++seen_;
  }

  void at_end(const Ending&, Findings& findings) override {
    if (seen_ == 0) {
      findings.unknown(Phrase("no {} occurred, and the workload ended before {} had passed",
                              to_string(promise_.fact), promise_.gap));
      return;
    }
    findings.promise(
        "", Phrase("{} {}, never {} apart", seen_, to_string(promise_.fact), promise_.gap));
  }

 private:
  // Only when it is over, so that the run shows how long it lasted, and what ended it.
  void judge_gap(Instant now, Findings& findings) {
    const Duration gap = now - *last_;
    if (gap <= promise_.gap) return;
    std::vector<sim::EventId> proof;
    if (last_fact_ != sim::EventId()) proof.push_back(last_fact_);
    findings.violation(
        "",
        Phrase("no {} for {} since {}, expected one every {}", to_string(promise_.fact),
               report::seconds_text(Instant(gap)), report::seconds_text(*last_), promise_.gap),
        std::move(proof));
  }

  GoesOnPromise promise_;
  FactPicker picker_;
  std::optional<Instant> last_;  // while it watches
  sim::EventId last_fact_{};
  std::int64_t seen_ = 0;
};

}  // namespace

CheckerFactory goes_on(GoesOnPromise promise) {
  return {"goes-on", [promise = std::move(promise)] { return std::make_unique<GoesOn>(promise); }};
}

}  // namespace logquake::scenario
