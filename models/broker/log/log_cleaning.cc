// How compaction goes over a log: which part, and how the new segments take the place of the old
// ones. Source: K-RET-3 to 9; Kafka 3.7, LogCleanerManager, LogCleaner,
// UnifiedLog.replaceSegments().
#include <algorithm>
#include <mutex>

#include "models/broker/log/cleaner.h"
#include "models/broker/log/log.h"
#include "models/broker/probes.h"
#include "models/broker/storage_facts.h"

namespace logquake::kafka {

/// What cleaning needs of a segment while others may append and roll.
struct Log::OldSegment {
  Offset base;
  Offset next_base;
  std::int64_t bytes = 0;
  WallTime modified{};
  sim::File file;
};

Cleanable Log::cleanable() const {
  Cleanable found;
  found.high_watermark = high_watermark_;
  found.first_dirty =
      first_dirty_ < log_start_ || first_dirty_ > log_end_ ? log_start_ : first_dirty_;
  const auto now = unix_milliseconds(node().wall_clock());
  const auto before = [now](Duration lag) {
    return now - std::chrono::duration_cast<std::chrono::milliseconds>(lag).count();
  };
  // Whole segments only, below what is committed: a record that may yet be cut off must not shadow
  // an older one (K-RET-3).
  Offset bound = directory_.defects().cleaning_ignores_high_watermark
                     ? active().base_offset()
                     : std::min(last_stable_offset(), active().base_offset());
  found.end = found.first_dirty;
  for (const auto& [base, segment] : segments_) {
    const auto next = segments_.upper_bound(base);
    if (next == segments_.end() || next->first > bound) break;
    const bool is_clean = next->first <= found.first_dirty;
    if (!is_clean && config_->min_compaction_lag > Duration::zero() &&
        segment.max_timestamp() > before(config_->min_compaction_lag))
      break;
    found.end = std::max(found.end, next->first);
    (is_clean ? found.clean_bytes : found.dirty_bytes) += segment.size_bytes();
    found.is_overdue =
        found.is_overdue || (!is_clean && config_->max_compaction_lag != Duration::max() &&
                             segment.first_timestamp() > 0 &&
                             segment.first_timestamp() < before(config_->max_compaction_lag));
  }
  return found;
}

Outcome<> Log::clean(std::size_t most_keys) {
  if (auto usable = check_usable(); !usable) return usable;
  const Cleanable range = cleanable();
  const std::int64_t truncations = truncations_;
  std::vector<OldSegment> old;
  for (auto at = segments_.begin(); at != segments_.end() && at->first < range.end; ++at) {
    old.push_back({.base = at->first,
                   .next_base = std::next(at)->first,
                   .bytes = at->second.size_bytes(),
                   .modified = at->second.modified(),
                   .file = at->second.file()});
  }

  NewestOffsets newest(most_keys);
  for (const auto& segment : old) {
    if (segment.next_base <= range.first_dirty) continue;
    const auto bytes = segment.file.read_all();
    if (!bytes) return failed("clean", bytes.error());
    const auto all = newest.read(*bytes, range.first_dirty, &transactions_);
    if (!all) return all.error();
    if (!*all) break;
    newest.note_end(segment.next_base);
  }

  std::set<ProducerId> with_data;
  // Small neighbours become one segment.
  for (std::size_t first = 0; first < old.size() && old[first].base < newest.end();) {
    std::size_t count = 1;
    std::int64_t bytes = old[first].bytes;
    while (first + count < old.size() && old[first + count].base < newest.end() &&
           bytes + old[first + count].bytes <= config_->segment_bytes) {
      bytes += old[first + count].bytes;
      ++count;
    }
    // Where the log was cut meanwhile nothing of this round counts (K-RET-9).
    if (truncations != truncations_ || closed_) return {};
    if (auto done = clean_group(std::span(old).subspan(first, count), newest, range, with_data);
        !done)
      return done;
    first += count;
  }
  if (truncations == truncations_) first_dirty_ = std::max(range.first_dirty, newest.end());
  return {};
}

Outcome<> Log::clean_group(std::span<const OldSegment> group, const NewestOffsets& newest,
                           const Cleanable& range, std::set<ProducerId>& with_data) {
  CleaningRules rules{
      .now = unix_milliseconds(node().wall_clock()),
      .delete_retention_ms =
          std::chrono::duration_cast<std::chrono::milliseconds>(config_->delete_retention).count(),
      .last_of_producers = {},
      .transactions = &transactions_,
      .with_data = &with_data};
  if (directory_.defects().tombstones_expire_early) rules.delete_retention_ms = 0;
  for (const auto& [id, state] : producers_.producers()) {
    if (!state.batches.empty()) rules.last_of_producers[id] = state.batches.back().last_offset;
  }
  Bytes all;
  for (const auto& segment : group) {
    const auto bytes = segment.file.read_all();
    if (!bytes) return failed("clean", bytes.error());
    all.insert(all.end(), bytes->begin(), bytes->end());
  }
  const auto cleaned = clean_batches(all, newest, rules);
  if (!cleaned) return cleaned.error();

  const std::string path = folder_ + "/" + Segment::file_name(group.front().base);
  auto fresh = Segment::write(node().disk(), path + ".cleaned", group.front().base,
                              cleaned->batches, group.back().modified);
  if (!fresh) return failed("clean", fresh.error());
  const std::int64_t truncations = truncations_;
  if (auto synced = fresh->file().sync(); !synced) return failed("clean", synced.error());
  node().yield(between_clean_and_swap);
  {
    const std::lock_guard lock(changing_);
    if (truncations != truncations_ || closed_) {
      (void)node().disk().remove(path + ".cleaned");
      return {};
    }
    if (auto swapped = swap_in(group, *fresh); !swapped) return swapped;
    for (const auto& [first, last] : cleaned->removed) transactions_.forget_markers(first, last);
    node().record(LogCleaned{.broker = directory_.broker(),
                             .partition = partition_,
                             .first_dirty = range.first_dirty,
                             .end = newest.end(),
                             .high_watermark = range.high_watermark,
                             .bytes_before = static_cast<std::int64_t>(all.size()),
                             .bytes_after = static_cast<std::int64_t>(cleaned->batches.size()),
                             .removed = cleaned->removed,
                             .rewritten = cleaned->rewritten,
                             .input = all,
                             .config = &*config_,
                             .began_ms = rules.now});
  }
  if (auto synced = fresh->file().sync(); !synced) return failed("clean", synced.error());
  return {};
}

// Does not block. A crash at any point leaves the old or the new segments (K-RET-7): load()
// finishes what a ".swap" file says was begun.
Outcome<> Log::swap_in(std::span<const OldSegment> group, const Segment& fresh) {
  sim::Disk& disk = node().disk();
  const std::string path = folder_ + "/" + Segment::file_name(group.front().base);
  if (auto done = disk.rename(path + ".cleaned", path + ".swap"); !done)
    return failed("clean", done.error());
  for (const auto& old : group) {
    const auto found = segments_.find(old.base);
    if (auto gone = discard(found->second); !gone) return gone;
    segments_.erase(found);
  }
  if (auto done = disk.rename(path + ".swap", path); !done) return failed("clean", done.error());
  segments_.emplace(group.front().base, fresh);
  note_change();
  return remove_snapshots(
      [this](Offset end) { return !segments_.contains(end) && end != *snapshots_.rbegin(); });
}

}  // namespace logquake::kafka
