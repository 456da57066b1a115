// Records for clients from before Kafka 0.11, converted as a broker does it. Source: K-LOG-10.
#pragma once

#include <cstdint>

#include "models/protocol/errors.h"
#include "models/protocol/record.h"

namespace logquake::kafka::door {

/// Messages of magic 0 or 1 as one batch. Errors: CORRUPT_MESSAGE.
Outcome<RecordData> as_batch(const RecordData& messages);
/// As far as the batches are whole.
RecordData as_old_messages(const RecordData& batches, std::int8_t magic);

}  // namespace logquake::kafka::door
