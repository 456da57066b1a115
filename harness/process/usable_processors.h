// How many processors a scheduler or a container lets this process use.
#pragma once

#include <filesystem>
#include <optional>

namespace logquake::scenario {

/// The smaller of the CPU affinity and the cgroup quota; at least one.
int usable_processors();

/// The tightest CPU quota (cgroup v1 or v2) of this process's group and its parents, rounded up.
/// `root` has the folders proc and sys.
std::optional<int> processor_quota(const std::filesystem::path& root);

}  // namespace logquake::scenario
