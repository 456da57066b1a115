#include "models/client/connection_states.h"

#include <gtest/gtest.h>

#include <array>

namespace logquake::kafka::connection_states_test {
namespace {

using State = ConnectionStates::State;

class Connections : public ::testing::Test {
 protected:
  void make_ready(ConnectionStates::Index index) {
    states.on_connecting(index, now);
    states.on_connected(index);
    states.on_ready(index);
  }

  /// Returns the back-off after an attempt that fails at once.
  Duration fail(ConnectionStates::Index index) {
    now = std::max(now, states.next_attempt(index));
    setup_timeout = states.on_connecting(index, now);
    states.on_disconnected(index, now);
    return states.next_attempt(index) - now;
  }

  ConnectionStates states{ClientConfig{}, sim::Random(1)};
  std::array<ConnectionStates::Index, 3> all{states.add(), states.add(), states.add()};
  Instant now{1s};
  Duration setup_timeout{};
};

void expect_about(Duration found, Duration expected) {
  EXPECT_GE(found, expected * 4 / 5);
  EXPECT_LE(found, expected * 6 / 5);
}

TEST_F(Connections, BackOffLongerAfterEachFailure) {  // K-NET-2
  for (const Duration expected : {50ms, 100ms, 200ms, 400ms, 800ms, 1000ms, 1000ms}) {
    expect_about(fail(0), expected);
    EXPECT_FALSE(states.can_connect(0, now));
  }
  EXPECT_TRUE(states.can_connect(1, now));
}

TEST_F(Connections, GiveEachAttemptMoreTime) {
  for (const Duration expected : {10s, 20s, 30s, 30s}) {
    fail(0);
    expect_about(setup_timeout, expected);
  }
}

TEST_F(Connections, ForgetFailuresOnlyWhenApiVersionsIsAnswered) {  // K-NET-1
  fail(0);
  now += 1s;
  states.on_connecting(0, now);
  states.on_connected(0);
  EXPECT_EQ(states.state(0), State::checking_versions);
  states.on_disconnected(0, now);
  expect_about(states.next_attempt(0) - now, 100ms);

  now += 1s;
  make_ready(0);
  states.on_disconnected(0, now);
  expect_about(states.next_attempt(0) - now, 50ms);
}

TEST_F(Connections, PreferTheReadyOneWithTheFewestRequests) {  // K-NET-4
  states.on_connecting(2, now);
  EXPECT_EQ(states.least_loaded(all, now), 2U);

  make_ready(0);
  states.on_request_sent(0);
  EXPECT_EQ(states.least_loaded(all, now), 0U);

  make_ready(1);
  EXPECT_EQ(states.least_loaded(all, now), 1U);

  states.on_request_ended(0);
  states.on_request_sent(1);
  EXPECT_EQ(states.least_loaded(all, now), 0U);
}

TEST_F(Connections, TryTheOneThatFailedLongestAgo) {
  for (const auto each : {1U, 0U, 2U}) {
    fail(each);
    now += 1ms;
  }

  EXPECT_EQ(states.least_loaded(all, now), std::nullopt);
  EXPECT_EQ(states.least_loaded(all, now + 1s), 1U);
}

}  // namespace
}  // namespace logquake::kafka::connection_states_test
