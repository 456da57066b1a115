#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/database/facts.h"
#include "scenarios/database/checkers/checkers.h"

namespace logquake::scenario::ids_are_new_test {
namespace {

using testing::Clauses;
using testing::Witness;

database::RowInserted row(std::string key, std::string name) {
  database::RowInserted inserted;
  inserted.table = "mydb.users";
  inserted.row = {{.column = "id", .value = key}, {.column = "name", .value = std::move(name)}};
  inserted.key = std::move(key);
  return inserted;
}

TEST(IdsAreNew, BreaksWhereAnotherRowHasTheIdOfAnEarlierOne) {
  Witness witness(ids_are_new("mydb.users"));

  witness.state(row("1", "a")).state(row("2", "b"));
  witness.state(row("1", "a"));  // restated by recovery
  EXPECT_EQ(witness.broken(), Clauses{});
  auto later = row("2", "c");
  later.commit = database::CommitNumber(7);
  EXPECT_EQ(witness.state(later).broken(), Clauses{"C-DB-15"});
}

TEST(IdsAreNew, KnowsARestatedCommitWhoseTableHasAnotherColumnNow) {
  auto altered = row("1", "a");
  altered.row.push_back({.column = "note", .value = {}});
  auto later = altered;
  later.commit = database::CommitNumber(7);

  EXPECT_EQ(Witness(ids_are_new("mydb.users")).state(row("1", "a")).state(altered).broken(),
            Clauses{});
  EXPECT_EQ(Witness(ids_are_new("mydb.users")).state(row("1", "a")).state(later).broken(),
            Clauses{"C-DB-15"});
}

TEST(IdsAreNew, LooksAtItsTableOnly) {
  Witness witness(ids_are_new("mydb.orders"));

  auto later = row("1", "b");
  later.commit = database::CommitNumber(7);
  EXPECT_EQ(witness.state(row("1", "a")).state(later).end().broken(), Clauses{});
}

}  // namespace
}  // namespace logquake::scenario::ids_are_new_test
