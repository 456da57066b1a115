// /proc and /sys. Their files are made when they are looked up, and show nothing of the host.
#pragma once

#include <string>
#include <string_view>

#include "loader/io/descriptors.h"

namespace logquake::loader {

struct GeneratedFile {
  unsigned mode = 0;                   // zero: it does not exist
  std::string text{};                  // a link's target; for a directory, one line for each entry
  Description* description = nullptr;  // behind /proc/N/fd/M
};

/// The path must be canonical.
GeneratedFile generated_file(std::string_view path);

}  // namespace logquake::loader
