#include "loader/files/page_cache.h"

#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>
#include <vector>

#include "loader/files/journal.h"
#include "loader/process/processes.h"
#include "loader/threads/timer.h"

namespace logquake::loader {
namespace {

constexpr long write_back_age = 35 * second;
constexpr long scan_interval = 5 * second;
constexpr long stamp_bytes = sizeof(long);

// A stamp is the time since which a page is dirty, or one of these.
constexpr long clean = 0;
constexpr long never_written = -1;  // a sync has acknowledged the page without writing it

using Page = std::array<char, page_bytes>;

struct DirtyPage {
  long number;
  long since;
};

bool is_tracked(const Inode& file) { return file.storage == Storage::volume && S_ISREG(file.mode); }
long durable_copy_of(const Inode& file) { return file.extent() + max_file_bytes; }
long stamps_of(const Inode& file) { return file.extent() + 2 * max_file_bytes; }

Page read_page(long offset) {
  Page page{};
  host(SYS_pread64, volume_fd, page.data(), page.size(), offset);
  return page;
}

void copy_page(long from, long to, long size = page_bytes) {
  host(SYS_pwrite64, volume_fd, read_page(from).data(), size, to);
}

std::vector<long> read_stamps(const Inode& file, long first_page, long count) {
  std::vector<long> stamps(count);
  host(SYS_pread64, volume_fd, stamps.data(), count * stamp_bytes,
       stamps_of(file) + first_page * stamp_bytes);
  return stamps;
}

void write_stamps(Inode& file, long first_page, std::span<const long> stamps) {
  host(SYS_pwrite64, volume_fd, stamps.data(), stamps.size_bytes(),
       stamps_of(file) + first_page * stamp_bytes);
  file.durable.is_dirty = true;
}

void write_stamp(Inode& file, long page, long stamp) { write_stamps(file, page, {&stamp, 1}); }

void clear_stamps_from(const Inode& file, long page) {
  punch_hole(stamps_of(file) + page * stamp_bytes, max_file_bytes - page * stamp_bytes);
}

std::vector<DirtyPage> dirty_pages(const Inode& file) {
  std::vector<DirtyPage> pages;
  const long size = page_ceiling(file.size) / page_bytes * stamp_bytes;
  for_each_allocated(stamps_of(file), size, [&](long start, long end) {
    long number = start / stamp_bytes;
    for (const long stamp : read_stamps(file, number, (end - start) / stamp_bytes)) {
      if (stamp != clean) pages.push_back({number, stamp});
      ++number;
    }
  });
  return pages;
}

void write_back(Inode& file, long page, long most_bytes = page_bytes) {
  const long offset = page * page_bytes;
  const long size = std::min(most_bytes, file.size - offset);
  if (size <= 0) return;
  copy_page(file.extent() + offset, durable_copy_of(file) + offset, size);
  file.durable.size = std::max(file.durable.size, offset + size);
}

bool is_aged(long stamp, long now) { return stamp > clean && now - stamp >= write_back_age; }

void write_back_aged(Inode& file, long now) {
  for (const auto& [page, since] : dirty_pages(file)) {
    if (!is_aged(since, now)) continue;
    write_back(file, page);
    write_stamp(file, page, clean);
  }
}

void find_changed_pages(Inode& file, long since) {
  if (!file.durable.is_mapped) return;
  for_each_allocated(file.extent(), file.size, [&](long start, long end) {
    for (long offset = start; offset < end; offset += page_bytes) {
      if (read_page(file.extent() + offset) != read_page(durable_copy_of(file) + offset) &&
          read_stamps(file, offset / page_bytes, 1).front() == clean)
        write_stamp(file, offset / page_bytes, since);
    }
  });
}

bool is_still_mapped(const Inode& file) {
  return std::ranges::any_of(processes, [&](const auto& process) {
    return !process->is_zombie() &&
           std::ranges::any_of(process->space->mappings, [&](const Mapping& mapping) {
             return mapping.inode.get() == &file;
           });
  });
}

// Stands in for the kernel's flusher where writes cannot be intercepted.
class MappedFileScanner final : public Timer {
  void on_expiry(long /*count*/) override {
    commit_aged_records(disk_time());
    bool has_work = false;
    for (auto& file : all_inodes()) {
      if (!file.durable.is_mapped) continue;
      write_back_aged(file, disk_time());
      find_changed_pages(file, std::max(disk_time() - scan_interval, 1L));
      file.durable.is_mapped = is_still_mapped(file);
      has_work = has_work || file.durable.is_mapped;
    }
    if (!has_work) arm(0, 0);
  }
} mapped_file_scanner;

enum class PageFate { kept, lost, torn };

// As sim/disk/power_loss.cc: a drawn fate keeps all, loses a suffix, or draws for each page.
std::vector<PageFate> draw_page_fates(std::size_t count, PowerLoss& loss) {
  using enum PageFate;
  auto fate = loss.fate;
  if (fate == PowerLossFate::drawn)
    fate = std::array{PowerLossFate::kept, PowerLossFate::suffix, fate}[loss.random.next() % 3];
  const auto cut = loss.random.next() % (count + 1);
  std::vector<PageFate> fates(count, fate == PowerLossFate::kept ? kept : lost);
  for (std::size_t at = 0; at < count; ++at) {
    if (fate == PowerLossFate::torn) fates[at] = torn;
    if (fate == PowerLossFate::suffix && at <= cut) fates[at] = at < cut ? kept : torn;
    if (fate == PowerLossFate::drawn)
      fates[at] = std::array{kept, kept, lost, torn}[loss.random.next() % 4];
  }
  return fates;
}

// As sim::PageCache::tear_of: a page that was appended to tears within the appended bytes.
long tear_of(const Inode& file, long page, long torn_at) {
  const long stored = std::clamp(file.durable.size - page * page_bytes, 0L, page_bytes);
  const long seen = std::min(file.size - page * page_bytes, page_bytes);
  const long tear = seen > stored ? stored + torn_at % (seen - stored) : torn_at;
  return tear / machine.atomic_write_bytes * machine.atomic_write_bytes;
}

}  // namespace

void before_write(Inode& file, long offset, long size) {
  if (!is_tracked(file) || size == 0 || offset > max_file_bytes - size) return;
  const long now = disk_time();
  commit_aged_records(now);
  const long first = offset / page_bytes;
  auto stamps = read_stamps(file, first, page_ceiling(offset + size) / page_bytes - first);
  for (long at = 0; at < std::ssize(stamps); ++at) {
    if (is_aged(stamps[at], now)) write_back(file, first + at);
    if (stamps[at] <= clean || is_aged(stamps[at], now)) stamps[at] = now;
  }
  write_stamps(file, first, stamps);
}

void before_resize(Inode& file, long new_size) {
  if (!is_tracked(file) || new_size == file.size || new_size < 0 || new_size > max_file_bytes)
    return;
  record_resize(file, new_size);
  file.durable.is_dirty = true;
  if (new_size > file.size) return;
  write_back_aged(file, disk_time());
  clear_stamps_from(file, page_ceiling(new_size) / page_bytes);
}

void watch_contents(Inode& file) {
  if (!is_tracked(file)) return;
  file.durable.is_mapped = true;
  if (mapped_file_scanner.remaining() == 0) mapped_file_scanner.arm(scan_interval, scan_interval);
}

void resize_durable_copy(Inode& file, long size, bool is_cut) {
  if (is_cut) punch_hole(durable_copy_of(file) + size, max_file_bytes - size);
  file.durable.size =
      is_cut ? std::min(size, file.durable.size) : std::max(size, file.durable.size);
}

void flush_pages(Inode& file, SyncOutcome outcome) {
  if (!is_tracked(file)) return;
  find_changed_pages(file, disk_time());
  auto pages = dirty_pages(file);
  if (outcome != SyncOutcome::durable && !pages.empty()) {
    auto& astray = pages[machine.entropy.next() % pages.size()];
    astray.since = never_written;
    const long other = machine.entropy.next() % (page_ceiling(file.size) / page_bytes);
    if (outcome == SyncOutcome::page_misdirected && other != astray.number) {
      copy_page(file.extent() + astray.number * page_bytes,
                durable_copy_of(file) + other * page_bytes);
      std::erase_if(pages, [other](const DirtyPage& page) { return page.number == other; });
      pages.push_back({other, never_written});
    }
  }
  clear_stamps_from(file, 0);
  file.durable.is_dirty = false;
  file.durable.size = file.size;
  for (const auto& [page, since] : pages) {
    if (since == never_written) {
      write_stamp(file, page, never_written);
    } else {
      write_back(file, page);
    }
  }
}

void rot_bit(Inode& file) {
  const long size = is_tracked(file) ? std::min(file.size, file.durable.size) : file.size;
  if (size == 0) return;
  const long bit = machine.entropy.next() % (8 * size);
  const auto flip = [bit](long start) {
    const auto byte = static_cast<char>(read_page(start + bit / 8).front() ^ 1 << bit % 8);
    host(SYS_pwrite64, volume_fd, &byte, 1, start + bit / 8);
  };
  flip(file.extent());
  if (is_tracked(file)) flip(durable_copy_of(file));
}

bool settle_pages(Inode& file, PowerLoss& loss, long undone_cut) {
  if (!is_tracked(file) || (!file.durable.is_dirty && !file.durable.is_mapped)) return false;
  find_changed_pages(file, loss.at);
  const auto pages = dirty_pages(file);
  const auto fates = draw_page_fates(pages.size(), loss);
  const auto drawn = loss.random.next();
  const bool is_zeroed =
      loss.fate == PowerLossFate::zeroed ||
      (loss.fate == PowerLossFate::drawn && file.size <= page_bytes && drawn / page_bytes % 4 == 0);
  bool has_lost = undone_cut != never;
  for (std::size_t at = 0; at < pages.size(); ++at) {
    const auto [page, since] = pages[at];
    auto fate = is_zeroed ? PageFate::lost : fates[at];
    if (is_aged(since, loss.at)) fate = PageFate::kept;
    if (since == never_written || (page + 1) * page_bytes > undone_cut) fate = PageFate::lost;
    if (fate != PageFate::lost)
      write_back(file, page,
                 fate == PageFate::torn ? tear_of(file, page, drawn % page_bytes) : page_bytes);
    const long offset = page * page_bytes;
    has_lost =
        has_lost || read_page(file.extent() + offset) != read_page(durable_copy_of(file) + offset);
  }
  if (is_zeroed && undone_cut == never) file.durable.size = std::max(file.durable.size, file.size);
  has_lost = has_lost || file.size != file.durable.size;

  clear_stamps_from(file, 0);
  punch_hole(file.extent(), max_file_bytes);
  file.size = file.durable.size;
  for_each_allocated(durable_copy_of(file), file.size, [&](long start, long end) {
    for (long offset = start; offset < end; offset += page_bytes)
      copy_page(durable_copy_of(file) + offset, file.extent() + offset,
                std::min(page_bytes, end - offset));
  });
  file.durable = {.size = file.size};
  return has_lost;
}

}  // namespace logquake::loader
