// The digests by which an image names its parts.
#pragma once

#include <nettle/sha2.h>

#include <string>
#include <string_view>

namespace logquake::scenario {

class Sha256 {
 public:
  Sha256();
  Sha256& add(std::string_view bytes);
  /// Returns 64 hexadecimal digits, and starts again.
  std::string finish();

 private:
  sha256_ctx state_{};
};

}  // namespace logquake::scenario
