// Bounds on what unpacking an image may take, so that a small archive cannot fill the disk.
#pragma once

#include <cstdint>

#include "sim/base/result.h"

namespace logquake::scenario {

/// Each `count` fails with no_space once its total is over the limit.
class ImageLimits {
 public:
  /// Reads LOGQUAKE_MAX_IMAGE_MIB. Errors: invalid_argument.
  static Result<ImageLimits> of_environment();

  /// Takes the size from a header, before any of the file is read.
  Status count_file(std::int64_t bytes);
  /// Covers what belongs to no file, too.
  Status count_decompressed(std::int64_t bytes);

 private:
  Status add(std::int64_t& total, std::int64_t bytes) const;

  std::int32_t max_mib_ = 8192;  // chosen: several times an image with a JDK and build tools
  std::int64_t files_ = 0;
  std::int64_t file_bytes_ = 0;
  std::int64_t decompressed_bytes_ = 0;
};

}  // namespace logquake::scenario
