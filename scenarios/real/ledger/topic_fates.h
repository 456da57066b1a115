// Where each acknowledged record is in the final log. Nothing inside a real broker can be seen, so
// a cause is inferred from the faults and from the leaders and ISRs that clients saw.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/common/outcome.h"
#include "scenarios/real/views/cluster_state.h"
#include "scenarios/real/views/final_state.h"
#include "scenarios/real/views/sent_records.h"

namespace logquake::scenario::real {

struct RecordFate {
  const SentRecord* sent = nullptr;
  /// The record first, then the copies that retries left. Empty if the log lacks it.
  std::vector<const FinalLog::Entry*> copies{};
  ledger::Outcome outcome{};
};

/// Borrows all that it is given.
class TopicFates {
 public:
  TopicFates(const SentRecords& sent, const ClusterState& cluster, const FinalState& end,
             const std::set<std::string>& internal_topics);

  /// By partition, for the partitions of that topic.
  std::map<std::string, const std::vector<RecordFate>*> of_topic(const std::string& topic) const;
  /// The first loss of an acknowledged record in that topic.
  std::optional<ledger::Outcome> loss_in(const std::string& topic) const;
  /// Whether compaction has removed a tombstone from that topic.
  bool has_expired_tombstone(const std::string& topic) const;
  /// A fault that may have taken records of one of that topic's partitions since `since`.
  std::optional<ledger::Outcome> possible_loss_in(const std::string& topic, Instant since) const;
  /// From the producers to each topic.
  std::vector<report::Flow> flows() const;

  const SentRecords& sent() const { return sent_; }
  const ClusterState& cluster() const { return cluster_; }
  const FinalState& end() const { return end_; }

 private:
  void match(const std::string& partition, const std::vector<SentRecord>& records);
  ledger::Outcome outcome_of(const std::string& partition, const RecordFate& fate) const;
  ledger::Outcome why_missing(const std::string& partition, const SentRecord& record) const;
  ledger::Outcome why_stored_twice(const RecordFate& fate) const;
  std::optional<ledger::Outcome> loss_by_fault(const ClusterState::Partition& partition,
                                               Instant written, Instant unsynced_until) const;

  const SentRecords& sent_;
  const ClusterState& cluster_;
  const FinalState& end_;
  std::map<std::string, std::vector<RecordFate>> fates_;
};

}  // namespace logquake::scenario::real
