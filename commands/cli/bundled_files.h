// The scenarios, lessons and specification that a self-contained program carries. They are unpacked
// into a cache, so that commands can name them and users can open them.
#pragma once

#include <filesystem>
#include <string_view>
#include <vector>

#include "sim/base/result.h"

namespace logquake::scenario {

/// Writes the missing files of a tar archive below the first usable folder, and returns their root.
/// Any number of processes may do so at once. Errors: io_error, naming each folder.
Result<std::filesystem::path> unpack_bundle(std::string_view tar,
                                            const std::vector<std::filesystem::path>& folders);

}  // namespace logquake::scenario
