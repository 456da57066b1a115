// The ledger of a run with real servers: what clients were told, against what they can read at the end.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "harness/scenario/checker.h"
#include "scenarios/common/pipeline.h"
#include "scenarios/kafka/ledger/send_times.h"
#include "scenarios/platform/ledger/leads_to_flow.h"
#include "scenarios/real/ledger/topic_fates.h"
#include "scenarios/real/views/group_progress.h"

namespace logquake::scenario::real {

/// Borrows all that it is given.
class OutsideLedger {
 public:
  OutsideLedger(sim::Simulation& simulation, const KafkaPlan& plan, const Pipeline& pipeline,
                const ClusterState& cluster, const FinalState& end);

  void on_fact(const sim::TraceEvent& event);
  void start_load() { load_began_ = simulation_.now(); }

  std::vector<report::Flow> flows(bool has_settled);
  std::vector<ledger::LeadsToResult> leads_to_results(bool has_settled);
  std::vector<report::Timing> write_timings() const;

  const GroupProgress& groups() const { return groups_; }
  /// When a record of the user's was last appended, or a database last committed.
  Instant last_write() const;

 private:
  TopicFates topic_fates() const { return {sent_, cluster_, end_, pipeline_.internal_topics}; }

  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  const Pipeline& pipeline_;
  const ClusterState& cluster_;
  const FinalState& end_;
  SentRecords sent_;
  GroupProgress groups_;
  ledger::SendTimes send_times_;
  ledger::Databases databases_;
  ledger::ProgramRecords programs_;
  std::map<std::string, std::int64_t> committed_;  // by partition: the highest of any group
  Instant load_began_ = Instant::max();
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
