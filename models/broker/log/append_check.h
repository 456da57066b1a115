// What a leader demands of a batch before it appends it. Source: K-LOG-13, K-LOG-14.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "models/broker/config.h"
#include "models/protocol/errors.h"
#include "models/protocol/wire/record_batch.h"
#include "sim/base/time.h"

namespace logquake::kafka {

/// Who appends: producers are held to their sequences, the group coordinator is trusted.
enum class AppendOrigin : std::uint8_t { client, coordinator };

/// What must still hold at the instant when a transaction's batch or marker is appended.
struct AppendConditions {
  /// The producer's last marker when verification began; nothing: verification is off (K-API-P4).
  std::optional<Offset> guard{};
  bool is_v2 = false;                          // K-LOG-53, K-LOG-54
  LeaderEpoch leader_epoch = no_leader_epoch;  // in which a coordinator has loaded its state
};

/// One record that was refused; `index` counts within the batch.
struct RefusedRecord {
  std::int32_t index = 0;
  std::string message;
};

/// Why a batch was refused, with every offender (K-LOG-14).
struct AppendError {
  using Code = ErrorCode;
  ErrorCode code{};
  std::string message;
  std::vector<RefusedRecord> records;
};
std::string to_string(const AppendError& error);

/// Whether a Produce request carries exactly one whole batch of magic 2 for a partition, which is
/// asked before anything about the partition itself: INVALID_RECORD, CORRUPT_MESSAGE or NONE.
/// Source: K-LOG-12, K-LOG-13; ProduceRequest.validateRecords().
ErrorCode check_request_shape(ByteView records);

/// Checks the request's shape (exactly one batch of magic 2, base offset 0) and then the batch.
/// Returns the batch's header, with max_timestamp as the largest of its records' (K-LOG-15).
/// A pure function of its arguments.
Result<wire::BatchHeader, AppendError> check_batch(ByteView records, const TopicConfig& config,
                                                   WallTime now, AppendOrigin origin);

/// A batch that has passed check_batch(), as its topic stores it: compressed with the topic's own
/// codec, if that has one. Errors: MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE. Source: K-LOG-18.
Result<Bytes, AppendError> as_stored(ByteView records, const wire::BatchHeader& header,
                                     const TopicConfig& config);

}  // namespace logquake::kafka
