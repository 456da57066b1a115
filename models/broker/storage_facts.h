// What the log layer of a broker states.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/ids.h"
#include "sim/base/bytes.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::kafka {

struct TopicConfig;

/// A partition's log as it stands after being read from disk: what a restart has kept (K-REC-4, 5).
struct LogLoaded {
  static constexpr std::string_view kind = "broker.log-loaded";
  static constexpr sim::Level level = sim::Level::debug;
  BrokerId broker;
  TopicPartition partition;
  Offset log_start;
  Offset log_end;
  Offset high_watermark;         // the checkpoint's, clamped
  bool recovered = false;        // scanned after an unclean stop
  std::string_view folder{};     // for checkers: borrowed, and not shown
  LeaderEpoch latest_epoch{-1};  // in leader-epoch-checkpoint; not shown
  LOGQUAKE_FIELDS(broker, partition, log_start, log_end, high_watermark, recovered);
  std::string sentence() const;
};

/// A batch was written to this broker's log (in the page cache, not yet durable), as leader or
/// follower.
struct BatchAppended {
  static constexpr std::string_view kind = "broker.batch-appended";
  static constexpr sim::Level level = sim::Level::debug;
  TopicPartition partition;
  BrokerId broker;
  bool as_leader = false;
  LeaderEpoch epoch;  // the batch's own: that of the leader who wrote it first
  Offset base_offset;
  Offset last_offset;
  std::uint32_t digest = 0;  // the batch's CRC-32C, as stored (K-LOG-2): equal bytes, equal digest
  ProducerId producer_id;
  ProducerEpoch producer_epoch;
  std::int32_t base_sequence = -1;
  ByteView bytes{};  // the batch itself, borrowed while the fact is stated; not shown
  LOGQUAKE_FIELDS(partition, broker, as_leader, epoch, base_offset, last_offset, digest,
                  producer_id, producer_epoch, base_sequence);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// The log's first readable offset moved up (K-LOG-33).
struct LogStartMoved {
  static constexpr std::string_view kind = "broker.log-start-moved";
  static constexpr sim::Level level = sim::Level::debug;
  TopicPartition partition;
  BrokerId broker;
  Offset log_start;
  Offset high_watermark;
  LOGQUAKE_FIELDS(partition, broker, log_start, high_watermark);
  std::string sentence() const;
};

/// After an unclean stop a log was scanned from its recovery point on (K-REC-4).
struct LogRecovered {
  static constexpr std::string_view kind = "broker.log-recovered";
  static constexpr sim::Level level = sim::Level::info;
  BrokerId broker;
  TopicPartition partition;
  Offset recovery_point{};  // trusted below
  Offset log_end{};         // what is left
  std::int64_t dropped_bytes = 0;
  std::string why{};  // what the first invalid batch was; empty where all were valid
  LOGQUAKE_FIELDS(broker, partition, recovery_point, log_end, dropped_bytes, why);
  std::string sentence() const;
};

/// An I/O error took the broker's log directory offline (K-LOG-17).
struct LogDirectoryFailed {
  static constexpr std::string_view kind = "broker.log-directory-failed";
  static constexpr sim::Level level = sim::Level::info;
  BrokerId broker;
  std::string directory;
  std::string deed;
  std::string error;
  LOGQUAKE_FIELDS(broker, directory, deed, error);
  std::string sentence() const;
};

/// A log on disk belongs to an earlier topic of its name: the broker does not serve it (K-CTL-9).
struct TopicIdDiffers {
  static constexpr std::string_view kind = "broker.topic-id-differs";
  static constexpr sim::Level level = sim::Level::info;
  BrokerId broker;
  TopicPartition partition;
  std::string file;
  std::string stored;
  std::string ordered;
  LOGQUAKE_FIELDS(broker, partition, file, stored, ordered);
  std::string sentence() const;
};

/// A log began another segment (K-LOG-24).
struct SegmentRolled {
  static constexpr std::string_view kind = "broker.segment-rolled";
  static constexpr sim::Level level = sim::Level::debug;
  BrokerId broker;
  TopicPartition partition;
  Offset base_offset;
  LOGQUAKE_FIELDS(broker, partition, base_offset);
  std::string sentence() const;
};

/// Retention removed a segment; K-INV-22: its end is not above the high watermark.
struct SegmentDeleted {
  static constexpr std::string_view kind = "broker.segment-deleted";
  static constexpr sim::Level level = sim::Level::info;
  BrokerId broker;
  TopicPartition partition;
  Offset base_offset;
  Offset end_offset;
  Offset high_watermark;
  std::string why;                      // "size", "time", "log start"
  const TopicConfig* config = nullptr;  // for checkers: borrowed, and not shown
  LOGQUAKE_FIELDS(broker, partition, base_offset, end_offset, high_watermark, why);
  std::string sentence() const;
};

/// Offsets from `first` to `last`.
struct OffsetRange {
  Offset first;
  Offset last;
  bool operator==(const OffsetRange&) const = default;
  LOGQUAKE_FIELDS(first, last);
};

/// A batch that keeps its place and has other bytes now.
struct RewrittenBatch {
  Offset base_offset;
  std::uint32_t digest = 0;  // its new CRC
  bool operator==(const RewrittenBatch&) const = default;
  LOGQUAKE_FIELDS(base_offset, digest);
};

/// Compaction went over a log (K-RET-4). K-INV-21: nothing at or above the high watermark counted.
struct LogCleaned {
  static constexpr std::string_view kind = "broker.log-cleaned";
  static constexpr sim::Level level = sim::Level::info;
  BrokerId broker;
  TopicPartition partition;
  Offset first_dirty;  // the part from here on had not been cleaned before
  Offset end;          // below it the newest record of each key is left
  Offset high_watermark;
  std::int64_t bytes_before = 0;
  std::int64_t bytes_after = 0;
  std::vector<OffsetRange> removed{};  // the offsets that went
  std::vector<RewrittenBatch> rewritten{};
  // For checkers: borrowed, and not shown.
  ByteView input{};  // the segments that were replaced
  const TopicConfig* config = nullptr;
  std::int64_t began_ms = 0;  // on the wall clock
  LOGQUAKE_FIELDS(broker, partition, first_dirty, end, high_watermark, bytes_before, bytes_after,
                  removed, rewritten);
  std::string sentence() const;
};

/// Compaction could not read a log, and leaves it alone until the broker starts again.
struct LogUncleanable {
  static constexpr std::string_view kind = "broker.log-uncleanable";
  static constexpr sim::Level level = sim::Level::info;
  BrokerId broker;
  TopicPartition partition;
  std::string why;
  LOGQUAKE_FIELDS(broker, partition, why);
  std::string sentence() const;
};

/// Everything below `recovery_point` has been synced (K-REC-2).
struct LogFlushed {
  static constexpr std::string_view kind = "broker.log-flushed";
  static constexpr sim::Level level = sim::Level::trace;
  BrokerId broker;
  TopicPartition partition;
  Offset recovery_point;
  LOGQUAKE_FIELDS(broker, partition, recovery_point);
  std::string sentence() const;
};

/// A repeated batch was recognised and not appended again (K-LOG-41).
struct DuplicateBatch {
  static constexpr std::string_view kind = "broker.duplicate-batch";
  static constexpr sim::Level level = sim::Level::debug;
  BrokerId broker;
  TopicPartition partition;
  ProducerId producer_id;
  std::int32_t base_sequence = -1;
  Offset base_offset;
  LOGQUAKE_FIELDS(broker, partition, producer_id, base_sequence, base_offset);
  std::string sentence() const;
};

/// A broker closed its logs in order and said so on disk (K-REC-3).
struct LogsClosed {
  static constexpr std::string_view kind = "broker.logs-closed";
  static constexpr sim::Level level = sim::Level::info;
  BrokerId broker;
  bool marker = false;  // .kafka_cleanshutdown was written
  LOGQUAKE_FIELDS(broker, marker);
  std::string sentence() const;
};

/// All that this file declares.
using StorageFacts =
    sim::FactList<LogLoaded, BatchAppended, LogStartMoved, LogRecovered, LogDirectoryFailed,
                  SegmentRolled, SegmentDeleted, LogCleaned, LogUncleanable, LogFlushed,
                  DuplicateBatch, LogsClosed, TopicIdDiffers>;

}  // namespace logquake::kafka
