// What of a volume's file has reached the disk. Behind its contents, a file has a durable copy, and for each page the time since which it is dirty. The rules are those of sim/disk/page_cache.h.
#pragma once

#include "loader/base/machine.h"
#include "loader/files/volume.h"
#include "loader/launch.h"

namespace logquake::loader {

inline long disk_clock_offset = 0;

/// Unlike the monotonic clock, it goes on across a power loss.
inline long disk_time() { return machine.now + disk_clock_offset; }

/// These two do nothing for a file that is not in a volume.
void before_write(Inode& file, long offset, long size);
void before_resize(Inode& file, long new_size);

/// For a file whose pages change without a system call: its dirty pages are found by comparing.
void watch_contents(Inode& file);

/// The journal has committed a change of the file's size.
void resize_durable_copy(Inode& file, long size, bool is_cut);

/// Makes the whole file durable, except for the page that a faulty sync loses.
void flush_pages(Inode& file, SyncOutcome outcome = SyncOutcome::durable);

/// Flips one bit of what is durable.
void rot_bit(Inode& file);

struct PowerLoss {
  long at;
  PowerLossFate fate;
  RandomStream random;
};

/// Leaves only what is on the disk. Pages behind `undone_cut` were written after a truncation that the disk has forgotten. Returns whether anything was lost.
bool settle_pages(Inode& file, PowerLoss& loss, long undone_cut);

}  // namespace logquake::loader
