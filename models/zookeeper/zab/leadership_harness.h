// For tests of a leader's rules: a leader of three, and what its followers say to it.
#pragma once

#include <gtest/gtest.h>

#include <optional>
#include <set>
#include <string>

#include "models/zookeeper/zab/leadership.h"
#include "models/zookeeper/zab/zab_testing.h"

namespace logquake::zookeeper::testing {

constexpr auto z = make_zxid;
constexpr ServerId me{1}, two{2}, three{3}, watcher{9};

inline QuorumPacket info(PacketType type, ServerId sid, std::int64_t accepted) {
  return {.type = type, .zxid = z(accepted, 0), .sid = sid};
}
inline QuorumPacket follower_info(ServerId sid, std::int64_t accepted = 1) {
  return info(PacketType::follower_info, sid, accepted);
}
inline QuorumPacket observer_info(ServerId sid, std::int64_t accepted = 1) {
  return info(PacketType::observer_info, sid, accepted);
}
inline QuorumPacket ack_epoch(std::int64_t epoch, Zxid last) {
  return {.type = PacketType::ack_epoch, .zxid = last, .epoch = epoch};
}
inline QuorumPacket ack(Zxid zxid) { return packet(PacketType::ack, zxid); }

/// Leader 1 of voters 1 to 3, with history up to (1, 2); a tick is 2 s, the limits 10 and 5 ticks.
struct LeadershipTest : ::testing::Test {
  Instant now{};
  LeadershipSettings settings;
  std::optional<Leadership> leader;

  void start(std::set<ServerId> voters = {me, two, three}) {
    LeaderHistory history{.accepted_epoch = 1, .current_epoch = 1, .last_zxid = z(1, 2)};
    history.window.add(transaction(z(1, 1)));
    history.window.add(transaction(z(1, 2)));
    leader.emplace(me, QuorumVerifier::majority_of(voters), settings, history, now);
  }
  std::string connected(const QuorumPacket& first) {
    return lines_of(leader->connected(first, now));
  }
  std::string receive(ServerId from, const QuorumPacket& what) {
    return lines_of(leader->receive(from, what, now));
  }
  std::string propose() {
    const auto next = transaction(leader->next_zxid());
    return lines_of(leader->propose(next, now));
  }
  std::string logged(Zxid zxid) { return lines_of(leader->logged(zxid, now)); }
  std::string expire_at(Duration since_start) {
    now = Instant{} + since_start;
    return lines_of(leader->expire(now));
  }

  /// A follower with the same history, up to its ack of NEWLEADER.
  void follow(ServerId sid, Zxid last = z(1, 2)) {
    connected(follower_info(sid));
    receive(sid, ack_epoch(1, last));
    receive(sid, ack(z(2, 0)));
  }
  void establish() {
    start();
    follow(two);
    ASSERT_EQ(leader->phase(), Leadership::Phase::broadcast);
  }
  std::string observe(ServerId sid) {
    connected(observer_info(sid));
    receive(sid, ack_epoch(1, z(1, 2)));
    return receive(sid, ack(z(2, 0)));
  }
};

}  // namespace logquake::zookeeper::testing
