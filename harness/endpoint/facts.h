// What the machine tells on which the connections of real clients end.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/fields.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

inline constexpr std::string_view outside_node = "outside";

struct VisitorCame {
  static constexpr std::string_view kind = "outside.connected";
  static constexpr sim::Level level = sim::Level::debug;
  std::int64_t connection = 0;  // its number in the journal
  std::string door;
  LOGQUAKE_FIELDS(connection, door);
  std::string sentence() const { return format("client {} connects to {}", connection, door); }
};

/// For bytes that the door's protocol does not have.
struct VisitorTurnedAway {
  static constexpr std::string_view kind = "outside.turned-away";
  static constexpr sim::Level level = sim::Level::info;
  std::int64_t connection = 0;
  std::string door;
  std::string why;
  LOGQUAKE_FIELDS(connection, door, why);
  std::string sentence() const {
    return format("{} disconnects client {}: {}", door, connection, why);
  }
};

}  // namespace logquake::scenario
