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
/// A C++ handler is taken to acknowledge last until the run shows it to go on after that.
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

  struct Group {
    std::string service;
    std::string name;
  };
  void forget(const std::string& service);

  std::multimap<std::string, Group> groups_;  // of such listeners, by instance
  std::map<Key, Open> open_;
};

}  // namespace logquake::scenario
