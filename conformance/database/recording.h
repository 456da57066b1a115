// What a real server answered to drawn scripts, held against the model. See README.md.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace logquake::database::conformance {

struct Comparison {
  std::int64_t scripts = 0;
  std::int64_t statements = 0;  // that were answered alike
  /// Of each script that is answered otherwise: all up to there, and the model's answer.
  std::vector<std::string> differences;
};

/// Throws std::runtime_error where the file cannot be read or is no recording.
Comparison compare_recording(const std::filesystem::path& file);

}  // namespace logquake::database::conformance
