// Maps an executable or its dynamic linker into memory.
#pragma once

#include <string>

#include "loader/files/file.h"

namespace logquake::loader {

struct ElfImage {
  long base = 0;
  long entry = 0;
  long program_headers = 0;
  long program_header_count = 0;
  std::string interpreter;  // empty for a static executable
};

bool is_x86_64_elf(const File& file);

/// Ends the process with a `failure` if the file cannot be mapped.
ElfImage map_elf(const File& file);

}  // namespace logquake::loader
