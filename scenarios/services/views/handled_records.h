// Which records the listeners have finished.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "models/services/facts.h"
#include "scenarios/services/plan/apps_plan.h"
#include "sim/trace/trace.h"

namespace logquake::scenario {

/// Under MANUAL_IMMEDIATE a handler blocks in its acknowledgement. If that is its last step and the
/// process dies there, the record is handled and committed, but no RecordHandled follows.
class HandledRecords {
 public:
  explicit HandledRecords(const AppsPlan& plan);

  /// The record that `event` shows to be handled. Each handling is returned once.
  std::optional<services::RecordHandled> on_fact(const sim::TraceEvent& event);

 private:
  using Key = std::pair<std::string, std::string>;  // group, and "orders-0 at 7"
  struct Open {
    std::string service;
    bool is_returned = false;
  };

  std::multimap<std::string, std::string> groups_;  // of such listeners, by instance
  std::map<Key, Open> open_;
};

}  // namespace logquake::scenario
