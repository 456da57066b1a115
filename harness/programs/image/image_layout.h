// A folder with an OCI layout, or with the files of `docker save`.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "harness/programs/image/image_config.h"
#include "harness/programs/image/image_limits.h"
#include "sim/base/result.h"

namespace logquake::scenario {

struct ImageManifest {
  std::string name;  // a tag, or empty
  std::string config_text;
  ImageConfig config;
  std::vector<std::string> layers;  // files of the layout, one for each of `config.diff_ids`
};

struct ImageLayout {
  std::filesystem::path folder;
  bool is_extracted = false;  // an archive's links stay inside; those in a user's folder need not

  /// Finds the one image for linux/amd64. Errors: corrupt, and invalid_argument with advice.
  Result<ImageManifest> manifest() const;

  /// Where that file is, after checking it against the digest in its name, if any. Errors: corrupt, and no_space if it would exceed the limits.
  Result<std::filesystem::path> verified_file(const std::string& name, ImageLimits limits) const;
};

}  // namespace logquake::scenario
