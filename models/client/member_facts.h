// Trace events about a consumer's membership in its group.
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

/// The member gives up its partitions, because poll() was not called in time (K-CON-2).
struct PollIntervalExceeded {
  static constexpr std::string_view kind = "client.poll-interval-exceeded";
  static constexpr sim::Level level = sim::Level::info;
  std::string group{};
  std::string member{};
  LOGQUAKE_FIELDS(group, member);
  std::string sentence() const {
    return format("a member of group {} exceeds max.poll.interval.ms, and loses its partitions",
                  group);
  }
};

/// A share consumer never sends it again. After a lost connection the broker may have stored it.
struct AcknowledgementFailed {
  static constexpr std::string_view kind = "client.acknowledgement-failed";
  static constexpr sim::Level level = sim::Level::info;
  std::string group{};
  TopicPartition partition{};
  std::int64_t offset = 0;
  std::int64_t last_offset = 0;
  ErrorCode error{};
  LOGQUAKE_FIELDS(group, partition, offset, last_offset, error);
  std::string sentence() const {
    return format("cannot acknowledge offsets {} to {} of {} for share group {}: {}", offset,
                  last_offset, partition, group, name_of(error));
  }
};

using MemberFacts =
    sim::FactList<AcknowledgementFailed, HeartbeatFailed, LeavingGroup, PollIntervalExceeded>;

}  // namespace logquake::kafka::client
