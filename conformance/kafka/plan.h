// What one recording consists of. It is the first line of its file.
#pragma once

#include <string>

#include "models/broker/release.h"

namespace logquake::kafka::conformance {

struct Plan {
  std::uint64_t seed = 0;
  std::size_t operations = 0;     // the least number of lines
  std::string version = "3.7.0";  // with ZooKeeper; or "4.3.1", with three combined KRaft nodes
  std::string suite = "mixed";    // which steps are drawn: see README.md

  Release release() const;
  /// For real and simulated brokers. No timer fires unless a step waits for it.
  std::string broker_settings() const;
};

}  // namespace logquake::kafka::conformance
