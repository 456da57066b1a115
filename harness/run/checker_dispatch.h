// Gives each trace event to the checkers that read its kind.
#pragma once

#include <memory>
#include <vector>

#include "harness/scenario/checker.h"
#include "harness/scenario/step_checker.h"
#include "sim/trace/readers_by_kind.h"

namespace logquake::scenario {

class CheckerDispatch {
 public:
  struct Watcher {
    std::unique_ptr<Checker> checker;
    Findings findings;
  };
  /// In the order of their findings. Complete it before the first event.
  std::vector<Watcher> watchers;

  /// Whether a checker has found a violation.
  [[gnu::always_inline]] bool deliver(const sim::TraceEvent& event) {
    bool is_violated = false;
    readers_.deliver(watchers, event, is_selective,
                     [&](Watcher& watcher) { is_violated |= deliver_to(watcher, event); });
    return is_violated;
  }

  /// The same for a step, which only a StepChecker gets. Its cause stands for it in a finding.
  bool deliver_step(const sim::TraceEvent& step) {
    bool is_violated = false;
    readers_.deliver(
        watchers, step, [](const Watcher&) { return true; },
        [&](Watcher& watcher) {
          if (step.is_first_of_kind &&
              watcher.checker->selection() != Checker::Selection::subscribed_events_and_steps)
            return;
          watcher.findings.judge(step.at, step.cause);
          watcher.checker->on_fact(step, watcher.findings);
          is_violated |= !watcher.findings.violations().empty();
        });
    return is_violated;
  }

 private:
  static bool is_selective(const Watcher& watcher) {
    return watcher.checker->selection() != Checker::Selection::all_events;
  }
  [[gnu::always_inline]] static bool deliver_to(Watcher& watcher, const sim::TraceEvent& event) {
    watcher.findings.judge(event.at, event.id);
    watcher.checker->on_fact(event, watcher.findings);
    return !watcher.findings.violations().empty();
  }

  sim::ReadersByKind<Watcher> readers_;
};

}  // namespace logquake::scenario
