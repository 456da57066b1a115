// What can be observed of the brokers' logs. The ledger counts in the same way through either view: that of
// modelled brokers, or that of real ones from outside.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <span>
#include <string>

#include "models/protocol/ids.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/common/outcome.h"
#include "scenarios/kafka/ledger/partition_records.h"
#include "scenarios/kafka/views/clean_history.h"
#include "sim/base/format.h"

namespace logquake::sim {
class Simulation;
}

namespace logquake::scenario::ledger {

enum class Fate : std::uint8_t {
  lost,
  in_log,      // of the leader
  leaderless,  // it cannot be read at present: see BrokerView::why_unreadable()
  compacted,
  expired,
  deleted,  // with its topic
};

/// How long a record that was sent with acks=0 may take to reach its broker. Chosen.
inline constexpr Duration time_in_flight = 1s;

/// `partitions` is a map with all partitions of the cluster as its keys.
kafka::TopicPartition offsets_partition_of(const std::string& group, const auto& partitions) {
  std::int32_t size = 0;
  for (const auto& each : partitions) size += each.first.topic == kafka::offsets_topic ? 1 : 0;
  return kafka::offsets_partition(group, std::max(size, 1));
}

/// When a record was appended. An earlier loss took neither the record nor a commit of its offset.
struct AppendTime {
  AppendTime() = default;  // the start of the run
  explicit AppendTime(const StoredRecord& record) : fact(record.fact), at(record.at) {}

  sim::EventId fact{};
  Instant at{};
};

class BrokerView {
 public:
  using Transaction = TransactionLog::Transaction;
  using Loss = std::optional<CleanHistory::Excuse>;
  virtual ~BrokerView() = default;

  /// False if it cannot see replicas, exact leader epochs, or what coordinators know of their groups.
  virtual bool sees_inside() const = 0;
  /// Whether the ledger may use the event.
  virtual bool can_see(const sim::TraceEvent& /*event*/) const { return true; }

  /// `fates` begin with the partition's first record, and are lost until this finds them. Without a
  /// `simulation` no disk is read.
  virtual void locate(const PartitionRecords& records, std::span<Fate> fates,
                      sim::Simulation* simulation) const = 0;
  /// The offset after the leader's last record or marker; nothing without a leader.
  virtual std::optional<std::int64_t> log_end(const PartitionRecords& records) const = 0;
  /// Of a transactional record; nothing if the log does not show it.
  virtual std::optional<TransactionLog::Visibility> visibility(
      const PartitionRecords& records, const StoredRecord& record) const = 0;
  virtual bool has_transactions() const = 0;
  /// The latest that a simulated producer began.
  virtual std::shared_ptr<const Transaction> transaction_of(std::int64_t session) const = 0;

  virtual Outcome why_lost(const PartitionRecords& records, const StoredRecord& record) const = 0;
  virtual Outcome why_unreadable(const PartitionRecords& records,
                                 const StoredRecord& record) const = 0;
  /// Of a send with acks=0 that no broker was seen to append.
  virtual Outcome why_unstored(const PartitionRecords& records, const UnstoredSend& send,
                               Instant now) const = 0;
  /// Why the transaction may not be atomic.
  virtual Grant why_torn(const Transaction& transaction) const = 0;
  /// Why the partition may have lost any record, or one at that offset or above.
  virtual Loss loss_in(const kafka::TopicPartition& partition,
                       std::optional<std::int64_t> from) const = 0;
  /// Why it may have lost records after that time.
  virtual Loss loss_since(const kafka::TopicPartition& partition, AppendTime since) const = 0;
  /// The same for the partition of __consumer_offsets that has the group's commits.
  virtual Loss loss_of_offsets(const std::string& group, AppendTime since) const = 0;
  /// Whether the log start offset may be above `offset`.
  virtual bool may_start_beyond(const kafka::TopicPartition& partition,
                                std::int64_t offset) const = 0;
};

}  // namespace logquake::scenario::ledger
