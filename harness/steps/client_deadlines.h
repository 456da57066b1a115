// How much simulated time a served platform may skip before a real client misses a deadline.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "harness/endpoint/door.h"

namespace logquake::scenario {

/// Half of each timeout may be skipped. The client needs the other half in real time, because it
/// sends its heartbeats by the real clock.
class ClientDeadlines {
 public:
  struct Clock {
    Duration now{};      // simulated
    Duration skipped{};  // the part of `now` that the clients have not seen
  };

  void note(const ClientDeadline& deadline, Clock clock);
  /// Also forgets the clients that have missed their deadlines in real time.
  Duration room(Clock clock);

 private:
  std::map<std::string, Duration> timeouts_;                    // by kind
  std::map<std::pair<std::string, std::string>, Clock> began_;  // by kind and name
};

}  // namespace logquake::scenario
