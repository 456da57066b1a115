// The ledger of a run with real servers: the common ledger, fed with what can be seen from outside.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "harness/scenario/checker.h"
#include "scenarios/connect/plan/planned_connectors.h"
#include "scenarios/platform/ledger/ledger.h"
#include "scenarios/real_kafka/ledger/observed_brokers.h"
#include "scenarios/real_kafka/ledger/observed_connectors.h"
#include "scenarios/real_kafka/views/group_progress.h"

namespace logquake::scenario::real {

/// Borrows all that it is given.
class OutsideLedger {
 public:
  OutsideLedger(sim::Simulation& simulation, const KafkaPlan& plan,
                const PlannedConnectors& connectors,
                const std::shared_ptr<const Pipeline>& pipeline, const ClusterState& cluster,
                const FinalState& end);

  void on_fact(const sim::TraceEvent& event);
  ledger::ShareReaders& share_readers() { return ledger_.readers().shares(); }
  void start_load() {
    ledger_.start_load();
    connectors_.start_load();
  }

  std::vector<report::Flow> flows(bool has_settled);
  std::vector<ledger::LeadsToResult> leads_to_results(bool has_settled);
  std::vector<report::Timing> timings(const std::vector<report::Flow>& flows) {
    return ledger_.timings(flows);
  }

  const ObservedBrokers& brokers() const { return brokers_; }
  const GroupProgress& groups() const { return groups_; }
  /// When a record of the user's was last appended, or a database last committed.
  Instant last_write() const;

 private:
  const KafkaPlan& plan_;
  const Pipeline& pipeline_;
  ObservedBrokers brokers_;
  ledger::Ledger ledger_;
  ObservedConnectors connectors_;
  GroupProgress groups_;
  Instant last_commit_{};
};

/// For a sim::SharedView: how the checker, which is given only trace events, reaches the ledger.
struct OutsideLedgerLink {
  OutsideLedger* ledger = nullptr;
  void on_fact(const sim::TraceEvent& /*event*/) {}
};

inline constexpr std::string_view read_back_name = "read-back";
/// Fails a run in which Kafka has lost, duplicated or reordered a record that no setting or fault
/// explains, or in which a `leads-to` does not hold.
CheckerFactory read_back_checker();

}  // namespace logquake::scenario::real
