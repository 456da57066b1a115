// Changing the tree of files. A host's file is first copied into the machine's own, so the host's never change.
#pragma once

#include <string>

#include "loader/files/paths.h"

namespace logquake::loader {

/// Makes sure that an existing location has an inode, and updates it. Returns -errno or zero.
long copy_up(Location& location, bool with_contents = true);

/// Creates an inode at a vacant location, and updates the location.
long create_at(Location& location, unsigned mode);

/// Gives the location's name to an inode, and replaces what had it.
long link_at(const Location& location, Inode& inode);

/// The second half of a rename `joins_previous`.
long unlink_at(const Location& location, bool joins_previous = false);

/// Keeps working directories and open files valid after a rename.
void follow_rename(const std::string& from, const std::string& to);

}  // namespace logquake::loader
