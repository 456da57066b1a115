#include "models/broker/coordinator/internal_topic.h"

#include <gtest/gtest.h>

#include "sim/simulation.h"

namespace logquake::kafka::internal_topic_test {
namespace {

const TopicPartition p0{"__memory", 0};

/// A topic whose partitions take a second to load; the state is the number of the load.
struct World {
  explicit World(sim::Node& on)
      : node(on),
        topic(on, "__memory",
              {.append = [this](const TopicPartition&, const RecordData&,
                                Duration) -> Outcome<Offset> { return Offset{appends++}; },
               .load = [this](const TopicPartition&,
                              const IsWanted& is_wanted) -> std::optional<int> {
                 const int number = ++loads;
                 node.sleep_for(1s);
                 return is_wanted() ? std::optional(number) : std::nullopt;
               },
               .on_loaded = [](const TopicPartition&, LeaderEpoch, int&) {},
               .on_unload = [this](const TopicPartition&, LeaderEpoch, int&) { ++unloads; }}) {
    node.spawn("loader", [this] { topic.load_for_ever(); });
  }
  void lead(int epoch) { topic.on_leadership(p0, LeaderEpoch{epoch}, true); }
  void give_up(int epoch) { topic.on_leadership(p0, LeaderEpoch{epoch}, false); }
  std::optional<int> state() const {
    const int* found = topic.find(0);
    return found == nullptr ? std::nullopt : std::optional(*found);
  }

  sim::Node& node;
  int loads = 0;
  int unloads = 0;
  std::int64_t appends = 0;
  InternalTopic<int> topic;
};

/// The loader never ends: a test ends with its machine.
void tell(const std::function<void(World&)>& story) {
  sim::Simulation simulation;
  bool done = false;
  simulation.add_node("broker-1", [&](sim::Node& node) {
    World world(node);
    story(world);
    done = true;
    node.sleep_for(24h);
  });
  const auto stop = simulation.run_until([&] { return done; }, 1h);
  EXPECT_EQ(stop.reason, sim::Stop::Reason::condition) << stop.message;
}

TEST(InternalTopic, AnswersOnceItIsLoadedAndKeepsItsMemoryWhenReelected) {
  tell([](World& world) {
    EXPECT_EQ(world.topic.check(0), ErrorCode::not_coordinator);
    world.lead(1);
    EXPECT_EQ(world.topic.check(0), ErrorCode::coordinator_load_in_progress);
    world.node.sleep_for(2s);
    EXPECT_EQ(world.topic.check(0), ErrorCode::none);

    world.lead(3);
    world.give_up(2);  // late news

    EXPECT_EQ(world.state(), 1);
    EXPECT_EQ(world.unloads, 0);
  });
}

TEST(InternalTopic, DropsALoadThatANewerTermOvertakes) {
  tell([](World& world) {
    world.lead(1);
    world.node.sleep_for(500ms);
    world.give_up(2);
    world.lead(3);
    world.node.sleep_for(700ms);
    EXPECT_EQ(world.state(), std::nullopt) << "the first load is over and counts for nothing";
    world.node.sleep_for(2s);

    EXPECT_EQ(world.state(), 2);
  });
}

TEST(InternalTopic, WritesNothingForATermThatIsOver) {
  tell([](World& world) {
    world.lead(1);
    world.node.sleep_for(2s);
    const auto term = world.topic.term_of(0);
    EXPECT_TRUE(world.topic.append(term, {Record{}}, 1s).ok());

    world.give_up(2);
    world.lead(3);
    world.node.sleep_for(2s);

    EXPECT_EQ(world.topic.find(term), nullptr);
    EXPECT_TRUE(world.topic.append(term, {Record{}}, 1s).is(ErrorCode::not_coordinator));
    EXPECT_EQ(world.appends, 1);
  });
}

}  // namespace
}  // namespace logquake::kafka::internal_topic_test
