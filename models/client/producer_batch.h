// Records on their way to one partition.
#pragma once

#include <cstdint>
#include <vector>

#include "models/protocol/ids.h"
#include "models/protocol/record.h"
#include "sim/base/time.h"

namespace logquake::kafka {

using BatchId = Id<struct BatchTag>;
/// Numbers the calls of send() of one producer.
using SendId = Id<struct SendTag>;

struct ProducerBatch {
  BatchId id{};
  TopicPartition partition{};
  std::vector<Record> records{};
  std::vector<SendId> sends{};  // one a record
  std::int64_t bytes = 0;       // encoded; as expected, where it will be compressed
  std::int64_t reserved = 0;    // of buffer.memory
  bool is_full = false;
  bool is_piece = false;  // of one that the broker found too large
  Instant created{};
  std::int32_t attempts = 0;  // how often it was sent
  Instant not_before{};       // a retry waits until then
  LeaderEpoch sent_to_epoch = no_leader_epoch;
  bool is_on_the_wire = false;
  bool was_unanswered = false;    // in any attempt
  std::int32_t free_retries = 0;  // attempts that do not count against `retries`

  // Idempotence; absent until it is sent for the first time (K-PRD-21).
  ProducerId producer_id = no_producer_id;
  ProducerEpoch producer_epoch = no_producer_epoch;
  std::int32_t base_sequence = no_sequence;
  bool was_renumbered = false;
  bool reuses_sequence = false;  // Another batch was sent with it, and has given it back.

  // Compression.
  std::int64_t plain_bytes = 0;  // of its records
  std::int64_t ratio = 0;        // expected of it when it was begun (CompressionRatios)

  bool has_sequence() const { return base_sequence != no_sequence; }
  bool was_sent() const { return attempts > 0; }
  std::int32_t count() const { return static_cast<std::int32_t>(records.size()); }
};

}  // namespace logquake::kafka
