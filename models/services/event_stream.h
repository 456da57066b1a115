// Server-sent events: the connections that one instance holds, by audience. Source: S-PAT-40,
// S-PAT-41.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/describe.h"
#include "sim/network/connection.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::services {

/// Asked with "audience", and with "last" where the device has had an event.
inline constexpr std::string_view events_path = "/events";
inline constexpr Duration keep_alive_every = 15s;  // chosen: as the standard advises

/// Without an id it is a sign of life.
struct ServerEvent {
  std::string id{};
  LOGQUAKE_FIELDS(id);
};

class EventStreams {
 public:
  explicit EventStreams(sim::Node& node) : emitted_(node, "an event to send") {}

  /// Sends what `missed` gives, then what is emitted, until the device is gone. Blocks.
  void serve(const std::string& audience, sim::Connection& connection,
             const std::function<Result<std::vector<std::string>>()>& missed);
  /// To those that are connected here and now; how many.
  std::int64_t emit(const std::string& audience, const std::string& id);

 private:
  struct Stream {
    std::string audience;
    std::deque<std::string> unsent{};
  };

  sim::Signal emitted_;
  std::map<std::int64_t, Stream> streams_;
  std::int64_t opened_ = 0;
};

}  // namespace logquake::services
