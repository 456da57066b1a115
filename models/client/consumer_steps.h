// The calls of an application that explain its consumer's requests to a checker.
#pragma once

#include "models/client/config.h"
#include "sim/trace/step.h"

namespace logquake::kafka::client {

struct ConsumerCalled : sim::CheckedStep {
  static constexpr std::string_view kind = "step.consumer-called";
  enum class Call : std::uint8_t { open, assign, seek_by_policy, close };
  const ConsumerConfig& config;
  Call call{};
};

}  // namespace logquake::kafka::client
