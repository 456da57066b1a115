// What an image's configuration says about how to run it.
#pragma once

#include <csignal>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/result.h"

namespace logquake::scenario {

struct ImageConfig {
  std::string platform;               // "linux/amd64"
  std::vector<std::string> diff_ids;  // the digests of the decompressed layers, lowest first
  std::vector<std::string> entrypoint;
  std::vector<std::string> command;
  std::map<std::string, std::string> environment;
  std::string workdir;               // absolute
  std::vector<std::string> volumes;  // absolute
  std::string user;                  // a name or a number
  int stop_signal = SIGTERM;
};

/// Errors: corrupt, and invalid_argument for an unknown stop signal.
Result<ImageConfig> parse_image_config(std::string_view text);

}  // namespace logquake::scenario
