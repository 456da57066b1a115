// How a log comes back from disk: trusting what was closed cleanly, checking the rest. Source:
// K-REC-4, 5.
#include <algorithm>

#include "models/broker/facts.h"
#include "models/broker/log/checkpoint_files.h"
#include "models/broker/log/log.h"
#include "models/broker/log/producer_snapshots.h"
#include "models/broker/probes.h"
#include "models/broker/storage_facts.h"
#include "models/broker/transaction_defects.h"
#include "sim/base/format.h"

namespace logquake::kafka {

namespace {

struct IndexMistakes {
  bool forgets_aborts = false;
};

IndexMistakes index_mistakes(sim::Node& node) {
  return {.forgets_aborts = node.has(aborts_forgotten)};
}

}  // namespace
namespace {

bool is_leftover(std::string_view name) {
  return name.ends_with(".deleted") || name.ends_with(".tmp");
}

std::string_view last_name_in(std::string_view path) { return path.substr(path.rfind('/') + 1); }

/// The base offset of "00000000000000000042.log.swap", or nothing.
std::optional<Offset> base_before(std::string_view path, std::string_view suffix) {
  auto name = last_name_in(path);
  if (!name.ends_with(suffix)) return std::nullopt;
  name.remove_suffix(suffix.size());
  return Segment::parse_file_name(name);
}

}  // namespace

Outcome<> Log::load(const LogStart& start) {
  const Offset checkpointed_start = start.log_start.value_or(Offset{0});
  if (auto finished = finish_swaps(); !finished) return finished;
  if (auto opened = open_segments(checkpointed_start); !opened) return opened;
  if (auto loaded = load_epochs(); !loaded) return loaded;
  const LeaderEpochs saved_epochs = epochs_;
  log_start_ = std::max(checkpointed_start, segments_.begin()->first);
  recovery_point_ = start.recovery_point.value_or(Offset{0});
  std::vector<wire::BatchHeader> headers;
  if (auto scanned = scan_segments(start, headers); !scanned) return scanned;

  log_end_ = active().next_offset();
  if (log_end_ < log_start_) {
    if (auto restarted = restart_locked(log_start_); !restarted) return restarted;
  }
  if (auto replayed = replay_producers(headers); !replayed) return replayed;
  producers_.expire(unix_milliseconds(node().wall_clock()), start.producer_expiration,
                    &transactions_);
  if (index_mistakes(node()).forgets_aborts) transactions_.forget_markers(Offset{0}, log_end_);
  first_dirty_ = start.first_dirty.value_or(log_start_);
  recovery_point_ = start.was_clean ? log_end_ : std::min(recovery_point_, log_end_);
  epochs_.truncate_from_end(log_end_);
  epochs_.truncate_from_start(log_start_);
  if (epochs_ != saved_epochs) {  // also those that a recovery has learnt from the batches
    if (auto saved = save_epochs(); !saved) return saved;
  }
  const Offset checkpointed = start.high_watermark.value_or(log_start_);
  if (set_high_watermark(checkpointed) < checkpointed) node().probe(recovered_below_high_watermark);
  if (directory_.defects().high_watermark_is_unclamped) high_watermark_ = checkpointed;
  last_flush_ = node().now();
  node().record(LogLoaded{.broker = directory_.broker(),
                          .partition = partition_,
                          .log_start = log_start_,
                          .log_end = log_end_,
                          .high_watermark = high_watermark_,
                          .recovered = !start.was_clean,
                          .folder = folder_,
                          .latest_epoch = latest_epoch().value_or(LeaderEpoch(-1))});
  return {};
}

// What compaction had written when the process ended: a ".swap" file was complete and takes the
// place of the segments that it covers; a ".cleaned" one was not (K-RET-7).
Outcome<> Log::finish_swaps() {
  sim::Disk& disk = node().disk();
  const auto files = disk.list(folder_);
  std::optional<Offset> first_cleaned;
  for (const auto& path : files) {
    const auto base = base_before(path, ".cleaned");
    if (!base) continue;
    first_cleaned = first_cleaned ? std::min(*first_cleaned, *base) : *base;
    if (auto removed = disk.remove(path); !removed) return failed("clean up", removed.error());
  }
  for (const auto& path : files) {
    const auto base = base_before(path, ".swap");
    if (!base) continue;
    if (first_cleaned && *base >= *first_cleaned) {
      if (auto removed = disk.remove(path); !removed) return failed("clean up", removed.error());
      continue;
    }
    auto file = disk.open(path, sim::Open::existing);
    if (!file) return failed("clean up", file.error());
    const auto bytes = file->read_all();
    if (!bytes) return failed("clean up", bytes.error());
    Offset end = *base;
    if (const auto views = wire::split(*bytes); views && !views->batches.empty())
      end = views->batches.back().header.last_offset() + 1;
    for (const auto& other : files) {
      const auto covered = Segment::parse_file_name(last_name_in(other));
      if (!covered || *covered < *base || *covered >= end) continue;
      if (auto removed = disk.remove(other); !removed) return failed("clean up", removed.error());
    }
    const auto to = path.substr(0, path.size() - std::string_view(".swap").size());
    if (auto renamed = disk.rename(path, to); !renamed) return failed("clean up", renamed.error());
  }
  return {};
}

Outcome<> Log::open_segments(Offset first_base) {
  sim::Disk& disk = node().disk();
  for (const auto& path : disk.list(folder_)) {
    const auto name = last_name_in(path);
    if (const auto end = parse_snapshot_name(name)) {
      snapshots_.insert(*end);
    } else if (is_leftover(name)) {
      if (auto removed = disk.remove(path); !removed) return failed("clean up", removed.error());
    } else if (const auto base = Segment::parse_file_name(name)) {
      auto segment = Segment::open(disk, folder_, *base, node().wall_clock());
      if (!segment) return failed("open", segment.error());
      segments_.emplace(*base, std::move(*segment));
    }
  }
  if (segments_.empty()) {
    auto segment = Segment::create(disk, folder_, first_base, node().wall_clock());
    if (!segment) return failed("create", segment.error());
    segments_.emplace(first_base, std::move(*segment));
  }
  return {};
}

Outcome<> Log::load_epochs() {
  auto text = read_text(node(), folder_ + "/" + std::string(leader_epoch_file));
  if (!text) return failed("read leader epochs", text.error());
  if (text->empty()) return {};
  auto epochs = LeaderEpochs::parse(*text);
  if (!epochs) return failed("read leader epochs", epochs.error());
  epochs_ = std::move(*epochs);
  return {};
}

Outcome<> Log::scan_segments(const LogStart& start, std::vector<wire::BatchHeader>& headers) {
  LogRecovered recovered{
      .broker = directory_.broker(), .partition = partition_, .recovery_point = recovery_point_};
  for (auto at = segments_.begin(); at != segments_.end(); ++at) {
    const auto next = std::next(at);
    const bool is_trusted =
        start.was_clean || (next != segments_.end() && next->first <= recovery_point_);
    auto scan = at->second.scan(
        !is_trusted && !directory_.defects().recovery_skips_crc,
        [&](const wire::BatchHeader& header, ByteView batch) {
          headers.push_back(header);
          transactions_.apply(header, batch);
          const auto latest = epochs_.latest();
          const LeaderEpoch epoch = header.partition_leader_epoch;
          if (!is_trusted && epoch >= LeaderEpoch{0} && (!latest || *latest < epoch)) {
            epochs_.assign(epoch, header.base_offset);
          }
        });
    if (!scan) return failed("recover", scan.error());
    if (is_trusted) continue;
    // A power loss may keep a young segment and shorten the one before it by whole batches. In a
    // compacted log, or a copy of one, nobody can tell that from what compaction has removed; Kafka
    // never asks.
    if (scan->trouble.empty() && next != segments_.end() && !config_->compacts() &&
        next->first > at->second.next_offset()) {
      scan->trouble =
          logquake::format("nothing from {} to {}", at->second.next_offset(), next->first);
    }
    if (scan->trouble.empty()) continue;
    recovered.why = scan->trouble;
    recovered.dropped_bytes = at->second.size_bytes() - scan->valid_bytes;
    for (auto later = next; later != segments_.end(); ++later)
      recovered.dropped_bytes += later->second.size_bytes();
    if (auto cut = cut_torn_tail(at, *scan); !cut) return cut;
    break;
  }
  if (!start.was_clean) {
    recovered.log_end = active().next_offset();
    node().record(recovered);
  }
  return {};
}

Outcome<> Log::cut_torn_tail(Segments::iterator torn, const SegmentScan& scan) {
  node().probe(torn_tail_cut);
  for (auto later = std::next(torn); later != segments_.end(); later = segments_.erase(later)) {
    if (auto removed = node().disk().remove(later->second.path()); !removed) {
      return failed("recover", removed.error());
    }
  }
  if (auto cut = torn->second.truncate(scan.valid_bytes, node().wall_clock()); !cut) {
    return failed("recover", cut.error());
  }
  return {};
}

}  // namespace logquake::kafka
