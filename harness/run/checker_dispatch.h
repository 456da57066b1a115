// Gives each trace event to the checkers that read its kind.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "harness/scenario/checker.h"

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
  bool deliver(const sim::TraceEvent& event) {
    const auto [known, is_new] = readers_.try_emplace(event.type->kind_hash);
    bool is_violated = false;
    for (Watcher* watcher : known->second) is_violated |= deliver_to(*watcher, event);
    if (!is_new) return is_violated;
    for (auto& watcher : watchers) {
      event.was_read = dynamic_cast<SelectiveChecker*>(watcher.checker.get()) == nullptr;
      is_violated |= deliver_to(watcher, event);
      if (event.was_read) known->second.push_back(&watcher);
    }
    return is_violated;
  }

 private:
  static bool deliver_to(Watcher& watcher, const sim::TraceEvent& event) {
    watcher.findings.judge(event.at, event.id);
    watcher.checker->on_fact(event, watcher.findings);
    return !watcher.findings.violations().empty();
  }

  std::map<std::uint64_t, std::vector<Watcher*>> readers_;  // by kind
};

}  // namespace logquake::scenario
