#include "scenarios/kafka/views/cluster_view.h"

#include <gtest/gtest.h>

#include "models/broker/zookeeper/zookeeper_schema.h"
#include "models/client/facts.h"
#include "models/zookeeper/facts.h"
#include "scenarios/kafka/views/compacted_offsets.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/simulation.h"

namespace logquake::scenario {
namespace {

using kafka::BrokerId;
using kafka::ControllerEpoch;
using kafka::LeaderEpoch;
using kafka::Offset;

struct Fixture {
  Fixture() {
    simulation.trace().subscribe([this](const sim::TraceEvent& event) { view.on_fact(event); });
    simulation.record(kafka::TopicCreated{.topic = "t", .partitions = 1, .replicas = 3});
  }
  void elect(std::int32_t epoch, std::vector<BrokerId> isr) {
    simulation.record(kafka::LeaderElected{.partition = {"t", 0},
                                           .leader = isr.front(),
                                           .epoch = LeaderEpoch(epoch),
                                           .isr = isr,
                                           .controller_epoch = ControllerEpoch{1}});
  }
  void lead(std::int32_t epoch, std::vector<BrokerId> isr) {
    simulation.record(kafka::BecameLeader{.partition = {"t", 0},
                                          .leader = isr.front(),
                                          .epoch = LeaderEpoch(epoch),
                                          .isr = isr,
                                          .epoch_start = Offset{0},
                                          .high_watermark = Offset{0}});
  }

  sim::Simulation simulation;
  ClusterView view;
};

const BrokerId one{1};
const BrokerId two{2};
const BrokerId three{3};

TEST(ClusterView, TellsWhichReplicasAreNotInSync) {
  Fixture f;

  f.elect(1, {one, two});

  EXPECT_EQ(
      f.view.unsettled_partitions(),
      (std::map<kafka::TopicPartition, Phrase>{{{"t", 0}, "t-0 has 2 of 3 replicas in sync"}}));
}

// The leader stored the expansion and died before stating it; it leads again in the same epoch.
TEST(ClusterView, LearnsWhatWasStoredFromWhoLeadsAgain) {
  Fixture f;
  f.elect(1, {one, two});
  f.lead(1, {one, two});

  f.lead(1, {one, two, three});

  EXPECT_TRUE(f.view.unsettled_partitions().empty());
}

// The controller stored the election and died before stating it.
TEST(ClusterView, LearnsOfAnElectionFromTheLeader) {
  Fixture f;
  f.elect(1, {one, two, three});

  f.lead(2, {two, three});

  EXPECT_EQ(f.view.leader_of({"t", 0}), two);
  EXPECT_EQ(
      f.view.unsettled_partitions(),
      (std::map<kafka::TopicPartition, Phrase>{{{"t", 0}, "t-0 has 2 of 3 replicas in sync"}}));
}

TEST(ClusterView, IsNotMisledByALeaderOfAnOlderEpoch) {
  Fixture f;
  f.elect(2, {two, three, one});

  f.lead(1, {one, two});

  EXPECT_EQ(f.view.leader_of({"t", 0}), two);
  EXPECT_TRUE(f.view.unsettled_partitions().empty());
}

TEST(ClusterView, IsNotMisledByAnElectionThatIsToldLate) {
  Fixture f;
  f.elect(1, {one, two, three});
  f.lead(2, {two, three, one});

  f.elect(2, {two, three});

  EXPECT_TRUE(f.view.unsettled_partitions().empty());
}

TEST(ClusterView, IsNotMisledByAnEarlierElectionThatADeposedControllerTells) {
  Fixture f;
  f.simulation.record(kafka::ControllerElected{two, kafka::ControllerEpoch{2}});
  f.elect(2, {two, three, one});

  f.elect(1, {one});

  EXPECT_EQ(f.view.leader_of({"t", 0}), two);
}

TEST(ClusterView, AwaitsNothingThatTheLeaderHasLost) {
  Fixture f;
  f.elect(1, {one, two, three});
  f.simulation.record(kafka::HighWatermarkAdvanced{.partition = {"t", 0}, .offset = Offset{46}});

  f.lead(2, {two});

  EXPECT_EQ(f.view.partitions().at({"t", 0}).high_watermark, Offset{0});
}

// K-INV-81: what a group has yet to read.
TEST(ClusterView, KnowsFromWhereOnAGroupWantsToRead) {
  Fixture f;
  f.elect(1, {one, two, three});
  const kafka::TopicPartition t0{"t", 0};
  const auto next = [&] { return f.view.delivered("g", {"t", 0}); };

  f.simulation.record(kafka::client::RecordDelivered{
      .client = "c", .group = "g", .partition = t0, .offset = Offset{4}});
  EXPECT_EQ(next(), Offset{5});
  f.simulation.record(kafka::client::PositionSet{
      .client = "c", .group = "g", .partition = t0, .offset = Offset{9}, .why = "earliest"});
  EXPECT_EQ(next(), Offset{5}) << "nothing is left out by going on where the log begins";
  f.simulation.record(kafka::client::PositionSet{
      .client = "c", .group = "g", .partition = t0, .offset = Offset{9}, .why = "latest"});
  EXPECT_EQ(next(), Offset{9});
  f.simulation.record(
      kafka::LogStartMoved{.partition = {"t", 0}, .broker = one, .log_start = Offset{12}});
  EXPECT_EQ(next(), Offset{12});
}

TEST(ClusterView, AwaitsWhatComesInThePlaceOfLostRecords) {
  Fixture f;
  f.elect(1, {one, two, three});
  f.simulation.record(kafka::HighWatermarkAdvanced{.partition = {"t", 0}, .offset = Offset{46}});
  f.simulation.record(kafka::client::RecordDelivered{
      .client = "c", .group = "g", .partition = {"t", 0}, .offset = Offset{45}});

  f.lead(2, {two});

  EXPECT_EQ(f.view.delivered("g", {"t", 0}), Offset{0});
  f.simulation.record(kafka::client::PositionSet{.client = "c",
                                                 .group = "g",
                                                 .partition = {"t", 0},
                                                 .offset = Offset{50},
                                                 .why = "committed"});
  EXPECT_EQ(f.view.delivered("g", {"t", 0}), Offset{46}) << "but nobody goes back behind a commit";
}

TEST(ClusterView, KnowsWhoReadsAPartition) {
  sim::Simulation simulation;
  ClusterView view;
  simulation.trace().subscribe([&](const sim::TraceEvent& event) { view.on_fact(event); });
  const auto read = [](sim::Node& node) {
    node.record(kafka::client::PartitionsAssigned{.group = "g", .partitions = {{"t", 0}}});
  };

  EXPECT_EQ(view.reader_of("g", {"t", 0}), "");
  simulation.add_node("consumer-1", read);
  (void)simulation.run_for(1s);
  EXPECT_EQ(view.reader_of("g", {"t", 0}), "consumer-1");
  simulation.add_node("consumer-2", read);
  (void)simulation.run_for(1s);

  EXPECT_EQ(view.reader_of("g", {"t", 0}), "consumer-2");
  EXPECT_EQ(view.reader_of("g", {"t", 1}), "");
}

TEST(ClusterView, SparesNobodyWithoutWhomAPartitionHasNoHeir) {
  Fixture f;
  f.elect(1, {one, two});
  for (const auto broker : {one, two, three})
    f.simulation.record(kafka::BrokerStarted{.broker = broker});

  EXPECT_TRUE(f.view.can_spare({three}, 2));
  EXPECT_TRUE(f.view.can_spare({one}, 2));
  EXPECT_FALSE(f.view.can_spare({one, three}, 2)) << "one replica is too few";
  EXPECT_FALSE(f.view.can_spare({one, two}, 1)) << "broker 3 is not in sync";
  EXPECT_EQ(f.view.orphaned_by({one}).size(), 0U);
  EXPECT_EQ(f.view.orphaned_by({one, two}).at({"t", 0}), (std::vector<BrokerId>{one, two}));
}

TEST(ClusterView, KnowsWhereAGroupIsCoordinated) {
  Fixture f;
  for (int number = 0; number < 5; ++number) {
    f.simulation.record(
        kafka::LeaderElected{.partition = {"__consumer_offsets", number}, .epoch = LeaderEpoch(0)});
  }
  int coordinators = 0;
  for (int number = 0; number < 5; ++number)
    coordinators += f.view.coordinates({"__consumer_offsets", number}, "readers") ? 1 : 0;

  EXPECT_EQ(coordinators, 1);
  EXPECT_FALSE(f.view.coordinates({"t", 0}, "readers"));
}

TEST(ClusterView, DoesNotCountASimilarlyNamedTopicAsTheOffsetsTopic) {
  Fixture f;
  for (const auto* topic : {"__consumer_offsets", "__consumer_offsets-backup"})
    f.simulation.record(kafka::LeaderElected{.partition = {topic, 0}, .epoch = LeaderEpoch(0)});

  // With two partitions these groups would hash to different ones.
  EXPECT_TRUE(f.view.coordinates({"__consumer_offsets", 0}, "a"));
  EXPECT_TRUE(f.view.coordinates({"__consumer_offsets", 0}, "b"));
}

// K-CON-13
TEST(ClusterView, KnowsWhichClientsCanFindNobodyAnyMore) {
  Fixture f;
  const std::string machine;  // what the simulation itself records is of none
  EXPECT_FALSE(f.view.is_stranded(machine, {one})) << "it still has its bootstrap servers";

  f.simulation.record(kafka::client::BrokersLearnt{.client = "c", .brokers = {one, two}});
  EXPECT_FALSE(f.view.is_stranded(machine, {one}));

  f.simulation.record(kafka::client::BrokersLearnt{.client = "c", .brokers = {one}});
  EXPECT_TRUE(f.view.is_stranded(machine, {one, three}));
  EXPECT_FALSE(f.view.is_stranded(machine, {three}));

  f.simulation.record(kafka::client::BrokersLearnt{.client = "c-10", .brokers = {three}});
  f.simulation.record(kafka::client::BrokersLearnt{.client = "c-9", .brokers = {one, two}});
  EXPECT_TRUE(f.view.is_stranded(machine, {three})) << "c-9 has made room for c-10";
}

TEST(ClusterView, WaitsForPartitionsThatMove) {  // K-REP-43
  Fixture f;
  f.elect(1, {one, two, three});
  f.simulation.record(kafka::ReplicasAssigned{.partition = {"t", 0},
                                              .replicas = {two, one, three},
                                              .adding = {},
                                              .removing = {one, three}});

  EXPECT_EQ(f.view.unsettled_partitions().at({"t", 0}), "t-0 is still being reassigned");
  EXPECT_TRUE(f.view.unsettled_partitions({two}).empty()) << "it cannot arrive";

  f.elect(2, {two});
  f.simulation.record(kafka::ReplicasAssigned{.partition = {"t", 0}, .replicas = {two}});
  EXPECT_TRUE(f.view.unsettled_partitions().empty()) << "one replica is all that it has now";
}

TEST(ClusterView, WaitsForNoReaderOfLostRecordsThatComeBack) {
  const auto read_after = [](bool has_followed) {
    Fixture f;
    const auto lead = [&f](BrokerId leader, int epoch, int start) {
      f.simulation.record(kafka::BecameLeader{.partition = {"t", 0},
                                              .leader = leader,
                                              .epoch = LeaderEpoch(epoch),
                                              .epoch_start = Offset(start)});
    };
    f.simulation.record(kafka::HighWatermarkAdvanced{.partition = {"t", 0}, .offset = Offset(15)});
    f.simulation.record(
        kafka::client::RecordDelivered{.group = "g", .partition = {"t", 0}, .offset = Offset(14)});
    lead(one, 1, 2);
    if (has_followed)
      f.simulation.record(kafka::LogTruncated{.partition = {"t", 0}, .broker = two});
    lead(two, 2, 15);
    return f.view.delivered("g", {"t", 0});
  };

  EXPECT_EQ(read_after(false), Offset(15));
  EXPECT_EQ(read_after(true), Offset(2)) << "others have come in their place";
}

TEST(ClusterView, WaitsForNoRecordsThatANewLeaderDeletedAsFollower) {
  Fixture f;
  f.elect(0, {one, two});
  kafka::LogStartMoved moved;
  moved.partition = {"t", 0};
  moved.broker = two;
  moved.log_start = Offset(7);
  f.simulation.record(moved);
  EXPECT_EQ(f.view.delivered("g", {"t", 0}), Offset(0));

  f.simulation.record(kafka::BecameLeader{
      .partition = {"t", 0}, .leader = two, .epoch = LeaderEpoch(1), .epoch_start = Offset(9)});
  EXPECT_EQ(f.view.delivered("g", {"t", 0}), Offset(7));
}

TEST(CompactedOffsets, EndAtTheFirstRecordThatIsLeft) {
  CompactedOffsets compacted;
  compacted.add(
      {.partition = {"t", 0},
       .removed = {{Offset(2), Offset(3)}, {Offset(4), Offset(4)}, {Offset(6), Offset(9)}}});

  EXPECT_EQ(compacted.next_kept({"t", 0}, Offset(1)), Offset(1));
  EXPECT_EQ(compacted.next_kept({"t", 0}, Offset(3)), Offset(5));
  EXPECT_EQ(compacted.next_kept({"t", 1}, Offset(3)), Offset(3));
}

TEST(ClusterView, KnowsWhoHasNotHeardOfNewSettings) {  // K-OPS-41
  Fixture f;
  f.simulation.record(kafka::BrokerStarted{.broker = one});
  f.simulation.record(kafka::BrokerStarted{.broker = two});
  f.simulation.record(
      zookeeper::ZnodeCreated{.path = kafka::znode::new_config_change(),
                              .zxid = zookeeper::Zxid(5),
                              .data = kafka::znode::write_config_change("topics/t")});
  f.simulation.record(kafka::SettingsObeyed{one, "topics/t", "retention.ms=1"});

  EXPECT_EQ(
      f.view.unheard_settings(),
      std::vector<Phrase>{"broker-2 has not yet applied the configuration change of topics/t"});
  f.simulation.record(kafka::DeletionOrdered{.topic = "t"});
  EXPECT_TRUE(f.view.unheard_settings().empty());
}

TEST(ClusterView, KnowsOfAnElectionWhoseControllerDiedBeforeItCouldTell) {
  Fixture cluster;
  cluster.elect(0, {one, two});
  cluster.simulation.record(zookeeper::ZnodeChanged{
      .path = "/brokers/topics/t/partitions/0/state",
      .zxid = zookeeper::Zxid(9),
      .data = R"({"controller_epoch":1,"leader":-1,"version":1,"leader_epoch":1,"isr":[1]})"});

  cluster.simulation.record(kafka::ControllerElected{.broker = two, .epoch = ControllerEpoch{2}});

  EXPECT_TRUE(cluster.view.orphaned_by({one}).contains({"t", 0}));
}

}  // namespace
}  // namespace logquake::scenario
