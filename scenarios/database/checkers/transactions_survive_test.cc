#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/database/facts.h"
#include "scenarios/database/checkers/checkers.h"
#include "scenarios/database/workloads/sql_workload.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using database::CommitNumber;
using testing::Clauses;
using testing::Witness;

Clauses broken_by_losing_the_last_of_two(bool durable) {
  Witness witness(committed_transactions_survive());
  witness.state(database::TransactionCommitted{
      .commit = CommitNumber(1), .rows = 1, .connection = 1, .durable = true});
  witness.state(database::TransactionCommitted{
      .commit = CommitNumber(2), .rows = 1, .connection = 1, .durable = durable});
  database::Recovered recovered;
  recovered.last_commit = CommitNumber(1);
  return witness.state(recovered).end().broken();
}

TEST(CommittedTransactionsSurvive, BreaksWhereADurableOneIsGone) {
  EXPECT_EQ(broken_by_losing_the_last_of_two(true), Clauses{"C-DB-62"});
  EXPECT_EQ(broken_by_losing_the_last_of_two(false), Clauses{});
}

Witness recovering_nothing_after_a_wipe_of(const std::string& node) {
  Witness witness(committed_transactions_survive());
  witness.state(database::TransactionCommitted{
      .commit = CommitNumber(1), .rows = 1, .connection = 1, .durable = true});
  witness.state(sim::NodeLostDisk{.node = node, .now = {}}).state(database::Recovered{}).end();
  return witness;
}

TEST(CommittedTransactionsSurvive, ExcusesWhatWentWithTheServersOwnDisk) {
  const auto witness = recovering_nothing_after_a_wipe_of("node-1");

  EXPECT_EQ(witness.broken(), Clauses{});
  EXPECT_EQ(witness.excused().size(), 1U);
}

TEST(CommittedTransactionsSurvive, BreaksWhereAnotherServerLostItsDisk) {
  EXPECT_EQ(recovering_nothing_after_a_wipe_of("node-2").broken(), Clauses{"C-DB-62"});
}

TEST(CommittedTransactionsSurvive, BreaksWhereAChangeIsAnsweredAndNothingCommitted) {
  const ChangeAnswered answered{.server = "node-1", .rows = 1};
  const database::TransactionCommitted committed{.commit = CommitNumber(1), .rows = 1};
  Witness right(committed_transactions_survive());
  Witness idle(committed_transactions_survive());

  right.state(committed).state(answered).state(committed).state(answered).end();
  idle.state(committed).state(answered).state(answered).end();

  EXPECT_EQ(right.broken(), Clauses{});
  EXPECT_EQ(idle.broken(), Clauses{"C-DB-61"});
}

}  // namespace
}  // namespace logquake::scenario
