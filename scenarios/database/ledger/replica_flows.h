// From a database primary to each of its replicas: their tables at the end, compared row by row.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "reports/timing.h"
#include "scenarios/database/ledger/databases.h"
#include "scenarios/database/ledger/divergence.h"
#include "scenarios/database/views/replica_lag.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::ledger {

class ReplicaFlows {
 public:
  explicit ReplicaFlows(const Databases& databases) : databases_(databases) {}

  void on_fact(const sim::TraceEvent& event);
  std::vector<report::Flow> flows(bool has_settled) const;
  /// From the binary log of a primary until a replica has applied the transaction.
  std::vector<report::Timing> timings(Instant now) const;
  /// Whether a replica was promoted in the server's place.
  bool was_replaced(const std::string& server) const;

 private:
  void measure(const sim::TraceEvent& event);
  void promote(const std::string& replica, const std::string& position, sim::EventId fact);
  report::Flow compare(const Server& primary, const Server& replica, bool has_settled) const;
  bool is_unapplied(const Server& primary, const std::string& replica, const KeyHistory& row) const;
  Outcome why_different(const std::string& replica, bool is_behind, const Phrase& diverged) const;

  const Databases& databases_;
  sim::SharedView<ReplicaLag> lag_;
  std::map<std::string, std::string> primaries_;  // by replica
  std::map<std::string, sim::EventId> stops_;     // likewise
  std::map<std::string, std::int32_t> errors_;    // likewise, the number of the last one
  Divergence divergence_;
  std::vector<report::Flow> failovers_;
  struct Link {
    std::map<std::string, Instant> unapplied;  // by GTID
    report::TimingMeter meter{report::TimingMeter::Of::flow};
  };
  std::map<std::pair<std::string, std::string>, Link> links_;  // by primary and replica
};

}  // namespace logquake::scenario::ledger
