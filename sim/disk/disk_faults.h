// What befalls a disk: writes and syncs that fail, pages that go astray, bits that turn over.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/result.h"
#include "sim/base/time.h"
#include "sim/disk/inode.h"
#include "sim/disk/path_pattern.h"
#include "sim/disk/power_fate.h"
#include "sim/lasting.h"
#include "sim/schedule/sync.h"

namespace logquake::sim {

class Node;
class Scheduler;

/// What a fault does to the contents of a disk.
struct DiskIncident {
  enum class Kind : std::uint8_t {
    power_loss,
    wipe,
    snapshot,
    restore,
    bit_rot,
    lost_write,
    misdirected_write
  };

  Kind kind{};
  std::string path{};  // for the last three
  PowerFate fate{};
};

/// All that a mirrored disk reports of a power loss. The owner of the contents knows the rest.
inline constexpr std::string_view mirrored_losses = "changes that were not synced may be lost";

/// Its disk asks it before and after what it does; it knows the files and not the disk.
class DiskFaults {
 public:
  DiskFaults(Node& node, Scheduler& scheduler, const detail::Files& files, std::uint64_t seed)
      : node_(node), scheduler_(scheduler), files_(files), seed_(seed) {}

  // ---- what faults do; none of it blocks, all is called from outside all tasks ----
  // What has an Episode lasts until end() or heal(), and is then as if it had never been, down to
  // the bytes.

  /// The next syncs fail with io_error; what they should have made durable stays as it was.
  Episode fail_syncs(NextOnes which);
  /// The next writes fail with io_error and write nothing.
  Episode fail_writes(NextOnes which);
  /// The next syncs of anything break off: some pages and a part of one more reach the platter,
  /// keyed and in whole sectors, and the sync fails with io_error.
  Episode tear_syncs(NextOnes which);
  /// Of the next syncs of anything one page, keyed, is acknowledged but stays as it was on the
  /// platter. Programs see it through the page cache until the power fails.
  Episode lose_writes(NextOnes which);
  /// As lose_writes(), and the page's bytes replace those of another page of the file.
  Episode misdirect_writes(NextOnes which);
  /// Turns over `count` bits, keyed, of cold data: durable and not written to since. Zero: there is
  /// none below `path`.
  Episode rot(const PathPattern& path, int count);
  /// Whether there is anything that rot() could strike.
  bool has_cold_data(const PathPattern& path) const;
  /// Whatever needs room fails with no_space.
  Episode fill();
  /// Ends all that fill it.
  void make_room() { full_.end_all(); }
  Episode slow_syncs(Duration by);
  /// Syncs wait until it is over and then complete; the page cache takes writes all the while.
  Episode stall();
  void end(Episode episode);
  /// Ends all of them.
  void heal();

  /// Whether bytes that were synced are, or are about to be, other than programs made them. It ends
  /// when the fault heals, when all that it damaged has been written anew and synced, and for a
  /// disk that lost everything when declare_repaired() says that the node has caught up.
  bool is_damaged() const;
  /// The disk was wiped or set back.
  void lose_everything() { lost_everything_ = true; }
  void declare_repaired() { lost_everything_ = false; }

  /// For a disk whose files only stand for contents that are kept elsewhere, as those of a user's program are. `apply` must not block.
  void mirror_to(std::function<void(const DiskIncident&)> apply) { mirror_ = std::move(apply); }
  bool is_mirrored() const { return mirror_ != nullptr; }
  void mirror(const DiskIncident& incident) const {
    if (mirror_) mirror_(incident);
  }

  // ---- what the disk meets ----

  /// Whether there ever was one; until then there is nothing to ask.
  bool have_struck() const { return last_ > 0; }
  bool is_full() const { return !full_.empty(); }
  /// Errors: no_space, io_error.
  Status refuse_write(const detail::Inode& inode, std::size_t bytes);
  /// How much longer a sync takes.
  Duration slowness() const { return slower_.empty() ? Duration::zero() : slower_.latest(); }
  /// Blocks while the disk stalls.
  void await_stall();
  /// Makes the image durable as far as faults let it. Errors: io_error.
  Status complete_sync(detail::Inode& inode, const PageCache::Image& image);

 private:
  struct Nothing {};
  struct ColdPage {
    detail::Inode* inode;
    std::int64_t page;
  };

  /// Whether one of `waiting` strikes now; the one that was armed first is then used up by one.
  static std::optional<Episode> take(Lasting<NextOnes>& waiting, std::string_view path);
  std::optional<PageCache::Astray> draw_astray(const detail::Inode& inode,
                                               const PageCache::Image& image);
  std::uint64_t draw(std::string_view label);
  std::vector<ColdPage> cold_pages(const PathPattern& path) const;
  std::vector<std::shared_ptr<detail::Inode>> damaged_inodes() const;
  void note_damage(detail::Inode& inode);

  Node& node_;
  Scheduler& scheduler_;
  const detail::Files& files_;
  std::uint64_t seed_;

  Lasting<Nothing> full_;
  Lasting<Duration> slower_;
  Lasting<Nothing> stalls_;
  detail::WaitQueue stall_over_;
  Lasting<NextOnes> failing_syncs_;
  Lasting<NextOnes> failing_writes_;
  Lasting<NextOnes> torn_syncs_;
  Lasting<NextOnes> lost_writes_;
  Lasting<NextOnes> misdirected_writes_;

  Episode last_ = 0;  // the kinds share their numbers, with the layers of damage
  std::vector<std::weak_ptr<detail::Inode>> damaged_;        // whose overlays were ever written to
  std::map<std::string, std::uint64_t, std::less<>> draws_;  // keyed values asked for, by label
  bool lost_everything_ = false;
  std::function<void(const DiskIncident&)> mirror_;
};

}  // namespace logquake::sim
