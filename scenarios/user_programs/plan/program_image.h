// The `image` of a [[program]]. Nothing here opens it: that needs --allow-programs.
#pragma once

#include <filesystem>
#include <string>

namespace logquake::scenario {

/// Whether the text is a name such as "redis:7", and no path relative to `folder`.
bool is_registry_name(const std::string& image, const std::filesystem::path& folder);

/// Takes an absolute path or a registry's name. Empty if the image exists. Otherwise an error that has the command which makes it.
std::string missing_image_problem(const std::string& image);

}  // namespace logquake::scenario
