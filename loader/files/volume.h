// The machine's own files. They live in one sparse memfd that outlasts the processes: first the tables of inodes and directory entries, then a fixed extent for each inode.
#pragma once

#include <sys/stat.h>

#include <array>
#include <span>
#include <string_view>
#include <utility>

#include "loader/base/host.h"
#include "loader/io/devices.h"

namespace logquake::loader {

inline constexpr long max_file_bytes = 1L << 40;

/// The tables take this much of the memfd. The file system's journal follows.
inline constexpr long volume_table_bytes = 1L << 26;

enum class Storage {
  memory,     // /dev/shm, and files without a name
  container,  // on the disk, and reset at each start
  volume,     // on the disk, and kept
};

struct Inode;

/// The tables are always mapped at the same address, so their pointers survive a restart.
struct DirectoryEntry {
  Inode* inode;  // null: unused
  DirectoryEntry* next;
  std::array<char, 256> name;
};

/// How far a file of a volume has reached the disk; see page_cache.h.
struct Durability {
  long size;
  bool is_dirty;
  bool is_mapped;  // its pages may change without a system call
};

struct Inode {
  unsigned mode;  // zero: unused
  int link_count;
  int open_count;
  int journal_count;  // the records that may bring it back
  Storage storage;
  Device device;
  bool is_sparse;
  ino_t identity;  // st_ino, which a copy of a host's file takes over
  long size;
  long modified;
  /// A directory shows the entries of this host directory, except those that it has itself. Any other inode only stands for this host file.
  std::string_view host_path;
  DirectoryEntry* entries;
  Durability durable;

  long extent() const;  // the offset of its contents in the memfd
  struct stat status() const;

  long read(std::span<char> to, long offset) const;
  long write(std::string_view bytes, long offset);
  long resize(long new_size);

  /// Null if the directory has no such entry.
  Inode* find(std::string_view name) const;
  /// Adds, replaces or, with null, removes an entry. The last link to a directory takes everything below with it.
  long set_entry(std::string_view name, Inode* inode);
  void free_if_unused();
};

/// Keeps an inode that may lose its last name.
class InodeReference {
 public:
  explicit InodeReference(Inode* inode = nullptr) : inode_(inode) {
    if (inode_) ++inode_->open_count;
  }
  InodeReference(const InodeReference& other) : InodeReference(other.inode_) {}
  InodeReference& operator=(InodeReference other) {
    std::swap(inode_, other.inode_);
    return *this;
  }
  ~InodeReference() {
    if (!inode_) return;
    --inode_->open_count;
    inode_->free_if_unused();
  }

  Inode* get() const { return inode_; }
  Inode* operator->() const { return inode_; }

 private:
  Inode* inode_;
};

void map_volume_tables();

/// Maps the tables, and keeps only the volumes from an earlier start.
void mount_volume();

/// A directory that holds the root of each volume, named by its number.
Inode& volume_roots();

/// As an entry, it hides the host's file of that name.
Inode& whiteout();

/// With the unused ones.
std::span<Inode> all_inodes();

/// Null if the tables are full.
Inode* new_inode(unsigned mode, Storage storage);

/// A copy of the text that survives a restart.
std::string_view stored_text(std::string_view text);

long volume_full();

/// Frees that range of the memfd, which then reads as zeros.
void punch_hole(long offset, long size);

/// The next allocated part at or after `offset`; empty if there is none.
std::pair<long, long> next_allocated(long offset);

/// Calls `visit(start, end)`, relative to `offset`, for each allocated part of that range of the memfd.
template <class Visit>
void for_each_allocated(long offset, long size, Visit visit) {
  for (long at = offset; at < offset + size;) {
    const auto [start, end] = next_allocated(at);
    if (start == end || start >= offset + size) return;
    visit(start - offset, end - offset < size ? end - offset : size);
    at = end;
  }
}

}  // namespace logquake::loader
