#include <gtest/gtest.h>

#include <functional>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "models/client/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using kafka::Generation;
using kafka::Offset;
using kafka::TopicPartition;
using testing::Clauses;
using testing::Witness;

kafka::OffsetCommitted commit_of(std::int64_t offset) {
  return {.group = "g", .partition = {"t", 0}, .coordinator = {}, .offset = Offset(offset)};
}

TEST(GroupOffsetsAreKept, BreaksWhereAnOldGenerationStores) {
  const auto broken_by = [](std::int32_t generation) {
    return Witness(group_offsets_are_kept())
        .state(kafka::OffsetCommitAdmitted{.group = "g",
                                           .member = "m",
                                           .generation = Generation(generation),
                                           .group_generation = Generation(3)})
        .end()
        .broken();
  };

  EXPECT_EQ(broken_by(3), Clauses{});
  EXPECT_EQ(broken_by(-1), Clauses{});  // of a consumer without a group's assignment
  EXPECT_EQ(broken_by(2), Clauses{"K-INV-64"});
}

TEST(GroupOffsetsAreKept, BreaksWhereAPositionExpiresInARebalance) {
  const auto broken_in = [](std::string state) {
    kafka::OffsetExpired expired{
        .group = "g", .partition = {"t", 0}, .group_state = std::move(state)};
    return Witness(group_offsets_are_kept()).state(expired).end().broken();
  };

  EXPECT_EQ(broken_in("Empty"), Clauses{});
  EXPECT_EQ(broken_in("PreparingRebalance"), Clauses{"K-INV-62"});
}

TEST(GroupOffsetsAreKept,
     BreaksWhereAPositionExpiresTooSoonByClocksThatNobodyHasTouched) {  // K-OFS-7
  const auto broken_with = [](Duration least_age, std::string fault) {
    return Witness(group_offsets_are_kept_for(least_age))
        .state(kafka::OffsetCommitAdmitted{.group = "g"})
        .state(sim::FaultStruck{.fault = std::move(fault)})
        .state(kafka::OffsetExpired{.group = "g", .partition = {"t", 0}, .group_state = "Empty"})
        .end()
        .broken();
  };

  EXPECT_EQ(broken_with(2ms, "pause"), Clauses{});
  EXPECT_EQ(broken_with(1min, "pause"), Clauses{"K-INV-62"});
  EXPECT_EQ(broken_with(1min, "clock_step"), Clauses{});
}

TEST(CommitsSurvive, BreaksWhereAMemberBeginsBelowWhatWasStoredBefore) {
  const auto broken_at = [](std::int64_t offset, std::string why) {
    kafka::client::PartitionsAssigned assigned{
        .client = "c", .group = "g", .partitions = {TopicPartition{"t", 0}}};
    kafka::client::PositionSet set{.client = "c",
                                   .group = "g",
                                   .partition = TopicPartition{"t", 0},
                                   .offset = Offset(offset),
                                   .why = std::move(why)};
    return Witness(commits_survive(true))
        .state(commit_of(5))
        .state(assigned)
        .state(commit_of(9))  // after it was assigned: it may not have been told of it
        .state(set)
        .end()
        .broken();
  };

  EXPECT_EQ(broken_at(5, "committed"), Clauses{});
  EXPECT_EQ(broken_at(4, "committed"), Clauses{"K-INV-62"});
  EXPECT_EQ(broken_at(0, "earliest"), Clauses{"K-INV-62"});
  EXPECT_EQ(broken_at(0, "seek"), Clauses{});  // the application asked for it
}

TEST(CommitsSurvive, LetsAnUnconfirmedCommitAppearAfterAMemberWentBack) {  // K-INV-62
  const auto position = [](int offset, const char* why) {
    return kafka::client::PositionSet{
        .group = "g", .partition = {"t", 0}, .offset = kafka::Offset(offset), .why = why};
  };
  const auto broken = [&](bool goes_back, bool commits, int begins) {
    Witness witness(commits_survive(true));
    witness.state(commit_of(9));
    if (goes_back) witness.state(position(3, "earliest"));
    if (commits) witness.state(kafka::OffsetCommitAdmitted{.group = "g"});
    witness.state(kafka::client::PartitionsAssigned{.group = "g", .partitions = {{"t", 0}}});
    return witness.state(position(begins, "committed")).broken();
  };

  EXPECT_EQ(broken(true, true, 5), Clauses{});
  EXPECT_EQ(broken(true, true, 2), Clauses{"K-INV-62"});
  EXPECT_EQ(broken(true, false, 5), Clauses{"K-INV-62"});
  EXPECT_EQ(broken(false, true, 5), Clauses{"K-INV-62"});
}

// Two sinks of one worker, which read the same topic.
TEST(CommitsSurvive, TellsGroupsOfOneMachineApart) {
  Witness witness(commits_survive(true));
  const auto take_up = [&](const std::string& group) {
    witness.state(kafka::client::PartitionsAssigned{
        .group = group, .member = group, .partitions = {{"t", 0}}});
  };
  auto others = commit_of(9);
  others.group = "others";

  witness.state(commit_of(5)).state(others);
  take_up("g");
  take_up("others");
  witness.state(kafka::client::PositionSet{
      .group = "g", .partition = {"t", 0}, .offset = kafka::Offset(5), .why = "committed"});

  EXPECT_EQ(witness.broken(), Clauses{});
}

TEST(CommitsSurvive, LetsGoOfThemWithTheirTopic) {  // K-OFS-9
  const kafka::client::PartitionsAssigned assigned{
      .client = "c", .group = "g", .partitions = {TopicPartition{"t", 0}}};
  const kafka::client::PositionSet set{
      .client = "c", .group = "g", .partition = TopicPartition{"t", 0}, .why = "earliest"};
  const auto broken_after_deleting = [&](const std::string& topic) {
    return Witness(commits_survive(true))
        .state(commit_of(5))
        .state(kafka::TopicDeleted{.topic = topic})
        .state(assigned)
        .state(set)
        .end()
        .broken();
  };

  EXPECT_EQ(broken_after_deleting("t"), Clauses{});
  EXPECT_EQ(broken_after_deleting("other"), Clauses{"K-INV-62"});
}

/// A member takes t-0 up after `lost` befell the position 5 that its group had there.
Witness begins_anew(const std::function<void(Witness&)>& lost) {
  Witness witness(commits_survive(true));
  witness.state(kafka::LeaderElected{.partition = {"__consumer_offsets", 0}});
  witness.state(kafka::BatchAppended{
      .partition = {"__consumer_offsets", 0}, .broker = kafka::BrokerId(1), .as_leader = true});
  auto commit = commit_of(5);
  commit.coordinator = kafka::BrokerId(1);
  witness.state(commit);
  lost(witness);
  witness.state(kafka::client::PartitionsAssigned{.group = "g", .partitions = {{"t", 0}}});
  witness.state(kafka::client::PositionSet{.group = "g", .partition = {"t", 0}, .why = "earliest"});
  witness.end();
  return witness;
}

TEST(CommitsSurvive, ExcusesWhatHadExpiredAndWhatThePowerTook) {
  const auto expired = begins_anew([](Witness& witness) {
    witness.state(
        kafka::OffsetExpired{.group = "g", .partition = {"t", 0}, .group_state = "Empty"});
  });
  const auto powerless = begins_anew([](Witness& witness) {
    witness.state(sim::NodeLostPower{.node = "broker-1"});
    witness.state(
        kafka::LogLoaded{.broker = kafka::BrokerId(1), .partition = {"__consumer_offsets", 0}});
    witness.state(
        kafka::BecameLeader{.partition = {"__consumer_offsets", 0}, .leader = kafka::BrokerId(1)});
  });

  EXPECT_EQ(expired.broken(), Clauses{});
  EXPECT_EQ(expired.excused(), Clauses{"K-OFS-7"});
  EXPECT_TRUE(expired.unknowns().empty());
  EXPECT_EQ(powerless.broken(), Clauses{});
  EXPECT_EQ(powerless.excused(), Clauses{"K-INV-1 (precondition: clean history under F3)"});
  EXPECT_EQ(begins_anew([](Witness&) {}).broken(), Clauses{"K-INV-62"});
}

TEST(CommitsSurvive, CannotJudgeWithoutAPosition) {
  EXPECT_EQ(Witness(commits_survive(true)).end().unknowns().size(), 1U);
  EXPECT_TRUE(Witness(commits_survive(false)).end().unknowns().empty()) << "nobody asked for it";
}

TEST(CommitsFollowProcessing, TakesAGroupsFirstPositionForItsBeginning) {
  const auto broken_by = [](std::int64_t committed) {
    return Witness(commits_follow_processing())
        .state(kafka::client::PositionSet{.group = "g",
                                          .partition = TopicPartition{"t", 0},
                                          .offset = Offset(7),
                                          .why = "latest"})
        .state(commit_of(committed))
        .state(RecordProcessed{.group = "g", .partition = {"t", 0}, .offset = Offset(7)})
        .end()
        .broken();
  };

  EXPECT_EQ(broken_by(7), Clauses{});
  EXPECT_EQ(broken_by(8), Clauses{"K-INV-65"});
}

TEST(CommitsFollowProcessing, BreaksWhereAPositionIsStoredBeforeItsRecordsAreProcessed) {
  const auto broken_by = [](std::int64_t offset) {
    return Witness(commits_follow_processing())
        .state(RecordProcessed{.group = "g", .partition = {"t", 0}, .offset = Offset(4)})
        .state(commit_of(offset))
        .end()
        .broken();
  };

  EXPECT_EQ(broken_by(5), Clauses{});
  EXPECT_EQ(broken_by(6), Clauses{"K-INV-65"});
}

}  // namespace
}  // namespace logquake::scenario
