#include "scenarios/kafka/checkers/consumer_groups.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "harness/scenario/checker_testing.h"
#include "models/broker/consumer_group_facts.h"
#include "models/client/member_facts.h"

namespace logquake::scenario::consumer_groups_test {

using testing::Clauses;
using Partitions = std::vector<kafka::TopicPartition>;

kafka::ConsumerGroupUpdated update(int epoch, const Partitions& of_a, const Partitions& of_b,
                                   std::string assignor = "", int term = 1) {
  return {.group = "g",
          .coordinator = kafka::BrokerId{term},
          .loaded_in = kafka::LeaderEpoch{term},
          .epoch = epoch,
          .assignment_epoch = epoch,
          .members = {{"a", epoch, false, {"t", "u"}, of_a, {}, of_a},
                      {"b", epoch, false, {"t", "u"}, of_b, {}, of_b}},
          .assignor = std::move(assignor),
          .assignable = {{"t", 0}, {"u", 0}}};
}

/// At epoch 3, a has t-0 and b has u-0.
Clauses broken_by(const auto&... facts) {
  testing::Witness witness(consumer_groups_reconcile());
  witness.state(update(3, {{"t", 0}}, {{"u", 0}}, "uniform"));
  (witness.state(facts), ...);
  return witness.broken();
}

const kafka::client::PartitionsAssigned a_reads{"c", "g", "a", kafka::Generation{3}, {{"t", 0}}};

TEST(ConsumerGroupsReconcile, WithOneOwnerAndRisingEpochs) {
  EXPECT_EQ(broken_by(update(4, {{"t", 0}}, {{"u", 0}}, "uniform")), Clauses{});
  EXPECT_EQ(broken_by(update(4, {{"t", 0}}, {{"t", 0}})), Clauses{"K-INV-94"});
  EXPECT_EQ(broken_by(update(2, {{"t", 0}}, {{"u", 0}})), Clauses{"K-INV-94"});
  EXPECT_EQ(broken_by(update(4, {{"t", 0}}, {}, "range")), Clauses{"K-INV-94"});
}

TEST(ConsumerGroupsReconcile, HandingOverOnlyWhatWasRevokedOrWhoseOwnerIsGone) {
  auto moved = update(4, {}, {{"t", 0}});
  const auto failed = [](kafka::ErrorCode error) {
    return kafka::client::HeartbeatFailed{"c", "g", "a", 3, error};
  };
  EXPECT_EQ(broken_by(a_reads, failed(kafka::ErrorCode::not_coordinator), moved),
            Clauses{"K-INV-95"});
  EXPECT_EQ(broken_by(a_reads, failed(kafka::ErrorCode::request_timed_out), moved), Clauses{});
  moved.members.erase(moved.members.begin());
  EXPECT_EQ(broken_by(a_reads, moved), Clauses{});
}

TEST(ConsumerGroupsReconcile, AcceptingAnOldEpochOnlyForPartitionsOwnedSince) {
  const auto commit = [](int epoch, const kafka::TopicPartition& partition) {
    return broken_by(update(4, {{"t", 0}, {"u", 0}}, {}),
                     kafka::MemberCommitAdmitted{"g", kafka::BrokerId{1}, "a", epoch, {partition}});
  };
  EXPECT_EQ(commit(3, {"t", 0}), Clauses{});
  EXPECT_EQ(commit(4, {"v", 0}), Clauses{});
  EXPECT_EQ(commit(3, {"u", 0}), Clauses{"K-INV-96"});
  EXPECT_EQ(commit(5, {"t", 0}), Clauses{"K-INV-96"});
}

TEST(ConsumerGroupsReconcile, ToTheTargetsThatTheAssignorPromises) {
  EXPECT_EQ(broken_by(update(4, {{"t", 0}, {"u", 0}}, {}, "range")), Clauses{});
  EXPECT_EQ(broken_by(update(4, {{"t", 0}}, {{"u", 0}}, "range")), Clauses{"K-INV-98"});
  EXPECT_EQ(broken_by(update(4, {{"t", 0}, {"u", 0}}, {}, "uniform")), Clauses{"K-INV-98"});
  EXPECT_EQ(broken_by(update(4, {{"u", 0}}, {{"t", 0}}, "uniform")), Clauses{"K-INV-98"});
}

TEST(ConsumerGroupsReconcile, LosingOnlyEpochsThatNoMemberSaw) {
  EXPECT_EQ(broken_by(update(2, {}, {}, "", 2)), Clauses{});
  EXPECT_EQ(broken_by(a_reads, update(2, {}, {}, "", 0)), Clauses{}) << "a deposed coordinator";
  EXPECT_EQ(broken_by(a_reads, update(2, {}, {}, "", 2)), Clauses{"K-INV-99"});
}

}  // namespace logquake::scenario::consumer_groups_test
