#include <utility>

#include "harness/scenario/common_checkers.h"
#include "reports/plain_text.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

using logquake::to_text;

class Follows : public Checker {
 public:
  explicit Follows(FollowsPromise promise)
      : promise_(std::move(promise)), fact_(promise_.fact), after_(promise_.after) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (fact_.picks(event, findings)) {
      judge_wait(event.at, true, findings);
      answered_ += waiting_;
      waiting_ = 0;
    }
    if (!after_.picks(event, findings)) return;
    if (waiting_++ > 0) return;  // whatever comes answers them all
    first_ = event.at;
    first_fact_ = event.id;
  }

  void at_end(const Ending& ending, Findings& findings) override {
    judge_wait(ending.now, false, findings);
    if (!findings.violations().empty()) return;
    if (answered_ > 0) {
      findings.promise(
          "", Phrase("{} times {} came within {} after {}", answered_, to_string(promise_.fact),
                     promise_.within, to_string(promise_.after)));
    } else {
      findings.unknown(waiting_ > 0
                           ? Phrase("the run was over before {} had passed after {}",
                                    promise_.within, to_string(promise_.after))
                           : Phrase("there was no {} to follow", to_string(promise_.after)));
    }
  }

 private:
  // Only when the wait is over, so that the run shows how long it took.
  void judge_wait(Instant now, bool has_come, Findings& findings) {
    if (waiting_ == 0 || now - first_ <= promise_.within) return;
    waiting_ = 0;
    const auto since =
        Phrase("{} after {} at {}, expected within {}", report::seconds_text(Instant(now - first_)),
               to_string(promise_.after), report::seconds_text(first_), promise_.within);
    const auto what = to_string(promise_.fact);
    findings.violation(
        "",
        has_come ? Phrase("{} came only {}", what, since) : Phrase("no {} even {}", what, since),
        {first_fact_});
  }

  FollowsPromise promise_;
  FactPicker fact_;
  FactPicker after_;
  std::int64_t waiting_ = 0;  // of `after`, without an answer yet
  Instant first_{};           // of them
  sim::EventId first_fact_{};
  std::int64_t answered_ = 0;
};

}  // namespace

CheckerFactory follows(FollowsPromise promise) {
  return {"follows", [promise = std::move(promise)] { return std::make_unique<Follows>(promise); }};
}

}  // namespace logquake::scenario
