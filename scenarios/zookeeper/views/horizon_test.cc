#include "scenarios/zookeeper/views/horizon.h"

#include <gtest/gtest.h>

#include <memory>

#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/checkers/client_story_testing.h"
#include "scenarios/zookeeper/views/lost_history.h"

namespace logquake::scenario {
namespace {

using testing::Clauses;
using testing::ClientStory;
using testing::EnsembleWitness;
using testing::z;

/// After so many transactions the horizon stands at the first stride's end.
constexpr auto two_strides = 2 * Horizon::stride;

class HorizonSpy : public Checker {
 public:
  explicit HorizonSpy(Horizon& horizon) : horizon_(horizon) {}
  void on_fact(const sim::TraceEvent& event, Findings&) override { horizon_.on_fact(event); }
  void at_end(const Ending&, Findings&) override {}

 private:
  Horizon& horizon_;
};

/// The horizon after a story.
template <class Tell>
Horizon horizon_after(Tell tell) {
  Horizon horizon;
  EnsembleWitness witness({"spy", [&] { return std::make_unique<HorizonSpy>(horizon); }});
  tell(witness);
  (void)witness.broken();
  return horizon;
}

/// One server alone has synced each transaction from..to.
template <class Story>
Story& synced(Story& story, std::int64_t from, std::int64_t to) {
  for (auto counter = from; counter <= to; ++counter)
    story.on("a", zookeeper::LogSynced{z(1, counter)});
  return story;
}

/// a has proposed the transactions up to there, and each of the servers has delivered them.
EnsembleWitness& delivered_by_all(EnsembleWitness& witness, std::int64_t to) {
  for (std::int64_t counter = 1; counter <= to; ++counter)
    witness.propose("a", 1, counter, counter).deliver("a", 1, counter).deliver("b", 1, counter);
  return witness;
}

TEST(Horizon, FollowsAWholeStrideBehind) {
  const auto after = [](std::int64_t transactions) {
    return horizon_after([&](EnsembleWitness& witness) { synced(witness, 1, transactions); });
  };

  EXPECT_EQ(after(two_strides - 1).zxid(), zookeeper::Zxid());
  EXPECT_EQ(after(two_strides).zxid(), z(1, Horizon::stride));
  EXPECT_TRUE(after(two_strides).has_moved());
  EXPECT_FALSE(after(two_strides + 1).has_moved());
}

TEST(Horizon, WaitsForAServerThatIsAway) {
  const auto horizon = horizon_after([](EnsembleWitness& witness) {
    witness.deliver("c", 1, 1);
    delivered_by_all(witness, 2 * two_strides);
  });

  EXPECT_EQ(horizon.zxid(), z(1, 1));
}

TEST(Horizon, EndsTheSessionsThatWereClosedBelowIt) {
  const auto closed = [](zookeeper::SessionId session, std::int64_t counter) {
    zookeeper::ReplyReceived reply;
    reply.session = session;
    reply.op = zookeeper::OpCode::close_session;
    reply.zxid = z(1, counter);
    return reply;
  };

  const auto horizon = horizon_after([&](EnsembleWitness& witness) {
    witness.on("client", closed(testing::first_session, 5));
    witness.on("client", closed(testing::second_session, Horizon::stride + 5));
    synced(witness, 1, two_strides);
  });

  EXPECT_EQ(horizon.ended(), std::vector{testing::first_session});
}

TEST(Horizon, DoesNotHideALeaderThatBeginsFarBelowIt) {  // Z-INV-5c
  EnsembleWitness witness(zookeeper_delivery());
  delivered_by_all(witness, two_strides);

  EXPECT_EQ(EnsembleWitness(witness).establish("b", 2, z(1, two_strides)).broken(), Clauses{});
  EXPECT_EQ(witness.establish("b", 2, z(1, 7)).broken(), Clauses{"Z-INV-5c"});
}

TEST(Horizon, LetsANewServerDeliverWhatIsForgotten) {  // Z-INV-2
  EnsembleWitness witness(zookeeper_delivery());
  delivered_by_all(witness, two_strides);

  EXPECT_EQ(EnsembleWitness(witness).deliver("c", 1, 1).deliver("c", 1, 2).broken(), Clauses{});
  EXPECT_EQ(witness.deliver("a", 1, two_strides + 1).broken(), Clauses{"Z-INV-2"});
}

TEST(Horizon, KeepsWhatIsStillThereForAnIdleSessionsRead) {  // Z-INV-18
  ClientStory story(zookeeper_consistent_reads());
  story.created("/p", 1, "one").changed("/p", 2, 1, "two").created("/q", 3).deleted("/q", 4);
  synced(story, 1, two_strides);
  const auto read = [&](const std::string& path) {
    return ClientStory(story).asks(zookeeper::OpCode::get_data, path);
  };

  EXPECT_EQ(read("/p").shown(two_strides, "two", 1, 1, 2).broken(), Clauses{});
  EXPECT_EQ(read("/p").shown(two_strides, "one", 0, 1, 1).broken(), Clauses{"Z-INV-18"});
  EXPECT_EQ(read("/q").told(two_strides, zookeeper::ErrorCode::no_node).broken(), Clauses{});
  EXPECT_EQ(read("/q").shown(two_strides, "", 0, 3, 3).broken(), Clauses{"Z-INV-18"});
  EXPECT_EQ(read("/q").shown(3, "", 0, 3, 3).broken(), Clauses{}) << "an answer of long ago";
}

TEST(Horizon, LetsALateEventTellOfAForgottenNode) {  // Z-INV-19
  ClientStory story(zookeeper_watch_events());
  story.created("/p", 1).asks(zookeeper::OpCode::get_data, "/p", "", -1, true).told(1);
  const zookeeper::EventReceived gone{testing::first_session, zookeeper::EventType::node_deleted,
                                      "/p"};
  auto untouched = story;

  EXPECT_EQ(synced(story.deleted("/p", 2), 1, two_strides).on("client", gone).broken(), Clauses{});
  EXPECT_EQ(synced(untouched, 1, two_strides).on("client", gone).broken(), Clauses{"Z-INV-19"});
}

TEST(Horizon, EndsWhatIsJudgedWhereOneServerBeginsAgainBelowIt) {  // Z-ST-7
  EnsembleWitness witness(until_history_is_lost(zookeeper_zxid_order()));
  synced(witness, 1, two_strides);
  const auto goes_back_after = [&](std::int64_t counter) {
    return EnsembleWitness(witness)
        .on("a", zookeeper::ServerStarted{"standalone", z(1, counter)})
        .log("a", 2, 5, 5)
        .log("a", 2, 4, 4)
        .broken();
  };

  EXPECT_EQ(goes_back_after(two_strides), Clauses{"Z-INV-8"});
  EXPECT_EQ(goes_back_after(3), Clauses{});
}

}  // namespace
}  // namespace logquake::scenario
