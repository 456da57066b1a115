// The journal of the volumes' file system, as in ext4: changes of names and sizes reach the disk in order, with any sync or after 5 s.
#pragma once

#include <string>
#include <string_view>

#include "loader/files/page_cache.h"
#include "loader/files/volume.h"

namespace logquake::loader {

/// As Inode::set_entry, and journalled if the directory is in a volume. The second half of a rename `joins_previous`: a power loss undoes both or neither.
long change_entry(Inode& directory, std::string_view name, Inode* inode,
                  bool joins_previous = false);

void record_resize(Inode& file, long new_size);

void commit_aged_records(long now);
void commit_all_records();

/// Leaves of the volumes what had reached the disk. Returns the names of the files that lost something.
std::string lose_power(PowerLoss loss);

}  // namespace logquake::loader
