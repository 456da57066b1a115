// Where a log begins: which segments go when, and how its start moves up. Source: K-RET-1, K-RET-2,
// K-LOG-33.
#include <algorithm>
#include <mutex>

#include "models/broker/log/log.h"
#include "models/broker/probes.h"
#include "models/broker/storage_facts.h"
#include "sim/base/check.h"
#include "sim/base/format.h"

namespace logquake::kafka {

Outcome<int> Log::apply_retention() {
  const std::lock_guard lock(changing_);
  if (auto usable = check_usable(); !usable) return usable.error();
  int deleted = 0;
  const auto run = [&](std::string_view why, const Doomed& doomed) -> Outcome<> {
    auto count = delete_while(why, doomed);
    if (!count) return count.error();
    deleted += *count;
    return {};
  };

  auto done = run("log start", [&](const Segment&, const Segment* next) {
    return next != nullptr && next->base_offset() <= log_start_;
  });
  if (!done) return done.error();
  if (!config_->deletes()) return deleted;

  if (config_->retention_bytes >= 0) {
    std::int64_t excess = size_bytes() - config_->retention_bytes;
    done = run("size", [&](const Segment& segment, const Segment*) {
      if (excess < (directory_.defects().retention_undershoots ? 1 : segment.size_bytes()))
        return false;
      excess -= segment.size_bytes();
      return true;
    });
    if (!done) return done.error();
  }
  if (config_->retention >= Duration::zero() && config_->retention != Duration::max()) {
    const WallTime now = node().wall_clock();
    done = run("time", [&](const Segment& segment, const Segment*) {
      const WallTime newest = segment.max_timestamp() >= 0
                                  ? WallTime(std::chrono::milliseconds(segment.max_timestamp()))
                                  : segment.modified();
      return now - newest > config_->retention;
    });
    if (!done) return done.error();
  }
  return deleted;
}

Outcome<int> Log::delete_while(std::string_view why, const Doomed& doomed) {
  std::vector<Offset> chosen;
  for (auto at = segments_.begin(); at != segments_.end(); ++at) {
    const auto after = std::next(at);
    const Segment* next = after == segments_.end() ? nullptr : &after->second;
    const Offset end = next != nullptr ? next->base_offset() : log_end_;
    const bool committed =
        end <= high_watermark_ || directory_.defects().retention_ignores_high_watermark;
    const bool empty_last = next == nullptr && at->second.is_empty();
    if (empty_last || !committed || !doomed(at->second, next)) break;
    chosen.push_back(at->first);
  }
  if (chosen.empty()) return 0;
  if (chosen.size() == segments_.size()) {
    if (auto rolled = roll(log_end_); !rolled) return rolled.error();
  }
  for (const Offset base : chosen) {
    const auto at = segments_.find(base);
    node().probe(segment_expired);
    node().record(SegmentDeleted{.broker = directory_.broker(),
                                 .partition = partition_,
                                 .base_offset = base,
                                 .end_offset = std::next(at)->first,
                                 .high_watermark = high_watermark_,
                                 .why = std::string(why),
                                 .config = &*config_});
    if (auto gone = discard(at->second); !gone) return gone.error();
    segments_.erase(at);
    note_change();
  }
  // The files of producers go with the segments that they are named for.
  const auto is_stray = [&](Offset end) { return std::ranges::binary_search(chosen, end); };
  if (auto gone = remove_snapshots(is_stray); !gone) return gone.error();
  if (segments_.begin()->first > log_start_) {
    if (auto moved = move_log_start(segments_.begin()->first); !moved) return moved.error();
  }
  return static_cast<int>(chosen.size());
}

Outcome<> Log::raise_log_start(Offset offset) {
  const std::lock_guard lock(changing_);
  if (auto usable = check_usable(); !usable) return usable;
  if (offset > high_watermark_) {
    return Error{ErrorCode::offset_out_of_range,
                 logquake::format("move the start of {} to {}: the high watermark is {}",
                                  partition_, offset, high_watermark_)};
  }
  return offset > log_start_ ? move_log_start(offset) : Outcome<>{};
}

Outcome<> Log::move_log_start(Offset offset) {
  LOGQUAKE_CHECK(offset >= log_start_ && offset <= log_end_,
                 "the log start offset only rises, and stays within the log");
  log_start_ = offset;
  note_change();
  tell_log_start();
  if (!epochs_.truncate_from_start(offset)) return {};
  note_change();
  return save_epochs();
}

void Log::tell_log_start() const {
  node().record(LogStartMoved{.partition = partition_,
                              .broker = directory_.broker(),
                              .log_start = log_start_,
                              .high_watermark = high_watermark_});
}

}  // namespace logquake::kafka
