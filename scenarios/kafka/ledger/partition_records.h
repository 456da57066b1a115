// Every record that a leader has appended to one partition, whether or not it is still in the log.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/storage_facts.h"
#include "models/client/facts.h"
#include "models/protocol/ids.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/kafka/views/transaction_log.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

/// Numbers a partition's records in the order of their appends. After a truncation two records have
/// the same offset, but never the same number.
using RecordNumber = std::int64_t;
inline constexpr RecordNumber no_record = -1;

struct StoredRecord {
  std::int64_t offset = 0;
  std::int64_t key = 0;  // digests, as clients state them; zero for null
  std::int64_t value = 0;
  std::int64_t timestamp = 0;
  std::int64_t producer = -1;  // id and epoch together; -1 without idempotence
  std::int64_t session = 0;    // with `send`: which send of a simulated producer was acknowledged
  std::int64_t send = 0;
  RecordNumber replaces = no_record;  // what had this offset before
  sim::EventId fact{};
  Instant at{};
  Instant sent{};  // of a real client: when it was appended
  std::int32_t sequence = -1;
  std::int32_t epoch = 0;
  std::uint32_t crc = 0;  // of its batch
  std::int16_t acks = 0;
  std::int16_t in_sync = 0;  // the size of the ISR when it was acknowledged
  bool is_acknowledged = false;
  bool was_committed = false;  // its leader's high watermark passed it
  bool ends_batch = false;
  bool was_compacted = false;      // on some replica
  bool has_expired = false;        // likewise: the log start offset moved past it
  bool has_expired_early = false;  // by its timestamp, long before retention.ms after its send
  std::shared_ptr<const Bytes> batch{};  // only where a `leads-to` may need the content
  std::shared_ptr<const TransactionLog::Transaction> transaction{};
};

/// Decodes the records of a ledger that keeps their content.
class RecordContents {
 public:
  /// Valid until the next call.
  const kafka::Record& of(const StoredRecord& record);

 private:
  const Bytes* decoded_ = nullptr;
  kafka::wire::RecordBatch batch_;
};

/// A send that was reported as successful and that no leader has appended, as with acks=0.
struct UnstoredSend {
  std::int16_t acks = 0;
  sim::EventId fact{};
  Instant at{};
  Instant sent{};
};

class PartitionRecords {
 public:
  PartitionRecords(std::size_t number, kafka::TopicPartition partition);

  void append(const kafka::BatchAppended& fact, const sim::TraceEvent& event, bool keeps_content);
  void acknowledge(const kafka::client::RecordAcknowledged& fact, const sim::TraceEvent& event,
                   Instant sent);
  /// For real clients, of which only the wire is known: the batch that begins at `offset`.
  void acknowledge_batch(std::int64_t offset, std::int16_t acks);
  /// The present leader's high watermark has reached `offset`.
  void commit_below(std::int64_t offset);
  /// A leader has taken over, or the same one after a restart.
  void begin_term(kafka::BrokerId new_leader, kafka::LeaderEpoch new_epoch, Instant now);
  /// Forgets the records below `number`.
  void retire(RecordNumber number);

  RecordNumber begin() const { return retired_; }
  RecordNumber end() const { return retired_ + std::ssize(records_); }
  StoredRecord& operator[](RecordNumber number) { return records_[index_of(number)]; }
  const StoredRecord& operator[](RecordNumber number) const { return records_[index_of(number)]; }

  /// The latest record at `offset` for which `is_it(number)` holds, or no_record.
  template <class Predicate>
  RecordNumber find(std::int64_t offset, Predicate is_it) const {
    auto number = latest_at(offset);
    while (number >= retired_ && !is_it(number)) number = (*this)[number].replaces;
    return number >= retired_ ? number : no_record;
  }
  RecordNumber latest_at(std::int64_t offset) const;

  std::size_t id;  // a topic that is deleted and created again has new partitions
  kafka::TopicPartition name;
  std::string topic;

  std::int64_t acknowledged = 0;
  std::int64_t retired_acknowledged = 0;
  RecordNumber last_acknowledged = no_record;  // by the last fact of a simulated producer
  std::multimap<std::pair<std::int64_t, std::int64_t>, UnstoredSend> unstored;  // by key and value

  kafka::BrokerId leader{-1};  // of the latest epoch
  kafka::LeaderEpoch epoch{-1};
  bool is_led = false;  // the leader's process still runs
  Instant created{};
  Instant led_since{};
  Duration producer_expiry{};  // a broker keeps an idle producer's state at least so long
  std::int16_t in_sync = 0;
  std::int16_t replicas = 0;
  std::int16_t last_acks = 0;  // of the last produce request that the leader answered
  bool has_retries = false;
  std::set<Instant> retries;           // of simulated producers
  std::set<Instant> sequence_gaps;     // when one of them had a reason to raise its epoch
  std::set<Instant> reused_sequences;  // when one of them gave a sequence to other records
  bool survives_power_loss = false;  // with eligible leader replicas, until a last-resort election
  Phrase early_expiry;               // the reason for the first record that has_expired_early
  bool has_reused_offsets = false;
  bool is_deleted = false;
  /// From this time on a leader may have lacked compacted records that the observed log still has.
  Instant unseen_compaction_since = Instant::max();
  bool follows_deleted = false;  // an earlier topic had this name

 private:
  std::size_t index_of(RecordNumber number) const {
    return static_cast<std::size_t>(number - retired_);
  }
  void mark_acknowledged(StoredRecord& record, std::int16_t acks) const;
  void acknowledge_predecessors(RecordNumber number, std::int16_t acks);
  RecordNumber& slot_of(std::int64_t offset);

  std::deque<StoredRecord> records_;
  RecordNumber retired_ = 0;
  RecordNumber first_uncommitted_ = 0;  // of the present leader's own
  std::deque<RecordNumber> latest_;     // by offset, from first_offset_ on
  std::int64_t first_offset_ = 0;
  std::map<std::int64_t, RecordNumber> answered_below_;  // by idempotent real producer
};

}  // namespace logquake::scenario::ledger
