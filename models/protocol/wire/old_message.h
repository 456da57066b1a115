// Messages from before record batches, magic 0 and 1: what old clients send and old logs hold.
#pragma once

#include "models/protocol/errors.h"
#include "models/protocol/wire/record_batch.h"
#include "sim/base/bytes.h"

namespace logquake::kafka::wire {

/// The message at the front of `bytes` as a batch: of one record, or of all that it holds
/// compressed. Magic 0 has no timestamps. `header.total_bytes()` is where the next one begins.
/// Errors: CORRUPT_MESSAGE.
Outcome<RecordBatch> decode_old_message(ByteView bytes);

/// The batch's records as messages of that magic, one each and not compressed. Headers are lost.
Bytes encode_old_messages(const RecordBatch& batch, std::int8_t magic);

}  // namespace logquake::kafka::wire
