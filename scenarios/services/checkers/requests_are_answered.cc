// What the callers of services have had of them: answers, failures and waiting.
#include <algorithm>
#include <cstdint>
#include <map>
#include <string>

#include "harness/scenario/grants.h"
#include "models/services/facts.h"
#include "scenarios/services/checkers/checkers.h"
#include "scenarios/services/excuses.h"
#include "scenarios/services/facts.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class RequestsAreAnswered : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    const auto* ended = event.as<services::WorkEnded>();
    has_cause_ = has_cause_ || event.as<sim::FaultStruck>() != nullptr ||
                 event.as<sim::Buggified>() != nullptr ||
                 (ended != nullptr && !ended->failure.empty());
    const auto* answered = event.as<RequestAnswered>();
    if (answered == nullptr) return;
    ++outcomes_[answered->outcome];
    ++requests_;
    waited_ += answered->took;
    longest_ = std::max(longest_, answered->took);
    if (answered->outcome == "ok") return;
    // A slow handler is cause enough for a time-out.
    if (answered->outcome == "failed" && !has_cause_) {
      if (findings.unknowns().empty())
        findings.doubt(
            report::DoubtKind::unexplained,
            Phrase("{} failed, although no fault had been injected and no handler had failed: {}",
                   answered->request, answered->why));
      return;
    }
    findings.breach(
        {"S-PAT-50",
         Harm::outage,
         Phrase(
             "a request to {} {}: {}", answered->request.substr(0, answered->request.find(' ')),
             answered->outcome == "failed" ? "fails" : Phrase("may or may not have been executed"),
             answered->why),
         {},
         1,
         {event.id}},
        {&excuses::failed_request});
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    if (requests_ == 0) return findings.unknown(Phrase("no request was made"));
    findings.promise("S-PAT-50",
                     Phrase("of {} requests, {} succeeded, {} failed and {} have an unknown "
                            "outcome; callers waited {} ms in total, at most {} ms",
                            requests_, outcomes_["ok"], outcomes_["failed"], outcomes_["unknown"],
                            waited_ / 1ms, longest_ / 1ms));
  }

 private:
  std::map<std::string, std::int64_t> outcomes_;
  std::int64_t requests_ = 0;
  Duration waited_{};
  Duration longest_{};
  bool has_cause_ = false;
};

}  // namespace

CheckerFactory requests_are_answered() {
  return factory_of<RequestsAreAnswered>("requests-are-answered");
}

}  // namespace logquake::scenario
