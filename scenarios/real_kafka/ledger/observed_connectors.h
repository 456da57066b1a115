// The view of real connectors: the records of sources, and the committed offsets of sinks. It fills
// the ledger's history, which is then counted as for modelled connectors.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "models/protocol/ids.h"
#include "scenarios/common/fault_spans.h"
#include "scenarios/connect/plan/planned_connectors.h"
#include "scenarios/platform/ledger/ledger.h"
#include "scenarios/real_kafka/ledger/commit_positions.h"
#include "scenarios/real_kafka/ledger/observed_brokers.h"

namespace logquake::scenario::real {

/// Borrows all that it is given.
class ObservedConnectors {
 public:
  ObservedConnectors(sim::Simulation& simulation, const KafkaPlan& plan,
                     const PlannedConnectors& connectors, ledger::Ledger& ledger,
                     const ObservedBrokers& brokers);

  /// After `brokers` has taken the event.
  void on_fact(const sim::TraceEvent& event);
  void start_load();
  /// Replaces the connectors' history with what the topics show now.
  void apply_read_back();
  /// Adds to the ledger's flows what cannot be followed from outside.
  void declare_gaps(std::vector<report::Flow>& flows) const;

 private:
  class SinkCommits : public ledger::ReaderView {
   public:
    SinkCommits(const FinalState& end, std::string group) : end_(end), group_(std::move(group)) {}
    Seen seen_of(const ledger::PartitionRecords& records,
                 ledger::RecordNumber number) const override;
    ledger::Outcome why_unprocessed(const ledger::RecordFates& fates, ledger::RecordNumber number,
                                    bool has_settled) const override;

   private:
    bool has_passed(const ledger::PartitionRecords& records, ledger::RecordNumber number) const;

    const FinalState& end_;
    std::string group_;
  };

  void read_table(ledger::Connector& source, const std::string& table,
                  const std::vector<ledger::RecordFates>& fates);
  void find_positions(ledger::Connector& source);
  bool may_have_restarted(const ledger::Connector& connector, Instant from, Instant to) const;
  bool may_have_put_again(const ledger::Connector& sink, const ledger::RowRead& read) const;
  bool is_followed(const std::string& name) const;

  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  const PlannedConnectors& planned_;
  ledger::Ledger& ledger_;
  const ObservedBrokers& brokers_;
  std::vector<ledger::Connector*> sources_;
  std::vector<ledger::Connector*> sinks_;
  std::deque<SinkCommits> commits_;
  std::deque<ledger::RowRead> reads_;
  std::map<std::string, CommitPositions> positions_;  // by server
  std::map<std::string, std::int64_t> before_load_;   // the last commit, by server
  FaultSpans faults_;
  /// By group and partition: when each offset was first committed, since the group last went back.
  std::map<std::pair<std::string, kafka::TopicPartition>, std::map<std::int64_t, Instant>>
      commit_times_;
};

}  // namespace logquake::scenario::real
