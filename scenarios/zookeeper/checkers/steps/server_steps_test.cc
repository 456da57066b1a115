#include "scenarios/zookeeper/checkers/steps/server_steps.h"

#include <gtest/gtest.h>

#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "scenarios/zookeeper/checkers/ensemble_testing.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::zookeeper_steps::server_steps_test {
namespace {

using namespace zookeeper;
using testing::z;

constexpr ServerId a{1};
constexpr ServerId b{2};
constexpr ServerId c{3};

/// The steps of server a, one of three.
class Story {
 public:
  explicit Story(CheckerFactory (*factory)(const ZookeeperPlan&)) {
    ZookeeperPlan plan{.ensemble = testing::three_servers()};
    plan.settings.servers = {{a, "a"}, {b, "b"}, {c, "c"}};
    checker_ = factory(plan).make();
    on(sim::NodeStarted{"a", 1}).on(ElectionStarted{1, Zxid(), 0});
  }

  template <class Fact>
  Story& on(const Fact& fact) {
    checker_->on_fact({.at = now,
                       .node = sim::NodeId(0),
                       .node_name = "a",
                       .type = &sim::fact_type<Fact>,
                       .fact = &fact},
                      findings_);
    return *this;
  }
  Story& receives(const QuorumPacket& packet) { return on(steps::PacketReceived{{}, b, packet}); }
  Story& sends(const QuorumPacket& packet) { return on(steps::PacketSent{{}, b, packet}); }

  std::string broken(const Ending& ending = {}) {
    on(SessionClosed{});
    checker_->at_end(ending, findings_);
    return findings_.violations().empty() ? "" : findings_.violations().front().clause;
  }

  Instant now;

 private:
  std::unique_ptr<Checker> checker_;
  Findings findings_{"steps"};
};

TEST(ZookeeperSteps, AServerJoinsOnlyALeaderThatReportsLeading) {  // Z-EL-8
  const auto joins_c_that_is = [](PeerState state) {
    const Notification own{PeerState::looking, {a, Zxid(), 1, 0}, a};
    const Notification of_b{PeerState::following, {c, z(1, 5), 7, 1}, b};
    const Notification of_c{state, of_b.vote, c};
    return Story(election_steps)
        .on(steps::Voted{{}, nullptr, {.sends = {{b, own}, {c, own}}}, Instant(200ms)})
        .on(steps::Voted{{}, &of_b, {}, Instant(200ms)})
        .on(steps::Voted{
            {}, &of_c, {.decision = Decision{PeerState::following, c}}, Instant::max()})
        .broken();
  };

  EXPECT_EQ(joins_c_that_is(PeerState::leading), "");
  EXPECT_EQ(joins_c_that_is(PeerState::following), "Z-EL-8");
}

std::string leader_counts(const QuorumPacket& ack_epoch, const Ending& ending = {}) {
  return Story(leader_steps)
      .on(ElectionDecided{"leading", 1, 1})
      .receives({PacketType::follower_info, z(1, 0)})
      .on(EpochProposed{2})
      .on(EpochPromised{2})
      .sends({PacketType::leader_info, z(2, 0)})
      .receives(ack_epoch)
      .on(EpochAdopted{2})
      .broken(ending);
}

TEST(ZookeeperSteps, ALeaderCountsOnlyNewPromisesOfFollowersThatAreNotAhead) {  // Z-DI-6, Z-DI-7
  EXPECT_EQ(leader_counts({PacketType::ack_epoch}), "");
  EXPECT_EQ(leader_counts({PacketType::ack_epoch, z(1, 1)}), "Z-DI-7");
  EXPECT_EQ(leader_counts({.type = PacketType::ack_epoch, .epoch = -1}), "Z-DI-7");
}

TEST(ZookeeperSteps, GiveWayToAnOutageUnlessItIsExcused) {
  const QuorumPacket ahead{PacketType::ack_epoch, z(1, 1)};

  EXPECT_EQ(leader_counts(ahead, {.pending = {"no leader"}}), "");
  EXPECT_EQ(leader_counts(ahead, {.pending = {"no leader"}, .excused = {"no leader"}}), "Z-DI-7");
}

TEST(ZookeeperSteps, ALearnerAdoptsAnEpochOnlyWithItsHistoryOnDisk) {  // Z-SY-6
  const auto adopts_after_syncing = [](Zxid zxid) {
    return Story(learner_steps)
        .on(ElectionDecided{"following", 2, 1})
        .receives({PacketType::leader_info, z(2, 0)})
        .receives({PacketType::commit, z(1, 2)})
        .receives({PacketType::new_leader, z(2, 0)})
        .on(LogSynced{zxid})
        .on(EpochAdopted{2})
        .broken();
  };

  EXPECT_EQ(adopts_after_syncing(z(1, 2)), "");
  EXPECT_EQ(adopts_after_syncing(z(1, 1)), "Z-SY-6");
}

TEST(ZookeeperSteps, AWriteStoresTheWholeZnode) {  // Z-DM-21
  const auto stores = [](const Acl& acl) {
    ZnodeTree tree;
    const Work work{.message = Request{.operation = create_op("/x", "1")}, .op = OpCode::create2};
    const Transaction transaction{
        .zxid = z(1, 1),
        .changes = {{.op = OpCode::create, .path = "/x", .data = "1", .acl = acl, .counter = 1}}};
    Story story(request_steps);
    story.on(ServingStarted{"leader", 1})
        .on(steps::ServiceOpened{{}, tree})
        .on(steps::Prepared{{}, work, a, 0, transaction});
    tree.apply(transaction);
    return story.on(steps::Applied{{}, transaction}).broken();
  };

  EXPECT_EQ(stores(open_acl()), "");
  EXPECT_EQ(stores({{permission::read}}), "Z-DM-21");
}

TEST(ZookeeperSteps, ASessionExpiresOnlyAfterTheTimeoutOfItsLastTouch) {  // Z-SE-7
  const auto expires_at = [](Duration time) {
    const ZnodeTree tree;
    const Work work{.session = SessionId(7), .op = OpCode::create_session, .timeout = 6s};
    Story story(request_steps);
    story.on(ServingStarted{"leader", 1})
        .on(steps::ServiceOpened{{}, tree})
        .on(steps::Prepared{{}, work, b, 0, {}});
    story.now = Instant(4s);
    story.receives({.type = PacketType::ping, .touches = {{work.session, 6s}}});
    story.now = Instant(time);
    return story.on(SessionExpired{work.session}).on(steps::SessionsChecked{}).broken();
  };

  EXPECT_EQ(expires_at(12s), "");
  EXPECT_EQ(expires_at(9s), "Z-SE-7");
}

}  // namespace
}  // namespace logquake::scenario::zookeeper_steps::server_steps_test
