// Trace events of consumers with group.protocol=consumer.
#pragma once

#include <string>
#include <string_view>

#include "models/client/facts.h"
#include "sim/base/format.h"

namespace logquake::kafka::client {

/// After NETWORK_EXCEPTION or REQUEST_TIMED_OUT the request may still arrive at any time.
struct HeartbeatFailed {
  static constexpr std::string_view kind = "client.heartbeat-failed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string client{};
  std::string group{};
  std::string member{};
  std::int32_t epoch = 0;
  ErrorCode error{};
  LOGQUAKE_FIELDS(client, group, member, epoch, error);
  std::string sentence() const {
    return format("the heartbeat of {} to group {} fails with {}", client, group, name_of(error));
  }
};

/// A consumer closes or unsubscribes: once before it revokes, and again if leaving did not fail.
struct LeavingGroup {
  static constexpr std::string_view kind = "client.leaving-group";
  static constexpr sim::Level level = sim::Level::debug;
  std::string client{};
  std::string group{};
  std::string member{};
  bool has_left = false;
  LOGQUAKE_FIELDS(client, group, member, has_left);
  std::string sentence() const {
    return format("{} {} group {}", client, has_left ? "has left" : "is leaving", group);
  }
};

using MemberFacts = sim::FactList<HeartbeatFailed, LeavingGroup>;

}  // namespace logquake::kafka::client
