#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "models/broker/storage_facts.h"
#include "models/client/facts.h"
#include "models/connect/facts.h"
#include "models/database/facts.h"
#include "scenarios/connect/checkers/checkers.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::table_is_fold_test {
namespace {

using testing::Clauses;
using testing::Witness;

kafka::client::RecordAcknowledged record(std::int64_t offset, std::int64_t key,
                                         std::int64_t value) {
  kafka::client::RecordAcknowledged fact;
  fact.partition = {"users", 0};
  fact.offset = kafka::Offset(offset);
  fact.key_digest = key;
  fact.value_digest = value;
  return fact;
}
database::RowInserted row(std::string key) {
  database::RowInserted fact;
  fact.table = "copy.users";
  fact.key = std::move(key);
  return fact;
}

TEST(TableIsFold, HasARowForEachKeyThatIsNotDeletedLast) {
  Witness witness(table_is_fold("users", "copy.users"));
  witness.state(record(0, 1, 7)).state(record(1, 1, 0)).state(record(2, 1, 7));
  witness.state(record(3, 2, 7)).state(record(4, 2, 0));

  EXPECT_EQ(witness.state(row("1")).end().broken(), Clauses{});
}

TEST(TableIsFold, BreaksWhereARowIsMissingOrLeft) {
  Witness missing(table_is_fold("users", "copy.users"));
  EXPECT_EQ(missing.state(record(0, 1, 7)).end().broken(), Clauses{"C-INV-60"});

  Witness left(table_is_fold("users", "copy.users"));
  left.state(record(0, 1, 7)).state(row("1")).state(record(1, 1, 0));
  EXPECT_EQ(left.end().broken(), Clauses{"C-INV-60"});

  Witness unhealed(table_is_fold("users", "copy.users"));
  EXPECT_EQ(unhealed.state(record(0, 1, 7)).end(false).broken(), Clauses{});
}

// C-JSI-56: a task that was given up may put what was deleted since, and no more than it had in hand.
TEST(TableIsFold, ExcusesOnlyWhatATaskHadInHandWhenItWasGivenUp) {
  const auto end_of = [](std::int64_t in_hand, std::int64_t rows_too_many) {
    Witness witness(table_is_fold("users", "copy.users"));
    witness.state(record(0, 1, 7)).state(row("1"));
    if (in_hand > 0) {
      witness.state(connect::SinkPut{.connector = "sink",
                                     .partition = {"users", 0},
                                     .first = 0,
                                     .last = 0,
                                     .records = in_hand});
    }
    witness.state(connect::TaskCancelled{.connector = "sink"});
    for (std::int64_t extra = 0; extra < rows_too_many; ++extra)
      witness.state(row(std::to_string(2 + extra)));
    witness.end();
    return std::pair(witness.broken(), witness.excused());
  };

  EXPECT_EQ(end_of(1, 1), std::pair(Clauses{}, Clauses{"C-JSI-56"}));
  EXPECT_EQ(end_of(1, 2), std::pair(Clauses{"C-INV-60"}, Clauses{}));
  EXPECT_EQ(end_of(0, 1), std::pair(Clauses{"C-INV-60"}, Clauses{}));
}

TEST(TableIsFold, ForgetsWhatARecoveryDoes) {  // C-DB-62
  const auto broken_where_recovered_up_to = [](std::int64_t last) {
    auto first = row("1");
    first.commit = database::CommitNumber(4);
    Witness witness(table_is_fold("users", "copy.users"));
    witness.state(record(0, 1, 7)).state(first);
    witness.state(database::Recovered{.last_commit = database::CommitNumber(last)});
    return witness.end().broken();
  };

  EXPECT_EQ(broken_where_recovered_up_to(4), Clauses{});
  EXPECT_EQ(broken_where_recovered_up_to(3), Clauses{"C-INV-60"});
}

TEST(TableIsFold, ExcusesRecordsThatAPowerLossTook) {  // K-INV-1
  const auto fold_of_a_log_synced_up_to = [](std::int64_t durable) {
    const kafka::BrokerId broker(1);
    Witness witness(table_is_fold("users", "copy.users"));
    witness.state(kafka::BatchAppended{
        .partition = {"users", 0}, .broker = broker, .epoch = kafka::LeaderEpoch(0)});
    witness.state(record(0, 1, 7));
    witness.state(kafka::LogFlushed{
        .broker = broker, .partition = {"users", 0}, .recovery_point = kafka::Offset(durable)});
    witness.state(sim::NodeLostPower{.node = "broker-1"});
    witness.state(kafka::LogLoaded{.broker = broker, .partition = {"users", 0}});
    witness.state(kafka::BecameLeader{
        .partition = {"users", 0}, .leader = broker, .epoch = kafka::LeaderEpoch(1)});
    return witness.end().broken();
  };

  EXPECT_EQ(fold_of_a_log_synced_up_to(0), Clauses{});
  EXPECT_EQ(fold_of_a_log_synced_up_to(1), Clauses{"C-INV-60"});
}

TEST(TableIsFold, SaysWhyTheSinkHasNotWritten) {
  Witness witness(table_is_fold("users", "copy.users"));
  witness.state(record(0, 1, 7)).state(connect::SinkPartitionsAssigned{"sink", 0, {{"users", 0}}});

  witness.state(connect::TaskFailed{"sink", 0, "Cannot ALTER TABLE"}).end();

  EXPECT_TRUE(witness.told().ends_with("task sink-0 is FAILED: Cannot ALTER TABLE\n"))
      << witness.told();
}

}  // namespace
}  // namespace logquake::scenario::table_is_fold_test
