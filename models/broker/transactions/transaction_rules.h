// The transaction coordinator's decisions. Pure: a state and a request give an answer and the next
// state. Source: K-TXN-11 to 18, K-TXN-53 to 56.
#pragma once

#include <optional>
#include <set>

#include "models/broker/transactions/transaction_state.h"

namespace logquake::kafka {

/// The producer id and epoch that a request names.
struct ProducerIdentity {
  ProducerId id = no_producer_id;
  ProducerEpoch epoch = no_producer_epoch;
};

/// `next` is written first, and then `error` is answered.
struct TransactionStep {
  ErrorCode error = ErrorCode::none;
  std::optional<TransactionState> next{};
};

struct TransactionRules {
  const TransactionState& state;
  bool is_pending = false;  // a transition is being written
  Timestamp now = 0;
  bool cluster_has_v2 = false;
  ProducerId fresh_id = no_producer_id;  // needed for a new or an exhausted state
  bool checks_epoch_first = false;       // injected bug
  bool bumps_twice = false;              // injected bug

  TransactionStep init(ProducerIdentity given, std::int32_t timeout_ms) const;
  /// Whether that producer may add or verify partitions now.
  ErrorCode admit(ProducerIdentity producer) const;
  TransactionStep add(ProducerIdentity producer, const std::set<TopicPartition>& partitions) const;
  TransactionStep end_v1(ProducerIdentity producer, bool commits) const;
  TransactionStep end_v2(ProducerIdentity producer, bool commits) const;
  /// Aborts the ongoing transaction with a higher epoch: a timeout, or a new instance.
  TransactionState fenced() const;
  /// After all markers are written.
  TransactionState completed() const;
  bool has_timed_out() const {
    return state.phase == TransactionPhase::ongoing && !is_pending &&
           now > state.started + state.timeout_ms;
  }

 private:
  TransactionState moved_to(TransactionPhase phase) const;
  TransactionState prepared(bool commits, bool is_v2) const;
};

}  // namespace logquake::kafka
