// The trace event of the workload "receive".
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

struct MessageProcessed {
  static constexpr std::string_view kind = "workload.message-processed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string client{};
  std::string queue{};
  std::int64_t serial = 0;
  std::string body{};
  LOGQUAKE_FIELDS(client, queue, serial, body);
  std::string sentence() const { return format("{} has processed {}", client, body); }
};

}  // namespace logquake::scenario
