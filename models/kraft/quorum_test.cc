#include "models/kraft/quorum.h"

#include <gtest/gtest.h>

#include <optional>
#include <vector>

namespace logquake::kafka::kraft {
namespace {

/// Three voters on a network without latency.
class ThreeVoters {
 public:
  explicit ThreeVoters(bool has_pre_vote = true) {
    const std::vector ids{BrokerId(1), BrokerId(2), BrokerId(3)};
    for (const auto id : ids)
      voters_.emplace_back(QuorumRules{.self = id, .voters = ids, .has_pre_vote = has_pre_vote},
                           Election{}, RaftLog{},
                           sim::Random(static_cast<std::uint64_t>(id.value())), now_);
    run(10s);
  }

  void run(Duration length, const Quorum* isolated = nullptr) {
    for (const auto end = now_ + length; now_ < end; now_ += 10ms) {
      for (auto& from : voters_) {
        if (from.deadline() <= now_) from.on_time(now_);
        from.on_flushed();
        for (auto& to : voters_) {
          if (&to == &from || !from.wants_to_send(to.rules().self)) continue;
          const auto request = from.next_request();
          std::optional<RaftResponse> response;
          if (&from != isolated && &to != isolated) response = to.on_request(request, now_);
          from.on_response(to.rules().self, request, response, now_);
        }
      }
    }
  }

  Quorum& first(Role role) {
    return voters_.at(static_cast<std::size_t>(std::ranges::find(voters_, role, &Quorum::role) -
                                               voters_.begin()));
  }

 private:
  Instant now_{};
  std::vector<Quorum> voters_;
};

TEST(KraftQuorum, PreVoteKeepsAReturningFollowerFromDeposingTheLeader) {  // K-INV-101
  for (const bool has_pre_vote : {true, false}) {
    ThreeVoters quorum(has_pre_vote);
    const auto epoch = quorum.first(Role::leader).election().epoch;
    quorum.run(10s, &quorum.first(Role::follower));
    quorum.run(10s);
    EXPECT_EQ(quorum.first(Role::leader).election().epoch == epoch, has_pre_vote);
  }
}

TEST(KraftQuorum, AnIsolatedLeaderResignsAndTruncatesItsUncommittedEntry) {  // K-INV-83
  ThreeVoters quorum;
  auto& old = quorum.first(Role::leader);
  const auto offset = old.append(to_bytes("uncommitted"));
  quorum.run(2900ms, &old);
  EXPECT_EQ(old.role(), Role::leader);
  quorum.run(200ms, &old);
  EXPECT_NE(old.role(), Role::leader);
  quorum.run(10s, &old);
  EXPECT_EQ(old.high_watermark(), offset);
  quorum.run(10s);
  EXPECT_TRUE(old.log().at(offset).data.empty());
  EXPECT_TRUE(old.log().entries == quorum.first(Role::leader).log().entries);
}

TEST(KraftQuorum, AFollowerBehindTheLogStartFetchesTheSnapshot) {
  ThreeVoters quorum;
  auto& leader = quorum.first(Role::leader);
  const auto& behind = quorum.first(Role::follower);
  const auto end = leader.append(to_bytes("entry")) + 1;
  quorum.run(1s, &behind);
  ASSERT_EQ(leader.high_watermark(), end);
  leader.compact(end, to_bytes("state"));
  quorum.run(5s);
  EXPECT_EQ(behind.log().snapshot.data, to_bytes("state"));
  EXPECT_EQ(behind.high_watermark(), end);
}

}  // namespace
}  // namespace logquake::kafka::kraft
