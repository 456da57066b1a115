// One file's bytes as programs see them (the page cache) and as they would be found after a power
// loss. Internal to sim.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/bytes.h"
#include "sim/base/time.h"
#include "sim/disk/disk_overlay.h"
#include "sim/disk/file_bytes.h"

namespace logquake::sim {

/// A pure value: no clock, no chance; what time it is and how a page fares are told to it.
class PageCache {
 public:
  static constexpr std::int64_t page_bytes = DiskOverlay::page_bytes;
  /// What a disk writes at once or not at all.
  static constexpr std::int64_t sector_bytes = 512;
  /// Dirty pages this old have been written back. Linux: dirty_expire 30 s plus a flusher round of
  /// 5 s.
  static constexpr Duration write_back = 35s;

  std::int64_t size() const { return cached_.size(); }
  /// The pristine bytes; what programs see are those with the overlay's damage applied.
  /// Valid until the next change, or in a file that has exceeded 4 MiB until the next read.
  ByteView read(std::int64_t offset, std::int64_t length) const;
  void write(std::int64_t offset, ByteView bytes, Instant now);
  /// Where it makes the file shorter, this is the change of that number in the file system's
  /// journal. Until the journal has been written up to there, or the file is synced, a power loss
  /// brings the old end back: all of it, and nothing that was written in its place.
  void truncate(std::int64_t length, Instant now, std::size_t change = 0);
  /// The journal has been written up to the change of that number.
  void commit_cuts(std::size_t written);

  /// What a sync that begins now will make durable when it completes.
  struct Image {
    std::int64_t size = 0;
    std::map<std::int64_t, Bytes> pages;
  };
  Image begin_sync();
  void complete_sync(const Image& image);
  /// A page of a sync that the disk acknowledged and did not put where it belongs.
  struct Astray {
    std::int64_t page = 0;
    std::optional<std::int64_t> lands_on;  // another page of the file, whose bytes it replaces
    Episode layer = 0;
  };
  void complete_sync(const Image& image, const Astray& astray);
  /// A sync that broke off: `pages` pages reached the platter, and `bytes` of the next one.
  void tear_sync(const Image& image, std::size_t pages, std::int64_t bytes);
  /// Everything is as if it had been synced now.
  void flush() { complete_sync(begin_sync()); }

  enum class Fate : std::uint8_t { kept, lost, torn, zeroed };
  /// The dirty pages at `now`, after write-back; those decide by `fate_of` at a power loss.
  std::vector<std::int64_t> dirty_pages(Instant now);
  /// How many bytes of a torn page are new, for a `torn_at` below the size of a page. A page that
  /// was appended to tears within the appended bytes, however few they are.
  std::int64_t tear_of(std::int64_t page, std::int64_t torn_at) const;
  /// Settles every dirty page. What is left is durable.
  template <class FateOf>
  void lose_power(FateOf fate_of, std::int64_t torn_at) {
    for (const auto& [page, since] : dirty_) {
      const Fate fate = fate_of(page);
      settle(page, is_behind_open_cut(page) ? Fate::lost : fate, torn_at);
    }
    forget_cache();
  }
  /// How many bytes at the front a power loss would certainly leave as they are.
  std::int64_t synced_bytes() const;
  /// Whether a power loss may undo a cut, if the journal has been written up to that change.
  bool has_cut_after(std::size_t written) const {
    return !open_cuts_.empty() && open_cuts_.back().change > written;
  }
  bool is_clean() const { return dirty_.empty() && cached_.size() == durable_.size(); }
  /// How many pages at the front of the file could be cold, and whether one of them is: neither
  /// written to since it became durable nor cut.
  std::int64_t pages() const;
  bool is_cold(std::int64_t page) const { return !dirty_.contains(page) && page < pages(); }

  DiskOverlay& overlay() { return overlay_; }
  const DiskOverlay& overlay() const { return overlay_; }

 private:
  void forget_cache();
  void settle(std::int64_t page, Fate fate, std::int64_t torn_at);
  void make_durable(std::int64_t page, ByteView bytes);
  void put(std::int64_t page, ByteView bytes);
  void resize_durable(std::int64_t size);
  void write_page_back(std::int64_t page);
  void write_back_old(std::int64_t page, Instant now);
  bool is_behind_open_cut(std::int64_t page) const;
  ByteView cached_page(std::int64_t page) const;

  FileBytes cached_;
  FileBytes durable_;
  std::map<std::int64_t, Instant> dirty_;  // page -> since when
  struct Cut {
    std::size_t change = 0;
    std::int64_t length = 0;
  };
  std::vector<Cut> open_cuts_;  // those that a power loss may undo, in their order
  std::int64_t shortest_ = 0;   // that the file has been since its last sync began
  DiskOverlay overlay_;
};

}  // namespace logquake::sim
