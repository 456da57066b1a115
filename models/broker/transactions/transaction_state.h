// The state of one transactional id, and its record in __transaction_state. Source: K-TXN-10, 57.
#pragma once

#include <array>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "models/protocol/errors.h"
#include "models/protocol/ids.h"
#include "models/protocol/record.h"
#include "sim/base/time.h"

namespace logquake::kafka {

/// The values are those of the log.
enum class TransactionPhase : std::uint8_t {
  empty,
  ongoing,
  prepare_commit,
  prepare_abort,
  complete_commit,
  complete_abort
};
inline constexpr std::array<std::string_view, 8> transaction_phase_names{
    "Empty",          "Ongoing",       "PrepareCommit", "PrepareAbort",
    "CompleteCommit", "CompleteAbort", "Dead",          "PrepareEpochFence"};
inline std::string_view name_of(TransactionPhase phase) {
  return transaction_phase_names.at(static_cast<std::size_t>(phase));
}

struct TransactionState {
  ProducerId producer_id = no_producer_id;
  ProducerEpoch epoch = no_producer_epoch;
  std::int32_t timeout_ms = 0;
  TransactionPhase phase = TransactionPhase::empty;
  std::set<TopicPartition> partitions{};
  Timestamp updated = no_timestamp;
  Timestamp started = no_timestamp;
  bool is_v2 = false;  // of the last end
  // An exhausted epoch moves on to a new producer id (K-TXN-56).
  ProducerId previous_id = no_producer_id;
  ProducerId next_id = no_producer_id;
  ProducerEpoch last_epoch = no_producer_epoch;  // recognises a retried InitProducerId; not stored

  bool is_preparing() const {
    return phase == TransactionPhase::prepare_commit || phase == TransactionPhase::prepare_abort;
  }
  bool is_exhausted() const { return epoch.value() >= INT16_MAX - 1; }
  bool operator==(const TransactionState&) const = default;
};

/// Without a state: the tombstone. `version` 1 is that of transaction.version 1 and later.
Record transaction_record(const std::string& id, const std::optional<TransactionState>& state,
                          std::int16_t version, Timestamp now);

struct TransactionLogEntry {
  std::string id;
  std::optional<TransactionState> state;
};
/// Errors: CORRUPT_MESSAGE.
Outcome<TransactionLogEntry> read_transaction_record(const Record& record);

}  // namespace logquake::kafka
