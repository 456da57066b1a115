#include "harness/steps/client_deadlines.h"

#include <algorithm>

namespace logquake::scenario {

void ClientDeadlines::note(const ClientDeadline& deadline, Clock clock) {
  if (deadline.timeout > Duration::zero()) {
    auto& shortest = timeouts_.try_emplace(deadline.kind, deadline.timeout).first->second;
    shortest = std::min(shortest, deadline.timeout);
  }
  const std::pair key(deadline.kind, deadline.name);
  if (deadline.change != ClientDeadline::Change::begin) began_.erase(key);
  if (deadline.change != ClientDeadline::Change::end && timeouts_.contains(deadline.kind))
    began_.try_emplace(key, clock);
}

Duration ClientDeadlines::room(Clock clock) {
  auto least = Duration::max();
  std::erase_if(began_, [&](const auto& entry) {
    const auto& [key, began] = entry;
    const auto timeout = timeouts_.at(key.first);
    const auto passed = clock.now - began.now;
    const auto skipped = clock.skipped - began.skipped;
    if (passed - skipped > timeout) return true;
    // A client that is late by itself gets no further skip.
    least = std::min(least, timeout / 2 - passed);
    return false;
  });
  return std::max(least, Duration::zero());
}

}  // namespace logquake::scenario
