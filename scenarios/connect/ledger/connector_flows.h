// The flows of a run's connectors: from each table to its topic, and on to each copy.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/connect/ledger/copy_flow.h"
#include "scenarios/connect/views/obstacles.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

/// As they are at one moment. The fates of `end` must outlive it.
class ConnectorFlows {
 public:
  /// Whether anything besides connectors writes there.
  struct OtherWriters {
    std::function<bool(const std::string&)> of_topic;
    std::function<bool(const std::string&)> of_table;
  };

  ConnectorFlows(Connectors& connectors, const Topics& topics, Readers& readers, EndState end,
                 OtherWriters others);
  ConnectorFlows(const ConnectorFlows&) = delete;
  ConnectorFlows& operator=(const ConnectorFlows&) = delete;

  const EndState& end() const { return end_; }
  const CleanHistory& history() const { return topics_.history(); }
  const std::vector<Capture>& captures() const { return captures_; }
  const std::vector<CopyRoute>& routes() const { return routes_; }
  /// Hides the reader of each sink whose copy is compared. `absorbed` gets the topics that only such
  /// sinks read: a duplicate there harms nobody unless the copy has it too.
  std::vector<report::Flow> flows(std::set<std::string>& absorbed);

 private:
  Connectors& connectors_;
  const Topics& topics_;
  Readers& readers_;
  EndState end_;
  OtherWriters others_;
  std::vector<Capture> captures_;
  std::vector<CopyRoute> routes_;
};

/// For a sim::SharedView: how a checker, which is given only trace events, reaches the ledger.
struct ConnectorFlowsLink {
  using Reader = std::function<void(const ConnectorFlows&)>;
  std::function<void(const Reader&)> at_end{};  // empty where the run has no ledger
  void on_fact(const sim::TraceEvent& /*event*/) {}
};

/// Why the connector does not get on; empty where nothing is known.
Phrase obstacle_of(const Connector& connector, const Obstacles& obstacles);

/// Sources without a table and sinks without a record, as flows that are not checked. `planned` are
/// the names of the scenario's own connectors.
std::vector<report::Flow> idle_flows(const Connectors& connectors, const Topics& topics,
                                     const std::vector<std::string>& planned);

}  // namespace logquake::scenario::ledger
