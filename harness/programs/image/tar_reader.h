// Reads a tar file that is plain, or compressed with gzip or zstd.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>

#include "sim/base/result.h"

namespace logquake::scenario {

struct TarEntry {
  enum class Kind { file, folder, symbolic_link, hard_link, special };

  Kind kind{};
  std::string path;
  std::string target;  // of a link
  unsigned mode = 0;
  std::int64_t modified = 0;  // seconds since 1970
  std::int64_t size = 0;
  /// The next part of the contents, valid until the next call. Empty at their end.
  std::function<Result<std::string_view>()> read;
};

struct TarVisitor {
  std::function<Status(std::string_view)> on_bytes;  // gets the whole decompressed file, in parts
  std::function<Status(const TarEntry&)> on_entry;
};

/// Errors: the visitor's first, io_error if the file cannot be opened, and corrupt.
Status read_tar(const std::filesystem::path& file, const TarVisitor& visitor);

}  // namespace logquake::scenario
