// Sees through the shims of version managers, which are scripts that start child processes.
#pragma once

#include <filesystem>
#include <vector>

namespace logquake::scenario {

bool is_shim_directory(const std::filesystem::path& directory);

/// The `bin` directories of the versions that pyenv, rbenv, nodenv or jenv selects in the working directory. For other managers, the shim directory itself.
std::vector<std::filesystem::path> directories_behind(
    const std::filesystem::path& shims, const std::filesystem::path& working_directory);

}  // namespace logquake::scenario
