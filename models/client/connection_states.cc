#include "models/client/connection_states.h"

#include <algorithm>
#include <tuple>

#include "sim/base/check.h"

namespace logquake::kafka {

ConnectionStates::ConnectionStates(const ClientConfig& config, sim::Random random)
    : backoff_{config.reconnect_backoff, config.reconnect_backoff_max},
      setup_timeout_{config.connection_setup_timeout, config.connection_setup_timeout_max},
      random_(random) {}

ConnectionStates::Index ConnectionStates::add() {
  entries_.emplace_back();
  return entries_.size() - 1;
}

bool ConnectionStates::can_connect(Index index, Instant now) const {
  return state(index) == State::disconnected && now >= next_attempt(index);
}

Duration ConnectionStates::on_connecting(Index index, Instant now) {
  LOGQUAKE_CHECK(can_connect(index, now), "a client connects once, and after its back-off");
  auto& entry = entries_[index];
  entry.state = State::connecting;
  entry.last_attempt = now;
  // Kafka counts whole milliseconds, and gives up only after more than the limit.
  return after_failures(setup_timeout_, entry.failed_connects) + 1ms;
}

void ConnectionStates::on_connected(Index index) {
  LOGQUAKE_CHECK(state(index) == State::connecting, "only an attempt ends in a connection");
  entries_[index].state = State::checking_versions;
  entries_[index].failed_connects = 0;
}

void ConnectionStates::on_ready(Index index) {
  LOGQUAKE_CHECK(state(index) == State::checking_versions, "ApiVersions follows the handshake");
  entries_[index].state = State::ready;
  entries_[index].failures = 0;
}

void ConnectionStates::on_disconnected(Index index, Instant now) {
  auto& entry = entries_[index];
  LOGQUAKE_CHECK(entry.state != State::disconnected, "a connection ends once");
  if (entry.state == State::connecting) ++entry.failed_connects;
  entry.state = State::disconnected;
  entry.last_attempt = now;
  entry.next_attempt = now + after_failures(backoff_, entry.failures++);
}

void ConnectionStates::on_request_sent(Index index) {
  LOGQUAKE_CHECK(state(index) == State::ready, "requests go out only on a ready connection");
  ++entries_[index].requests;
}

void ConnectionStates::on_request_ended(Index index) {
  LOGQUAKE_CHECK(entries_[index].requests > 0, "only a request that was sent ends");
  --entries_[index].requests;
}

std::optional<ConnectionStates::Index> ConnectionStates::least_loaded(
    std::span<const Index> candidates, Instant now) const {
  const auto rank = [this](Index index) {
    const auto& entry = entries_[index];
    if (entry.state == State::ready) return std::tuple(0, entry.requests, Instant());
    if (entry.state != State::disconnected) return std::tuple(1, 0, Instant());
    return std::tuple(2, 0, entry.last_attempt);
  };
  std::optional<Index> best;
  for (const auto each : candidates) {
    const bool is_usable = state(each) != State::disconnected || can_connect(each, now);
    if (is_usable && (!best || rank(each) < rank(*best))) best = each;
  }
  return best;
}

// Kafka's ExponentialBackoff adds its 20 % of jitter only if the time can grow.
Duration ConnectionStates::after_failures(const Growing& time, int failures) {
  if (time.longest <= time.first || time.first == Duration::zero())
    return std::min(time.first, time.longest);
  auto length = time.first;
  for (int done = 0; done < failures && length < time.longest; ++done) length *= 2;
  length = std::min(length, time.longest);
  return std::min(length + random_.between(-(length / 5), length / 5), time.longest);
}

}  // namespace logquake::kafka
