#include "scenarios/kafka/checkers/broker_steps.h"

#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "models/broker/kraft/steps.h"
#include "models/broker/replication/steps.h"
#include "models/broker/storage_facts.h"
#include "models/broker/zookeeper/zookeeper_schema.h"
#include "models/kraft/facts.h"
#include "models/kraft/steps.h"
#include "models/protocol/control.h"
#include "models/protocol/request_steps.h"
#include "models/zookeeper/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "sim/show_step.h"

namespace logquake::kafka::kraft::broker_steps_test {
namespace {

using scenario::testing::Clauses;
using scenario::testing::Witness;

constexpr BrokerId one{1};
constexpr BrokerId two{2};
constexpr BrokerId three{3};

/// Broker 1 has offsets 0 to 4 of epoch 0 and leads in epoch 1, with broker 2 in the ISR.
Clauses broken_as_leader(const std::function<void(sim::Node&)>& steps,
                         const std::string& epoch_file = "0\n2\n0 0\n1 5\n") {
  scenario::testing::Judges judges(
      {scenario::replica_steps_are_valid(), scenario::logs_are_durable()});
  sim::Simulation simulation(sim::Options{});
  judges.listen_to(simulation);
  simulation.trace().subscribe_selective([&judges](const sim::TraceEvent& event) {
    if (const auto* shown = event.as<sim::StepShown>()) judges.hear(shown->step);
  });
  bool is_done = false;
  simulation.add_node("broker-1", [&](sim::Node& node) {
    const auto write_epochs = [&node](std::string_view text) {
      auto file = node.disk().open("logs/orders-0/leader-epoch-checkpoint", sim::Open::create);
      return file && file->truncate(0) && file->write(0, view_of(text)) && file->sync();
    };
    node.record(LogLoaded{one, {"orders", 0}, {}, {}, {}, false, "logs/orders-0"});
    node.record(BecameFollower{{"orders", 0}, one, two, {}, {}});
    ASSERT_TRUE(write_epochs("0\n1\n0 0\n"));
    node.record(BatchAppended{{"orders", 0}, one, false, {}, {}, Offset(4), 0, {}, {}});
    ASSERT_TRUE(write_epochs(epoch_file));
    node.record(BecameLeader{{"orders", 0}, one, LeaderEpoch(1), {one, two}, Offset(5), {}});
    steps(node);
    is_done = true;
  });
  static_cast<void>(simulation.run_until([&] { return is_done; }, 10s));
  EXPECT_TRUE(is_done);
  return judges.broken_clauses();
}

FetchRequest follower_fetch(int epoch, int offset) {
  return {.replica_id = two,
          .topics = {{.topic = "orders",
                      .partitions = {{0, LeaderEpoch(epoch), Offset(offset), LeaderEpoch(0)}}}}};
}

TEST(ReplicaSteps, TheEpochFileHasTheWholeHistory) {
  EXPECT_EQ(broken_as_leader([](sim::Node&) {}), Clauses{});
  EXPECT_EQ(broken_as_leader([](sim::Node&) {}, "0\n1\n0 0\n"), Clauses{"K-LOG-61"});
  EXPECT_EQ(broken_as_leader([](sim::Node&) {}, "0\n1\n1 5\n"), Clauses{"K-LOG-61"});
}

TEST(ReplicaSteps, ACompactedSegmentIsSyncedBeforeItsRename) {
  const auto compact = [](bool syncs) {
    return broken_as_leader([syncs](sim::Node& node) {
      const std::string path = "logs/orders-0/00000000000000000000.log";
      auto file = node.disk().open(path + ".cleaned", sim::Open::create);
      ASSERT_TRUE(file && file->write(0, view_of("batch")) && (!syncs || file->sync()));
      ASSERT_TRUE(node.disk().rename(path + ".cleaned", path).ok());
      node.record(LogCleaned{one, {"orders", 0}, {}, Offset(5), Offset(5), 9, 5});
    });
  };

  EXPECT_EQ(compact(true), Clauses{});
  EXPECT_EQ(compact(false), Clauses{"K-INV-23"});
}

TEST(ReplicaSteps, TheHighWatermarkWaitsForFetches) {
  const auto commit_after = [](const FetchRequest& fetch) {
    return broken_as_leader([&](sim::Node& node) {
      show_step(node, ReplicaFetchTaken{{}, fetch});
      node.record(HighWatermarkAdvanced{{"orders", 0}, one, LeaderEpoch(1), Offset(5), Offset(5)});
    });
  };

  EXPECT_EQ(commit_after(follower_fetch(1, 5)), Clauses{});
  EXPECT_EQ(commit_after(follower_fetch(1, 4)), Clauses{"K-REP-20"});
  EXPECT_EQ(commit_after(follower_fetch(2, 5)), Clauses{"K-REP-20"});
}

TEST(ReplicaSteps, AFetchIsFencedAndToldWhereItDiverges) {
  const auto answer = [](const FetchRequest& fetch, EpochEndOffset diverging) {
    return broken_as_leader([&](sim::Node& node) {
      const FetchPartitionResult result{
          .high_watermark = Offset(0), .log_start_offset = Offset(0), .diverging_epoch = diverging};
      const FetchResponse response{.responses = {{.topic = "orders", .partitions = {result}}}};
      show_step(node, FetchHandled{
                          {}, fetch, response, sim::EventId(node.simulation().trace().events())});
    });
  };

  EXPECT_EQ(answer(follower_fetch(1, 5), {}), Clauses{});
  EXPECT_EQ(answer(follower_fetch(0, 5), {}), Clauses{"K-REP-11"});
  EXPECT_EQ(answer(follower_fetch(1, 7), {LeaderEpoch(0), Offset(5)}), Clauses{});
  EXPECT_EQ(answer(follower_fetch(1, 7), {LeaderEpoch(0), Offset(6)}), Clauses{"K-REP-30"});
}

/// Broker 1 leads in epoch 0, with broker 2 in the ISR; then ZooKeeper stores `next`.
Witness after_storing(const LeaderAndIsr& next) {
  const auto path = znode::partition_state({"orders", 0});
  Witness witness(scenario::partition_states_are_valid());
  witness.state(zookeeper::ZnodeCreated{
      path, zookeeper::Zxid(1), {}, {}, znode::write_state({one, {}, {one, two}, {}})});
  witness.state(zookeeper::ZnodeChanged{path, zookeeper::Zxid(2), {}, 1, znode::write_state(next)});
  return witness;
}

TEST(PartitionStates, AnElectionRaisesTheEpochAndAddsNoFollower) {
  EXPECT_EQ(after_storing({two, LeaderEpoch(1), {two}, {}}).broken(), Clauses{});
  EXPECT_EQ(after_storing({one, LeaderEpoch(1), {one, two}, {}}).broken(), Clauses{"K-REP-40"});
  EXPECT_EQ(after_storing({two, LeaderEpoch(0), {two}, {}}).broken(), Clauses{"K-INV-15"});
  EXPECT_EQ(after_storing({two, LeaderEpoch(1), {two, three}, {}}).broken(), Clauses{"K-REP-40"});
}

TEST(PartitionStates, BrokersAreSentOnlyWhatIsStored) {
  const auto send = [](std::int32_t version) {
    const LeaderAndIsrPartition state{
        .leader = two, .leader_epoch = LeaderEpoch(1), .isr = {two}, .partition_epoch = version};
    const RequestEnvelope request{
        .body = LeaderAndIsrRequest{
            .topic_states = {{.topic_name = "orders", .partition_states = {state}}}}};
    return after_storing({two, LeaderEpoch(1), {two}, {}})
        .state(RequestHandled{{}, request, {}})
        .broken();
  };

  EXPECT_EQ(send(1), Clauses{});
  EXPECT_EQ(send(0), Clauses{"K-CTL-8"});
}

/// Voter 1 of three wins epoch 1, and commits its first entry after a Fetch from voter 2.
Clauses broken_in_raft(bool is_vote_granted, LogPosition fetched) {
  const QuorumRules rules{.self = one, .voters = {one, two, three}};
  const std::vector<Voter> voters{{one}, {two}, {three}};
  RaftLog log;
  Witness witness(scenario::raft_steps_are_valid());
  witness.state(RaftStateSaved{{}, rules, Role::candidate, {1, no_broker, one}, log, 0, voters});
  witness.state(
      RaftResponseTaken{{}, two, {RaftApi::vote, one, 1}, {1, no_broker, is_vote_granted}});
  log.entries.push_back({1});
  witness.state(RaftStateSaved{{}, rules, Role::leader, {1, one, one}, log, 0, voters});
  witness.state(RaftRequestTaken{{}, {RaftApi::fetch, two, 1, fetched}});
  return witness.state(RaftStateSaved{{}, rules, Role::leader, {1, one, one}, log, 1, voters})
      .broken();
}

TEST(RaftSteps, LeadingAndCommittingNeedAMajority) {
  EXPECT_EQ(broken_in_raft(true, {1, 1}), Clauses{});
  EXPECT_EQ(broken_in_raft(false, {1, 1}), Clauses{"K-INV-30"});
  EXPECT_EQ(broken_in_raft(true, {0, 1}), Clauses{"K-KR-9"});
}

/// Broker 1 leads and is alone in the ISR. Both brokers are active.
Witness active_controller() {
  const MetadataBatch first{
      .brokers = {{.id = one, .is_fenced = false}, {.id = two, .is_fenced = false}},
      .topics = {{"orders", Uuid{1, 1}}},
      .partitions = {{.topic = "orders", .replicas = {one, two}, .isr = {one}, .leader = one}}};
  MetadataState state;
  state.apply(first);
  Witness witness(scenario::metadata_records_are_valid());
  witness.state(EntryCommitted{one, 0, 1})
      .state(MetadataReplayed{{}, 0, first})
      .state(MetadataAdopted{{}, 1, state, true});
  return witness;
}

Clauses broken_by_expansion(BrokerEpoch follower_epoch, std::int32_t committed_in) {
  AlterPartitionPartition asked{.leader_epoch = LeaderEpoch(0), .partition_epoch = 0};
  asked.new_isr_with_epochs = {{one, BrokerEpoch(0)}, {two, follower_epoch}};
  const sim::Payload request =
      AlterPartitionRequest{.broker_id = one,
                            .broker_epoch = BrokerEpoch(0),
                            .topics = {{.topic_id = Uuid{1, 1}, .partitions = {asked}}}};
  const MetadataBatch batch{.partitions = {{.topic = "orders",
                                            .replicas = {one, two},
                                            .isr = {one, two},
                                            .leader = one,
                                            .partition_epoch = 1}}};
  const ControllerReply reply;
  return active_controller()
      .state(ControllerAsked{{}, request, reply})
      .state(ControllerDecided{{}, BrokerConfig{}, batch, 1, 1})
      .state(EntryCommitted{one, 1, committed_in})
      .state(ControllerAnswered{{}, request, reply})
      .broken();
}

TEST(MetadataRecords, AnIsrChangeNeedsCurrentBrokersAndIsAnsweredAfterItsCommit) {
  EXPECT_EQ(broken_by_expansion(BrokerEpoch(0), 1), Clauses{});
  EXPECT_EQ(broken_by_expansion(BrokerEpoch(7), 1), Clauses{"K-ISR-6"});
  EXPECT_EQ(broken_by_expansion(BrokerEpoch(0), 2), Clauses{"K-INV-34"});
}

TEST(MetadataRecords, ASnapshotHasAllRecordsBelowItsEnd) {
  EXPECT_EQ(active_controller().state(MetadataAdopted{{}, 0, MetadataState{}}).broken(), Clauses{});
  EXPECT_EQ(active_controller().state(MetadataAdopted{{}, 1, MetadataState{}}).broken(),
            Clauses{"K-INV-33"});
}

}  // namespace
}  // namespace logquake::kafka::kraft::broker_steps_test
