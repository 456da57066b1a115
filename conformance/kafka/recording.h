// The steps of a seed, played against a cluster, and files of what came of them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "conformance/kafka/plan.h"
#include "conformance/kafka/platform.h"

namespace logquake::kafka::conformance {

struct Recording {
  Plan plan{};
  std::vector<std::string> lines{};
  std::string trouble{};  // why it has ended early
};

Recording play(Platform& platform, const Plan& plan);

/// A path that ends in ".zst" is a compressed file.
void write_recording(const std::string& path, const Recording& recording);
/// Throws where it is none.
Recording read_recording(const std::string& path);

/// Where the simulated brokers answer its steps otherwise; empty where they do not.
std::string compare_with_simulation(const Recording& real, int most = 5);

}  // namespace logquake::kafka::conformance
