#include "models/broker/transactions/transaction_rules.h"

#include <algorithm>
#include <utility>

#include "sim/base/check.h"

namespace logquake::kafka {

namespace {

/// Source: the valid previous states of Kafka's TransactionState.
bool may_follow(TransactionPhase next, const TransactionState& state) {
  switch (next) {
    case TransactionPhase::empty:
      return !state.is_preparing() && state.phase != TransactionPhase::ongoing;
    case TransactionPhase::ongoing:
    case TransactionPhase::prepare_abort:
      return !state.is_preparing();
    case TransactionPhase::prepare_commit:
      return state.phase == TransactionPhase::ongoing;
    case TransactionPhase::complete_commit:
      return state.phase == TransactionPhase::prepare_commit;
    case TransactionPhase::complete_abort:
      return state.phase == TransactionPhase::prepare_abort;
  }
  return false;
}

}  // namespace

TransactionState TransactionRules::moved_to(TransactionPhase phase) const {
  LOGQUAKE_CHECK(may_follow(phase, state), "a transaction changes its state only as Kafka allows");
  LOGQUAKE_CHECK(
      state.partitions.empty() || state.is_preparing() || state.phase == TransactionPhase::ongoing,
      "only an open transaction has partitions");
  TransactionState next = state;
  next.phase = phase;
  next.updated = now;
  return next;
}

TransactionState TransactionRules::prepared(bool commits, bool is_v2) const {
  auto next =
      moved_to(commits ? TransactionPhase::prepare_commit : TransactionPhase::prepare_abort);
  next.is_v2 = is_v2;
  if (!is_v2) return next;
  if (state.phase != TransactionPhase::ongoing) next.started = now;  // an abort without partitions
  if (state.is_exhausted()) next.next_id = fresh_id;
  next.last_epoch = state.epoch;
  ++next.epoch;
  return next;
}

TransactionState TransactionRules::fenced() const {
  auto next = prepared(false, cluster_has_v2);
  if (!cluster_has_v2) next.last_epoch = no_producer_epoch;
  if (!cluster_has_v2 || bumps_twice) ++next.epoch;
  return next;
}

TransactionState TransactionRules::completed() const {
  auto next =
      moved_to(state.phase == TransactionPhase::prepare_commit ? TransactionPhase::complete_commit
                                                               : TransactionPhase::complete_abort);
  next.partitions.clear();
  if (state.next_id == no_producer_id) return next;
  next.previous_id = state.producer_id;
  next.producer_id = std::exchange(next.next_id, no_producer_id);
  next.epoch = ProducerEpoch(0);
  return next;
}

TransactionStep TransactionRules::init(ProducerIdentity given, std::int32_t timeout_ms) const {
  if (is_pending) return {ErrorCode::concurrent_transactions};
  const bool is_new = state.producer_id == no_producer_id;
  const bool resumes = given.id != no_producer_id && !is_new;
  const bool was_exhausted = given.id == state.previous_id && given.epoch.value() >= INT16_MAX - 1;
  if (resumes && given.id != state.producer_id && !was_exhausted)
    return {ErrorCode::producer_fenced};
  if (state.is_preparing()) return {ErrorCode::concurrent_transactions};
  if (state.phase == TransactionPhase::ongoing)
    return {ErrorCode::concurrent_transactions, fenced()};

  auto next = moved_to(TransactionPhase::empty);
  next.timeout_ms = timeout_ms;
  next.started = no_timestamp;
  if (resumes && given.epoch != state.epoch) {
    if (given.epoch != state.last_epoch) return {ErrorCode::producer_fenced};
    return {.next = next};
  }
  next.last_epoch = resumes ? state.epoch : no_producer_epoch;
  if (is_new || state.is_exhausted()) {
    next.previous_id = std::exchange(next.producer_id, fresh_id);
    next.epoch = no_producer_epoch;
  }
  ++next.epoch;
  return {.next = next};
}

ErrorCode TransactionRules::admit(ProducerIdentity producer) const {
  if (is_pending && cluster_has_v2) return ErrorCode::concurrent_transactions;
  // After an exhausted epoch the producer has its next id before the markers are written.
  if (state.is_preparing() && producer.id == state.next_id)
    return ErrorCode::concurrent_transactions;
  if (producer.id != state.producer_id) return ErrorCode::invalid_producer_id_mapping;
  if (producer.epoch != state.epoch) return ErrorCode::producer_fenced;
  return is_pending || state.is_preparing() ? ErrorCode::concurrent_transactions : ErrorCode::none;
}

TransactionStep TransactionRules::add(ProducerIdentity producer,
                                      const std::set<TopicPartition>& partitions) const {
  if (const auto error = admit(producer); error != ErrorCode::none) return {error};
  const bool is_ongoing = state.phase == TransactionPhase::ongoing;
  if (is_ongoing && std::ranges::includes(state.partitions, partitions)) return {};
  auto next = moved_to(TransactionPhase::ongoing);
  next.partitions.insert(partitions.begin(), partitions.end());
  if (!is_ongoing) next.started = now;
  return {.next = next};
}

TransactionStep TransactionRules::end_v1(ProducerIdentity producer, bool commits) const {
  if (producer.id != state.producer_id) return {ErrorCode::invalid_producer_id_mapping};
  if (producer.epoch != state.epoch) return {ErrorCode::producer_fenced};
  if (is_pending || state.is_preparing()) return {ErrorCode::concurrent_transactions};
  if (state.phase == TransactionPhase::ongoing) return {.next = prepared(commits, false)};
  const auto wanted =
      commits ? TransactionPhase::complete_commit : TransactionPhase::complete_abort;
  return {state.phase == wanted ? ErrorCode::none : ErrorCode::invalid_txn_state};
}

// The table of K-TXN-54. CompleteX is pending for as long as the state is PrepareX.
TransactionStep TransactionRules::end_v2(ProducerIdentity producer, bool commits) const {
  if (checks_epoch_first && state.is_preparing() && producer.epoch == state.epoch)
    return {ErrorCode::producer_fenced};
  if (is_pending || state.is_preparing()) return {ErrorCode::concurrent_transactions};
  const bool retries_overflow = producer.id == state.previous_id &&
                                producer.epoch.value() == INT16_MAX - 1 && state.epoch.value() == 0;
  if (producer.id != state.producer_id && !retries_overflow)
    return {ErrorCode::invalid_producer_id_mapping};
  if (producer.epoch == state.epoch) {
    if (commits && state.phase != TransactionPhase::ongoing) return {ErrorCode::invalid_txn_state};
    return {.next = prepared(commits, true)};
  }
  const bool is_retry = retries_overflow || producer.epoch.value() + 1 == state.epoch.value();
  if (!is_retry || state.phase < TransactionPhase::complete_commit)
    return {ErrorCode::producer_fenced};
  const bool agrees = commits == (state.phase == TransactionPhase::complete_commit);
  return {agrees ? ErrorCode::none : ErrorCode::invalid_txn_state};
}

}  // namespace logquake::kafka
