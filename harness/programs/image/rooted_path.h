// Paths in a folder that stands for /, as after chroot.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>

namespace logquake::scenario {

using HostPathOf = std::function<std::filesystem::path(const std::filesystem::path& inside)>;

/// The absolute path inside that has no links, "." or "..". It need not exist. Empty for a loop of links.
std::optional<std::filesystem::path> without_links(const std::filesystem::path& inside,
                                                   const HostPathOf& host_path_of);

/// The same for one folder, as this computer's path. That is never outside `root`.
std::optional<std::filesystem::path> path_in_root(const std::filesystem::path& root,
                                                  const std::filesystem::path& inside);

}  // namespace logquake::scenario
