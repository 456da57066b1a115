#include "loader/files/volume.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <ctime>
#include <span>
#include <string_view>
#include <utility>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/base/machine.h"
#include "loader/launch.h"

namespace logquake::loader {
namespace {

constexpr long max_files = 65535;
constexpr long extent_bytes =
    volume_bytes / (max_files + 1);  // also the limit for all files together

template <class Slot>
struct SlotTable {
  long first_free;  // no slot before it is free
  long end;         // no slot from here on was ever used
  std::array<Slot, max_files> slots;

  Slot* take(auto Slot::*in_use) {
    while (first_free < end && slots[first_free].*in_use) ++first_free;
    if (first_free == max_files) return nullptr;
    end = std::max(end, first_free + 1);
    return &slots[first_free];
  }
  void release(Slot& slot) {
    slot = {};
    first_free = std::min(first_free, &slot - slots.data());
  }
};

struct VolumeTables {
  long used_bytes;
  SlotTable<Inode> inodes;
  SlotTable<DirectoryEntry> entries;
};

VolumeTables& tables() { return *word_cast<VolumeTables*>(volume_base); }

}  // namespace

long Inode::number() const { return this - tables().inodes.slots.data() + 1; }

long Inode::extent() const { return number() * extent_bytes; }

struct stat Inode::status() const {
  const auto time = to_timespec(modified);
  return {.st_dev = 2,
          .st_ino = static_cast<ino_t>(number()),
          .st_nlink = static_cast<nlink_t>(link_count),
          .st_mode = mode,
          .st_uid = user_id,
          .st_gid = user_id,
          .st_size = size,
          .st_blksize = page_bytes,
          .st_blocks = page_ceiling(size) / 512,
          .st_atim = time,
          .st_mtim = time,
          .st_ctim = time};
}

long Inode::read(std::span<char> to, long offset) const {
  if (offset >= size) return 0;
  return host(SYS_pread64, volume_fd, to.data(), std::min(std::ssize(to), size - offset),
              extent() + offset);
}

long Inode::write(std::string_view bytes, long offset) {
  if (bytes.empty()) return 0;
  if (offset > extent_bytes) return volume_full();
  if (const long error = resize(std::max(size, offset + std::ssize(bytes)))) return error;
  return host(SYS_pwrite64, volume_fd, bytes.data(), bytes.size(), extent() + offset);
}

long Inode::resize(long new_size) {
  if (new_size < 0) return -EINVAL;
  if (new_size - size > extent_bytes - tables().used_bytes) return volume_full();
  if (new_size < size)
    host(SYS_fallocate, volume_fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, extent() + new_size,
         extent_bytes - new_size);
  tables().used_bytes += new_size - size;
  size = new_size;
  modified = machine.wall_clock();
  return 0;
}

Inode* Inode::find(std::string_view name) const {
  for (const auto* entry = entries; entry; entry = entry->next) {
    if (name == entry->name.data()) return entry->inode;
  }
  return nullptr;
}

long Inode::link(std::string_view name, Inode& inode) {
  auto* entry = tables().entries.take(&DirectoryEntry::inode);
  if (!entry) return volume_full();
  *entry = {&inode, entries, {}};
  name.copy(entry->name.data(), entry->name.size() - 1);
  entries = entry;
  ++inode.link_count;
  modified = machine.wall_clock();
  return 0;
}

void Inode::unlink(std::string_view name) {
  auto** place = &entries;
  while (name != (*place)->name.data()) place = &(*place)->next;
  Inode& inode = *(*place)->inode;
  tables().entries.release(*std::exchange(*place, (*place)->next));
  --inode.link_count;
  inode.free_if_unused();
  modified = machine.wall_clock();
}

void Inode::free_if_unused() {
  if (mode == 0 || link_count > 0 || open_count > 0) return;
  while (entries) unlink(entries->name.data());
  resize(0);
  tables().inodes.release(*this);
}

void mount_volume() {
  if (host(SYS_mmap, volume_base, sizeof(VolumeTables), PROT_READ | PROT_WRITE,
           MAP_SHARED | MAP_FIXED, volume_fd, 0) < 0)
    fail("the loader cannot map the machine's files");
  if (tables().inodes.end == 0) {
    new_inode(S_IFDIR)->link_count = 1;
    mount_points().link("/data", *new_inode(S_IFDIR | 0755));
  }
  // /data is the oldest entry, and so the last.
  while (mount_points().entries->next) mount_points().unlink(mount_points().entries->name.data());
  for (auto& inode : std::span(tables().inodes.slots).first(tables().inodes.end)) {
    inode.open_count = 0;
    inode.free_if_unused();
  }
}

Inode& mount_points() { return tables().inodes.slots.front(); }

Inode* new_inode(unsigned mode) {
  auto* inode = tables().inodes.take(&Inode::mode);
  if (inode) *inode = {.mode = mode, .is_writable = true, .modified = machine.wall_clock()};
  return inode;
}

void begin_file_change() {
  call_cost = Cost::normal;
  wait_for_simulator(machine.now);
}

long volume_full() {
  return refuse("disk full (/data and /tmp hold 2 GiB in 65,000 files)", ENOSPC);
}

}  // namespace logquake::loader
