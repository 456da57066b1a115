// Turns the trace events of Connect's tasks into the states of their links.
#pragma once

#include <map>
#include <set>
#include <string>

#include "scenarios/common/link_history.h"

namespace logquake::scenario {

/// Its links have the connectors' names.
class ConnectorStates {
 public:
  static constexpr bool is_selective = true;
  void on_fact(const sim::TraceEvent& event);

  const LinkHistory& history() const { return history_; }
  /// Whether the last query of a polling source on one of its tables has failed.
  bool has_failing_query() const { return !failing_queries_.empty(); }

 private:
  bool note_success(const sim::TraceEvent& event);
  void note_error(const sim::TraceEvent& event);
  void end_queries(const std::string& connector);

  LinkHistory history_;
  std::map<std::pair<std::string, std::int32_t>, std::string> workers_;  // where each task runs
  std::set<std::pair<std::string, std::string>> failing_queries_;        // connector and table
};

}  // namespace logquake::scenario
