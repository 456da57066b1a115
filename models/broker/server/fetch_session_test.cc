// Partitions of a session that rest.
#include "models/broker/server/fetch_session.h"

#include <gtest/gtest.h>

#include "models/broker/log/log_testing.h"

namespace logquake::kafka::fetch_session_test {
namespace {

constexpr BrokerId b1{1};
constexpr BrokerId b2{2};

PartitionState led_by_b1(std::vector<BrokerId> isr, std::int32_t partition_epoch) {
  return {.leader = b1,
          .leader_epoch = LeaderEpoch{1},
          .isr = std::move(isr),
          .replicas = {b1, b2},
          .partition_epoch = partition_epoch};
}

/// orders-0 on its leader, and a session of broker 2, which follows.
struct World {
  explicit World(sim::Node& node)
      : bench(node),
        context{.node = node,
                .metadata = metadata,
                .self = b1,
                .rules = {.min_insync_replicas = 1},
                .propose = [](Partition&, const IsrProposal&) {}},
        partition(context, {"orders", 0}, Uuid{}, bench.open()) {}

  FetchTarget target() {
    FetchRequest request;
    request.replica_id = b2;
    FetchTarget target("orders", {.partition = 0, .fetch_offset = partition.log().log_end()},
                       request);
    target.partition = &partition;
    return target;
  }
  /// What a request does with what does not rest.
  void answer(FetchSession& session) {
    session.gather();
    for (auto& target : session.targets) {
      const auto version = partition.version();
      target.note(*partition.bounds(target.ask), version);
      target.answered_version = version;
      partition.note_progress(target.ask, target.bounds);
    }
    session.tell([](const FetchTarget&) {});
    session.rest();
  }
  void append() {
    EXPECT_TRUE(
        partition.append(testing::encoded(testing::batch_of({"a"})), 1, AppendOrigin::client).ok());
  }

  testing::Bench bench;
  MetadataImage metadata;
  PartitionContext context;
  Partition partition;
};

void tell(const std::function<void(World&)>& story) {
  sim::testing::run_program([&](sim::Node& node) {
    World world(node);
    story(world);
  });
}

TEST(FetchSession, LooksAgainOnlyAtWhatHasChanged) {
  tell([](World& world) {
    ASSERT_TRUE(world.partition.lead(led_by_b1({b1, b2}, 1), ControllerEpoch{1}).ok());
    FetchSession session(FetchTargets{world.target()});

    world.answer(session);
    EXPECT_TRUE(session.targets.empty());
    EXPECT_EQ(session.size(), 1U);

    world.append();
    session.gather();
    EXPECT_EQ(session.targets.size(), 1U);
  });
}

TEST(FetchSession, NeverLetsAFollowerRestThatIsOutOfSync) {
  tell([](World& world) {
    ASSERT_TRUE(world.partition.lead(led_by_b1({b1}, 1), ControllerEpoch{1}).ok());
    FetchSession session(FetchTargets{world.target()});

    world.answer(session);

    EXPECT_EQ(session.targets.size(), 1U) << "its next fetch may bring it back into the ISR";
  });
}

TEST(FetchSession, TakesUpWhatARequestNamesAnew) {
  tell([](World& world) {
    ASSERT_TRUE(world.partition.lead(led_by_b1({b1, b2}, 1), ControllerEpoch{1}).ok());
    FetchSession session(FetchTargets{world.target()});
    world.answer(session);
    FetchRequest request;
    request.replica_id = b2;
    request.topics.push_back({"orders", {{.partition = 0, .partition_max_bytes = 7}}});

    session.update(request);
    ASSERT_EQ(session.targets.size(), 1U);
    EXPECT_EQ(session.targets.front().max_bytes, 7);

    world.answer(session);
    request.topics.clear();
    request.forgotten_topics.push_back({"orders", {0}});
    session.update(request);
    EXPECT_EQ(session.size(), 0U);
    world.append();  // rings for nobody
  });
}

}  // namespace
}  // namespace logquake::kafka::fetch_session_test
