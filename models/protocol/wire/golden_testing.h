// Recordings beside the tests of this folder: texts that are kept compressed.
#pragma once

#include <gtest/gtest.h>
#include <zlib.h>

#include <array>
#include <sstream>
#include <string>

namespace logquake::kafka::wire {

/// The decompressed text of testdata/`name`.
inline std::istringstream open_recording(const std::string& name) {
  const auto path = std::string(LOGQUAKE_SOURCE_DIR) + "/models/protocol/wire/testdata/" + name;
  std::string text;
  std::array<char, 1 << 16> part{};
  const auto file = gzopen(path.c_str(), "rb");
  if (file == nullptr) {
    ADD_FAILURE() << "cannot open " << path;
    return {};
  }
  for (int size = 0; (size = gzread(file, part.data(), part.size())) > 0;) {
    text.append(part.data(), static_cast<std::size_t>(size));
  }
  gzclose(file);
  return std::istringstream(text);
}

}  // namespace logquake::kafka::wire
