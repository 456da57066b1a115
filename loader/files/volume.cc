#include "loader/files/volume.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <ctime>
#include <span>
#include <string_view>
#include <utility>

#include "loader/base/channel.h"
#include "loader/base/machine.h"
#include "loader/launch.h"

namespace logquake::loader {
namespace {

constexpr long max_files = 65535;
constexpr long extent_bytes = volume_bytes / (max_files + 1);
constexpr long max_allocated_bytes = 4L << 30;
static_assert(extent_bytes == 4 * max_file_bytes,
              "page_cache.cc keeps its data behind the contents");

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
  long volumes_in_use;
  SlotTable<Inode> inodes;
  SlotTable<DirectoryEntry> entries;
  std::size_t text_size;
  std::array<char, 1 << 22> texts;
};
static_assert(sizeof(VolumeTables) <= volume_table_bytes &&
              offsetof(VolumeTables, volumes_in_use) == volumes_in_use_offset);

VolumeTables& tables() { return *word_cast<VolumeTables*>(volume_base); }

long number_of(const Inode& inode) { return &inode - tables().inodes.slots.data() + 1; }

long bytes_until_next_count = 0;

// Counts what is allocated, so that holes are free. The real count is taken once per 16 MiB.
bool has_room_for(long bytes) {
  constexpr long count_interval = 16 << 20;
  bytes_until_next_count -= page_ceiling(bytes);
  if (bytes_until_next_count >= 0) return true;
  struct stat memfd {};
  host(SYS_fstat, volume_fd, &memfd);
  if (memfd.st_blocks * 512 + bytes > max_allocated_bytes) return false;
  bytes_until_next_count = count_interval;
  return true;
}

}  // namespace

long Inode::extent() const { return number_of(*this) * extent_bytes; }

struct stat Inode::status() const {
  long allocated = is_sparse ? 0 : page_ceiling(size);
  if (is_sparse)
    for_each_allocated(extent(), page_ceiling(size),
                       [&](long from, long to) { allocated += to - from; });
  const auto time = to_timespec(modified);
  // MariaDB does not sync a redo log that is on the device of /dev/shm.
  return {.st_dev = storage == Storage::memory ? 2U : 1U,
          .st_ino = identity,
          .st_nlink = static_cast<nlink_t>(link_count),
          .st_mode = mode,
          .st_uid = user_id,
          .st_gid = user_id,
          .st_size = size,
          .st_blksize = page_bytes,
          .st_blocks = allocated / 512,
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
  if (offset > max_file_bytes - std::ssize(bytes)) return -EFBIG;
  if (!has_room_for(std::ssize(bytes))) return volume_full();
  const long count = host(SYS_pwrite64, volume_fd, bytes.data(), bytes.size(), extent() + offset);
  if (count <= 0) return count;
  if (offset > size) is_sparse = true;
  size = std::max(size, offset + count);
  modified = machine.wall_clock();
  return count;
}

long Inode::resize(long new_size) {
  if (new_size < 0) return -EINVAL;
  if (new_size > max_file_bytes) return -EFBIG;
  if (new_size < size) punch_hole(extent() + new_size, max_file_bytes - new_size);
  if (new_size > size) is_sparse = true;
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

long Inode::set_entry(std::string_view name, Inode* inode) {
  if (storage == Storage::volume && this != &volume_roots()) tables().volumes_in_use = 1;
  auto** place = &entries;
  while (*place && name != (*place)->name.data()) place = &(*place)->next;
  Inode* const previous = *place ? (*place)->inode : nullptr;
  if (inode && !previous) {
    *place = tables().entries.take(&DirectoryEntry::inode);
    if (!*place) return volume_full();
    name.copy((*place)->name.data(), (*place)->name.size() - 1);
  }
  if (inode) {
    (*place)->inode = inode;
    ++inode->link_count;
  } else if (previous) {
    tables().entries.release(*std::exchange(*place, (*place)->next));
  }
  if (previous) {
    --previous->link_count;
    previous->free_if_unused();
  }
  modified = machine.wall_clock();
  return 0;
}

void Inode::free_if_unused() {
  if (mode == 0 || link_count > 0 || open_count > 0 || journal_count > 0) return;
  while (entries) set_entry(entries->name.data(), nullptr);
  if (!S_ISDIR(mode)) punch_hole(extent(), extent_bytes);
  tables().inodes.release(*this);
}

void map_volume_tables() {
  if (host(SYS_mmap, volume_base, 2 * volume_table_bytes, PROT_READ | PROT_WRITE,
           MAP_SHARED | MAP_FIXED, volume_fd, 0) < 0)
    fail("the loader cannot map the machine's files");
}

void mount_volume() {
  map_volume_tables();
  if (tables().inodes.end == 0) {
    new_inode(S_IFDIR, Storage::volume)->link_count = 1;
    new_inode(S_IFCHR, Storage::memory)->link_count = 1;
  }
  for (auto& inode : all_inodes()) inode.open_count = 0;
  for (auto& inode : all_inodes()) inode.free_if_unused();
}

Inode& volume_roots() { return tables().inodes.slots[0]; }

Inode& whiteout() { return tables().inodes.slots[1]; }

std::span<Inode> all_inodes() {
  return std::span(tables().inodes.slots).first(tables().inodes.end);
}

Inode* new_inode(unsigned mode, Storage storage) {
  auto* inode = tables().inodes.take(&Inode::mode);
  if (inode)
    *inode = {.mode = mode,
              .storage = storage,
              .identity = static_cast<ino_t>(number_of(*inode)),
              .modified = machine.wall_clock()};
  return inode;
}

std::string_view stored_text(std::string_view text) {
  auto& texts = tables().texts;
  auto at = std::string_view(texts.data(), tables().text_size).find(text);
  if (at == std::string_view::npos) {
    at = tables().text_size;
    if (at + text.size() > texts.size()) fail("the program has changed too many directories");
    tables().text_size += text.copy(&texts[at], text.size());
  }
  return {&texts[at], text.size()};
}

long volume_full() {
  return refuse("disk full (a program may write 65,000 files and 4 GiB; synced data counts twice)",
                ENOSPC);
}

void punch_hole(long offset, long size) {
  host(SYS_fallocate, volume_fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, offset, size);
}

std::pair<long, long> next_allocated(long offset) {
  const long start = host(SYS_lseek, volume_fd, offset, SEEK_DATA);
  if (start < 0) return {};
  return {start, host(SYS_lseek, volume_fd, start, SEEK_HOLE)};
}

}  // namespace logquake::loader
