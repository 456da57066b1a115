// What read_committed consumers may see: the outcome of each transactional batch by the markers below
// the high watermark, and the client's transaction that it belongs to. Share it with SharedView.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/broker/replication_facts.h"
#include "models/broker/storage_facts.h"
#include "models/broker/transaction_facts.h"
#include "models/client/transaction_facts.h"
#include "models/protocol/ids.h"
#include "scenarios/kafka/views/late_requests.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

class TransactionLog {
 public:
  /// A transaction as its producer sees it. Of a real client, as its coordinator does.
  struct Transaction {
    sim::EventId began{};
    sim::NodeId node{};
    std::string client{};
    std::int64_t session = 0;  // 0: a real client
    kafka::ProducerId producer_id{};
    kafka::ProducerEpoch epoch{};
    bool is_v2 = false;
    bool asked_to_commit = false;
    bool was_told_committed = false;
    bool has_committed_batch = false;
    bool has_aborted_batch = false;
    std::set<kafka::TopicPartition> partitions{};
    std::vector<kafka::client::TransactionOffsetSent> offsets{};
    /// When a coordinator loaded an older state than the one that its predecessor had loaded.
    std::optional<sim::EventId> state_rolled_back{};
  };
  enum class Visibility : std::uint8_t { plain, open, committed, aborted, marker };
  struct Batch {
    kafka::Offset last{};
    kafka::ProducerId producer{};
    Visibility visibility = Visibility::open;
    bool commits = false;  // of a marker
    kafka::Offset closed_at = kafka::no_offset;
    std::shared_ptr<Transaction> transaction{};  // null for a marker
  };
  struct Open {
    kafka::TopicPartition partition;
    kafka::Offset first;
    std::shared_ptr<const Transaction> transaction;
    bool is_ongoing = false;  // at its coordinator; otherwise it hangs, or its markers are due
  };

  void on_fact(const sim::TraceEvent& event);

  bool is_used() const { return is_used_; }
  /// Null for a plain batch, and at or above the high watermark.
  const Batch* batch_at(const kafka::TopicPartition& partition, kafka::Offset offset) const;
  Visibility visibility(const kafka::TopicPartition& partition, kafka::Offset offset) const;
  /// The first offset from `offset` on that is neither a marker nor aborted.
  kafka::Offset next_visible(const kafka::TopicPartition& partition, kafka::Offset offset) const;
  /// Nothing without an open transaction.
  std::optional<kafka::Offset> first_open(const kafka::TopicPartition& partition) const;
  std::vector<Open> open() const;
  /// The transactional ids that are in PrepareCommit or PrepareAbort.
  std::vector<std::string> completing() const;

  /// Those of which the latest event has closed a batch, or told the producer of its commit.
  const std::vector<std::shared_ptr<const Transaction>>& just_decided() const { return decided_; }
  /// Those that the latest event has shown to be committed for the first time.
  const std::vector<std::shared_ptr<const Transaction>>& just_committed() const {
    return committed_;
  }
  /// The latest that the producer began; null before the first.
  std::shared_ptr<const Transaction> current(std::int64_t session) const;
  /// The transaction of the batch that was appended last; null for a plain batch or a marker.
  const std::shared_ptr<const Transaction>& last_appended() const { return last_appended_; }
  /// Under protocol v1: an unanswered request or marker of an earlier transaction that hit this one.
  std::optional<sim::EventId> late_request(const Transaction& transaction) const;

 private:
  struct Partition {
    std::map<kafka::BrokerId, std::map<kafka::Offset, Batch>> replicas;
    std::map<std::pair<kafka::LeaderEpoch, kafka::Offset>, std::shared_ptr<Transaction>> writers;
    std::map<kafka::Offset, Batch> committed;
    std::map<kafka::ProducerId, std::vector<kafka::Offset>> open;
    kafka::Offset end{};  // of what is committed
    kafka::LeaderEpoch led_in{-1};
    kafka::Offset deleted_below{};  // a log start, and since when it has been one
    Instant deleted_at{};
  };

  void read_fact(const sim::TraceEvent& event);
  void on_client_fact(const sim::TraceEvent& event);
  void append(const kafka::BatchAppended& fact, const sim::TraceEvent& event);
  void advance(Partition& partition, kafka::BrokerId leader, kafka::Offset end);
  static void rewind(Partition& partition, kafka::Offset end);
  void note_state(const kafka::TransactionStateChanged& fact, sim::EventId id);
  void note_loaded_state(const kafka::TransactionStateChanged& known,
                         const kafka::TransactionStateChanged& loaded, sim::EventId id);
  void forget_deleted(const kafka::LogStartMoved& fact, Instant now);
  void decide(const std::shared_ptr<Transaction>& transaction, bool Transaction::*outcome);

  bool is_used_ = false;
  std::map<kafka::TopicPartition, Partition> partitions_;
  std::map<std::int64_t, std::shared_ptr<Transaction>> by_session_;
  std::map<std::pair<kafka::ProducerId, kafka::ProducerEpoch>, std::shared_ptr<Transaction>>
      by_epoch_;
  std::map<kafka::ProducerId, std::shared_ptr<Transaction>> of_real_clients_;
  LateRequests late_;
  std::map<std::string, kafka::TransactionStateChanged> states_;
  /// The last replicated state of each id for which a new coordinator has loaded a later one.
  std::map<std::string, kafka::TransactionStateChanged> replicated_states_;
  std::vector<std::shared_ptr<const Transaction>> decided_;
  std::vector<std::shared_ptr<const Transaction>> committed_;
  std::shared_ptr<const Transaction> last_appended_;
};

}  // namespace logquake::scenario
