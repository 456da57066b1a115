// A push service in the manner of FCM: it keeps what a device that is offline has not got. Source:
// S-PAT-42.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include "sim/node.h"

namespace logquake::services {

inline constexpr std::string_view push_node = "push-1";

struct PushOptions {
  Duration time_to_live = std::chrono::weeks(4);  // zero: now or never
  std::string collapse_key{};
};

/// "/send" takes audience, id, ttl in milliseconds, and collapse; "/events" is a device's connection,
/// on which it answers each event.
sim::Program push_service();

}  // namespace logquake::services
