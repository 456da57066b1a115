// Unpacks container images into the user's cache.
#pragma once

#include <filesystem>

#include "harness/programs/image/image_config.h"
#include "sim/base/result.h"

namespace logquake::scenario {

struct UnpackedImage {
  std::filesystem::path root;  // canonical
  ImageConfig config;
};

/// `source` is an archive or a folder. It is read only if it is new or has changed, and the call then blocks while another process unpacks. An error names it, and says what to do.
Result<UnpackedImage> unpacked_image(const std::filesystem::path& source);

}  // namespace logquake::scenario
