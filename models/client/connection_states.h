// The states of one client's connections, after Kafka's ClusterConnectionStates. This class is
// pure: BrokerConnection does the connecting, and reports each step here. Source: K-NET-1 to 4.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "models/client/config.h"
#include "sim/base/time.h"
#include "sim/random.h"

namespace logquake::kafka {

class ConnectionStates {
 public:
  enum class State : std::uint8_t { disconnected, connecting, checking_versions, ready };
  using Index = std::size_t;

  ConnectionStates(const ClientConfig& config, sim::Random random);

  /// Adds a disconnected connection that may connect at once.
  Index add();
  State state(Index index) const { return entries_[index].state; }
  /// Returns the end of the connection's back-off.
  Instant next_attempt(Index index) const { return entries_[index].next_attempt; }
  bool is_idle(Index index) const {
    return state(index) == State::ready && entries_[index].requests == 0;
  }
  bool can_connect(Index index, Instant now) const;

  /// Returns how long this attempt may take. That time doubles with each attempt that fails.
  Duration on_connecting(Index index, Instant now);
  void on_connected(Index index);
  /// The broker has answered ApiVersions.
  void on_ready(Index index);
  /// Starts the back-off, which doubles until the connection is ready again.
  void on_disconnected(Index index, Instant now);

  void on_request_sent(Index index);
  /// The request has a response, or has failed.
  void on_request_ended(Index index);

  /// Prefers the ready connection with the fewest requests, then one that is connecting, then the
  /// one that was tried longest ago. Of equal ones it takes the first. Returns nothing if all are
  /// backing off.
  std::optional<Index> least_loaded(std::span<const Index> candidates, Instant now) const;

 private:
  struct Entry {
    State state = State::disconnected;
    int requests = 0;
    int failures = 0;         // since it was last ready
    int failed_connects = 0;  // since it was last connected
    Instant last_attempt = Instant::min();
    Instant next_attempt = Instant::min();
  };
  struct Growing {
    Duration first;
    Duration longest;
  };

  Duration after_failures(const Growing& time, int failures);

  Growing backoff_;
  Growing setup_timeout_;
  sim::Random random_;
  std::vector<Entry> entries_;
};

}  // namespace logquake::kafka
