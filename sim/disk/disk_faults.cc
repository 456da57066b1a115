#include "sim/disk/disk_faults.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/random.h"
#include "sim/schedule/scheduler.h"

namespace logquake::sim {

std::optional<Episode> DiskFaults::take(Lasting<NextOnes>& waiting, std::string_view path) {
  for (auto& [episode, next] : waiting.entries()) {
    if (!next.path.matches(path)) continue;
    const Episode struck = episode;
    if (next.count > 0 && --next.count == 0) waiting.end_one(struck);
    return struck;
  }
  return std::nullopt;
}

std::uint64_t DiskFaults::draw(std::string_view label) {
  const auto found = draws_.try_emplace(std::string(label), 0).first;
  // Apart from the fates of pages, whose labels are paths.
  return keyed_value(mix64(seed_), hash64(label), found->second++);
}

// ---- what writes and syncs meet ----

Status DiskFaults::refuse_write(const detail::Inode& inode, std::size_t bytes) {
  if (is_full())
    return Error{ErrorCode::no_space, format("write {} bytes to {}", bytes, inode.path)};
  if (take(failing_writes_, inode.path))
    return Error{ErrorCode::io_error, format("write {} bytes to {}", bytes, inode.path)};
  return {};
}

void DiskFaults::await_stall() {
  while (!stalls_.empty() && !scheduler_.is_current_task_dead())
    stall_over_.wait(node_, forever, "its stalled disk");
}

std::optional<PageCache::Astray> DiskFaults::draw_astray(const detail::Inode& inode,
                                                         const PageCache::Image& image) {
  auto layer = take(lost_writes_, inode.path);
  const bool is_lost = layer.has_value();
  if (!is_lost) layer = take(misdirected_writes_, inode.path);
  if (!layer) return std::nullopt;
  using Kind = DiskIncident::Kind;
  mirror({is_lost ? Kind::lost_write : Kind::misdirected_write, inode.path});
  const auto value = draw(is_lost ? "lost write" : "misdirected write");
  const auto chosen = keyed_below(value, static_cast<std::uint32_t>(image.pages.size()));
  const auto page = std::next(image.pages.begin(), static_cast<std::ptrdiff_t>(chosen))->first;
  PageCache::Astray astray{.page = page, .lands_on = {}, .layer = *layer};
  const auto others = static_cast<std::uint32_t>((image.size - 1) / PageCache::page_bytes);
  if (!is_lost && others > 0) {
    const auto other = static_cast<std::int64_t>(keyed_below(mix64(value), others));
    astray.lands_on = other < page ? other : other + 1;
  }
  return astray;
}

Status DiskFaults::complete_sync(detail::Inode& inode, const PageCache::Image& image) {
  const auto failed = [&inode] {
    return Error{ErrorCode::io_error, format("sync of {}", inode.path)};
  };
  if (take(failing_syncs_, inode.path)) return failed();
  const auto count = static_cast<std::uint32_t>(image.pages.size());
  if (count > 0 && take(torn_syncs_, inode.path)) {
    const auto value = draw("torn write");
    const auto whole = keyed_below(value, count);
    constexpr auto sectors = PageCache::page_bytes / PageCache::sector_bytes;
    const auto of_next = 1 + keyed_below(mix64(value), static_cast<std::uint32_t>(sectors - 1));
    inode.pages.tear_sync(image, whole,
                          static_cast<std::int64_t>(of_next) * PageCache::sector_bytes);
    return failed();
  }
  if (const auto astray = count > 0 ? draw_astray(inode, image) : std::nullopt) {
    inode.pages.complete_sync(image, *astray);
    note_damage(inode);
  } else {
    inode.pages.complete_sync(image);
  }
  return {};
}

// ---- faults that last, or wait ----

Episode DiskFaults::fail_syncs(NextOnes which) {
  return failing_syncs_.begin_one(++last_, std::move(which));
}

Episode DiskFaults::fail_writes(NextOnes which) {
  return failing_writes_.begin_one(++last_, std::move(which));
}

Episode DiskFaults::tear_syncs(NextOnes which) {
  return torn_syncs_.begin_one(++last_, std::move(which));
}

Episode DiskFaults::lose_writes(NextOnes which) {
  return lost_writes_.begin_one(++last_, std::move(which));
}

Episode DiskFaults::misdirect_writes(NextOnes which) {
  return misdirected_writes_.begin_one(++last_, std::move(which));
}

Episode DiskFaults::fill() { return full_.begin_one(++last_, {}); }

Episode DiskFaults::slow_syncs(Duration by) { return slower_.begin_one(++last_, by); }

Episode DiskFaults::stall() { return stalls_.begin_one(++last_, {}); }

void DiskFaults::end(Episode episode) {
  full_.end_one(episode);
  slower_.end_one(episode);
  for (auto* waiting :
       {&failing_syncs_, &failing_writes_, &torn_syncs_, &lost_writes_, &misdirected_writes_})
    waiting->end_one(episode);
  for (const auto& inode : damaged_inodes()) inode->pages.overlay().heal(episode);
  if (stalls_.end_one(episode) && stalls_.empty()) stall_over_.wake_all();
}

void DiskFaults::heal() {
  full_.end_all();
  slower_.end_all();
  stalls_.end_all();
  for (auto* waiting :
       {&failing_syncs_, &failing_writes_, &torn_syncs_, &lost_writes_, &misdirected_writes_})
    waiting->end_all();
  for (const auto& inode : damaged_inodes()) inode->pages.overlay() = {};
  stall_over_.wake_all();
}

// ---- damage ----

void DiskFaults::note_damage(detail::Inode& inode) {
  std::erase_if(damaged_, [&inode](const auto& each) {
    const auto known = each.lock();
    return known == nullptr || known.get() == &inode;
  });
  damaged_.push_back(inode.weak_from_this());
}

std::vector<std::shared_ptr<detail::Inode>> DiskFaults::damaged_inodes() const {
  std::vector<std::shared_ptr<detail::Inode>> found;
  for (const auto& each : damaged_) {
    auto inode = each.lock();
    if (inode != nullptr && !inode->pages.overlay().empty()) found.push_back(std::move(inode));
  }
  return found;
}

bool DiskFaults::is_damaged() const {
  return lost_everything_ || !lost_writes_.empty() || !misdirected_writes_.empty() ||
         !damaged_inodes().empty();
}

std::vector<DiskFaults::ColdPage> DiskFaults::cold_pages(const PathPattern& path) const {
  std::vector<ColdPage> cold;
  for (const auto& [name, inode] : files_) {
    if (!path.matches(name)) continue;
    inode->pages.dirty_pages(scheduler_.instant());  // those that are old have been written back
    for (std::int64_t page = 0; page < inode->pages.pages(); ++page) {
      if (inode->pages.is_cold(page)) cold.push_back({inode.get(), page});
    }
  }
  return cold;
}

bool DiskFaults::has_cold_data(const PathPattern& path) const { return !cold_pages(path).empty(); }

Episode DiskFaults::rot(const PathPattern& path, int count) {
  const auto cold = cold_pages(path);
  if (cold.empty()) return 0;
  const Episode episode = ++last_;
  for (int bit = 0; bit < count; ++bit) {
    const auto value = draw("bit rot");
    const auto& [inode, page] = cold[keyed_below(value, static_cast<std::uint32_t>(cold.size()))];
    const auto start = page * PageCache::page_bytes;
    const auto held = std::min(inode->pages.size() - start, PageCache::page_bytes);
    const auto place = keyed_below(mix64(value), static_cast<std::uint32_t>(held * 8));
    inode->pages.overlay().flip(episode, start + static_cast<std::int64_t>(place / 8),
                                static_cast<int>(place % 8));
    note_damage(*inode);
    mirror({DiskIncident::Kind::bit_rot, inode->path});
  }
  return episode;
}

}  // namespace logquake::sim
