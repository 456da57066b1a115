// Reads a log by offset and by timestamp.
#include <algorithm>

#include "models/broker/log/log.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"

namespace logquake::kafka {

LOGQUAKE_HOT Outcome<LogRead> Log::read(Offset from, const ReadLimits& limits) const {
  if (auto usable = check_usable(); !usable) return usable.error();
  if (from < log_start_ || from > log_end_) {
    return Error{ErrorCode::offset_out_of_range,
                 logquake::format("read {} at {}: it holds {} to {}", partition_, from, log_start_,
                                  log_end_)};
  }
  if (from >= limits.upper) return LogRead{};
  auto at = segment_of(from);
  while (at != segments_.end() && at->second.find(from) == nullptr) ++at;
  if (at == segments_.end()) return LogRead{};

  const BatchPlace* first = at->second.find(from);
  const BatchPlace* end = at->second.find(limits.upper);
  const std::int64_t until =
      end != nullptr ? end->position
                     : at->second.batches().back().position + at->second.batches().back().bytes;
  const bool is_larger = first->bytes > limits.max_bytes && until > first->position;
  // A part of the first batch helps nobody, and would count as records that were returned
  // (ReplicaManager.checkFetchDataInfo()).
  if (is_larger && !limits.whole_first_batch) return LogRead{};
  const std::int64_t length =
      is_larger ? first->bytes : std::min(until - first->position, limits.max_bytes);
  if (length <= 0) return LogRead{};

  const sim::File file = at->second.file();  // the segment may go while a stalled disk answers
  auto bytes = file.read(first->position, length);
  if (!bytes) return failed("read", bytes.error());
  return LogRead{.records = RecordData(std::move(*bytes)),
                 .first_was_larger = is_larger && limits.whole_first_batch};
}

std::int64_t Log::bytes_between(Offset from, Offset upper) const {
  std::int64_t bytes = 0;
  for (auto at = segment_of(from); at != segments_.end() && at->first < upper; ++at) {
    const BatchPlace* first = at->second.find(from);
    if (first == nullptr) continue;
    const BatchPlace* end = at->second.find(upper);
    const BatchPlace& last = at->second.batches().back();
    bytes += (end != nullptr ? end->position : last.position + last.bytes) - first->position;
  }
  return bytes;
}

bool Log::is_in_older_segment(Offset offset) const { return offset < active().base_offset(); }

Outcome<std::optional<TimestampedOffset>> Log::find_timestamp(Timestamp timestamp) const {
  if (auto usable = check_usable(); !usable) return usable.error();
  const auto segment = std::ranges::find_if(segments_, [&](const auto& entry) {
    const Segment& each = entry.second;
    return each.max_timestamp() >= timestamp && !each.batches().empty() &&
           each.batches().back().last_offset >= log_start_;
  });
  if (segment == segments_.end()) return std::optional<TimestampedOffset>{};
  // The segment may go while a stalled disk answers.
  const sim::File file = segment->second.file();
  const std::vector<BatchPlace> places = segment->second.batches();
  for (const auto& place : places) {
    if (place.max_timestamp < timestamp || place.last_offset < log_start_) continue;
    auto bytes = file.read(place.position, place.bytes);
    if (!bytes) return failed("read", bytes.error());
    auto batch = wire::decode(*bytes);
    if (!batch) return batch.error();
    for (const auto& [delta, record] : batch->records) {
      const Offset offset = batch->header.base_offset + delta;
      const bool stamped = batch->header.timestamp_type == wire::TimestampType::log_append_time;
      const Timestamp found = stamped ? batch->header.max_timestamp : record.timestamp;
      if (found >= timestamp && offset >= log_start_) {
        return std::optional(
            TimestampedOffset{offset, found, batch->header.partition_leader_epoch});
      }
    }
  }
  return std::optional<TimestampedOffset>{};
}

std::optional<TimestampedOffset> Log::max_timestamp() const {
  std::optional<TimestampedOffset> largest;
  for (const auto& [base, segment] : segments_) {
    for (const auto& place : segment.batches()) {
      if (largest && place.max_timestamp <= largest->timestamp) continue;
      largest = TimestampedOffset{place.last_offset, place.max_timestamp,
                                  epochs_.epoch_at(place.last_offset)};
    }
  }
  return largest;
}

}  // namespace logquake::kafka
