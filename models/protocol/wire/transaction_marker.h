// The COMMIT and ABORT control batches. Source: K-LOG-9.
#pragma once

#include <optional>

#include "models/protocol/wire/record_batch.h"

namespace logquake::kafka::wire {

struct TransactionMarker {
  bool commits = false;
  std::int32_t coordinator_epoch = 0;
};

Bytes encode_marker(ProducerId id, ProducerEpoch epoch, TransactionMarker marker, Timestamp now);
/// Nothing for a data batch, and for a control batch that compaction has emptied.
std::optional<TransactionMarker> marker_in(const RecordBatch& batch);
std::optional<TransactionMarker> marker_in(ByteView batch);

/// Reads only the attribute bit, for callers that see every batch.
inline bool has_transactional_bit(ByteView batch) {
  constexpr std::size_t low_attributes = 22;
  return batch.size() > low_attributes && (batch[low_attributes] & std::byte{0x10}) != std::byte{};
}

}  // namespace logquake::kafka::wire
