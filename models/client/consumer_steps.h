// The calls of an application that explain its consumer's requests to a checker.
#pragma once

#include "models/client/config.h"
#include "models/protocol/errors.h"
#include "sim/trace/step.h"

namespace logquake::kafka::client {

struct ConsumerCalled : sim::CheckedStep {
  static constexpr std::string_view kind = "step.consumer-called";
  enum class Call : std::uint8_t { open, assign, seek_by_policy, close };
  const ConsumerConfig& config;
  Call call{};
};

struct PollFailed : sim::CheckedStep {
  static constexpr std::string_view kind = "step.poll-failed";
  const std::string& client;
  ErrorCode error{};
};

}  // namespace logquake::kafka::client
