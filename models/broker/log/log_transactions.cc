// What a leader demands of transactional batches and markers. Source: K-LOG-42 to 46, 52 to 54.

#include "models/broker/log/log.h"
#include "models/broker/transaction_defects.h"

namespace logquake::kafka {

namespace {

struct AdmissionMistakes {
  bool takes_any_sequence = false;
  bool takes_equal_epoch = false;
  bool refuses_repeats = false;
};

AdmissionMistakes admission_mistakes(sim::Node& node) {
  return {.takes_any_sequence = node.has(first_sequence_any),
          .takes_equal_epoch = node.has(marker_equal_epoch),
          .refuses_repeats = node.has(marker_repeat_refused)};
}

}  // namespace

void Log::begin_verification(const wire::BatchHeader& header) {
  const std::pair first(header.producer_epoch, header.base_sequence);
  auto& known = first_unverified_.try_emplace(header.producer_id, first).first->second;
  if (first.first > known.first || (first.first == known.first && first < known)) known = first;
}

Outcome<> Log::check_transaction(const wire::BatchHeader& header, AppendOrigin origin,
                                 const AppendConditions& conditions) const {
  const ProducerId producer = header.producer_id;
  // Also after a failed verification: only a transactional batch or a marker clears the entry.
  const auto first = first_unverified_.find(producer);
  const bool is_from_client = origin == AppendOrigin::client;
  const auto out_of_order = [] {
    return Error{ErrorCode::out_of_order_sequence_number, "an earlier batch is missing"};
  };
  if (is_from_client && first != first_unverified_.end() &&
      first->second.second < header.base_sequence)
    return out_of_order();
  if (!header.is_transactional && !transactions_.is_open(producer)) return {};
  if (!header.is_transactional)
    return Error{ErrorCode::invalid_txn_state,
                 "a plain batch from a producer with an open transaction"};
  const auto epoch = producers_.epoch_of(producer);
  const bool is_guard_stale = conditions.guard && !transactions_.is_open(producer) &&
                              *conditions.guard != transactions_.last_marker(producer);
  if (header.producer_epoch < epoch)
    return Error{ErrorCode::invalid_producer_epoch, "the producer is fenced"};
  if (is_guard_stale)
    return Error{ErrorCode::invalid_txn_state, "Record was not part of an ongoing transaction"};
  if (is_from_client && conditions.is_v2 && epoch == no_producer_epoch &&
      header.base_sequence != 0 && !admission_mistakes(node()).takes_any_sequence)
    return out_of_order();
  return {};
}

Outcome<> Log::check_marker(const wire::BatchHeader& header, ByteView batch, bool is_v2) const {
  const auto epoch = producers_.epoch_of(header.producer_id);
  // Under v2 a marker raises the epoch. An equal one is a repetition, which must not end the next transaction.
  const bool is_repeated = is_v2 && header.producer_epoch == epoch && epoch.value() != INT16_MAX;
  const bool refuses_repeat = transactions_.is_open(header.producer_id)
                                  ? !admission_mistakes(node()).takes_equal_epoch
                                  : admission_mistakes(node()).refuses_repeats;
  if (header.producer_epoch < epoch || (is_repeated && refuses_repeat))
    return Error{ErrorCode::invalid_producer_epoch, "the marker is of an earlier transaction"};
  const auto marker = wire::marker_in(batch);
  if (marker && marker->coordinator_epoch < transactions_.coordinator_epoch(header.producer_id))
    return Error{ErrorCode::transaction_coordinator_fenced,
                 "a newer coordinator has written a marker"};
  return {};
}

}  // namespace logquake::kafka
