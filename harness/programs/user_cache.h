// The folders in which logquake may keep what it unpacks.
#pragma once

#include <filesystem>
#include <vector>

namespace logquake::scenario {

/// The user's cache, then private folders in the places for temporary files.
std::vector<std::filesystem::path> cache_folders();

/// Creates the folder if it is missing. False if another user owns it or may write to it.
bool make_private_folder(const std::filesystem::path& folder);

}  // namespace logquake::scenario
