// The machine's own files. They live in one sparse memfd that outlasts the process: first the tables of inodes and directory entries, then a fixed extent for the contents of each inode.
#pragma once

#include <sys/stat.h>

#include <array>
#include <span>
#include <string_view>

#include "loader/io/devices.h"

namespace logquake::loader {

struct Inode;

/// The tables are always mapped at the same address, so their pointers survive a restart.
struct DirectoryEntry {
  Inode* inode;  // null: unused
  DirectoryEntry* next;
  std::array<char, 256> name;
};

struct Inode {
  unsigned mode;  // zero: unused
  int link_count;
  int open_count;  // a mapping counts until the process ends
  bool is_writable;
  Device device;
  long size;
  long modified;
  DirectoryEntry* entries;

  long number() const;
  long extent() const;  // the offset of its contents in the memfd
  struct stat status() const;

  long read(std::span<char> to, long offset) const;
  long write(std::string_view bytes, long offset);
  long resize(long new_size);

  /// Null if the directory has no such entry.
  Inode* find(std::string_view name) const;
  long link(std::string_view name, Inode& inode);
  /// Also removes everything below an entry that is the last link to a directory.
  void unlink(std::string_view name);
  void free_if_unused();
};

/// Maps the tables, and keeps only /data from an earlier process.
void mount_volume();

/// A directory whose entries are named by absolute paths. They cover the host's files at those paths.
Inode& mount_points();

/// Null if the volume is full.
Inode* new_inode(unsigned mode);

/// Call it before the program changes the volume. A kill can fall between any two frames, so the simulator must first catch up: the change would outlive the sends before it.
void begin_file_change();

long volume_full();

}  // namespace logquake::loader
