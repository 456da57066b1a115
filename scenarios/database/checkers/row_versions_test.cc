#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/database/facts.h"
#include "scenarios/database/checkers/checkers.h"

namespace logquake::scenario::testing::row_versions_test {
namespace {

using database::CommitNumber;
using database::RowImage;

RowImage stock(const std::string& left) { return {{"id", "1"}, {"left", left}}; }

database::RowInserted inserts(int commit, const std::string& left) {
  return {CommitNumber(commit), "shop.stock", "1", stock(left)};
}
database::RowUpdated updates(int commit, const std::string& from, const std::string& to) {
  return {CommitNumber(commit), "shop.stock", "1", "1", stock(from), stock(to)};
}
database::TransactionCommitted commits(int commit) { return {CommitNumber(commit), 1, 1, true}; }

TEST(RowVersions, EachChangeBeginsFromTheLastOne) {
  Witness right(rows_follow_their_versions());
  right.state(inserts(1, "9")).state(commits(1)).state(updates(2, "9", "8")).state(commits(2));
  EXPECT_TRUE(right.state(updates(3, "8", "7")).end().broken().empty()) << right.told();

  Witness lost(rows_follow_their_versions());
  lost.state(inserts(1, "9")).state(commits(1)).state(updates(2, "9", "8")).state(commits(2));
  EXPECT_EQ(lost.state(updates(3, "9", "7")).end().broken(), Clauses{"C-INV-80"});
}

TEST(RowVersions, WhatWasDeletedIsNotChanged) {
  Witness witness(rows_follow_their_versions());
  witness.state(inserts(1, "9")).state(commits(1));
  witness.state(database::RowDeleted{CommitNumber(2), "shop.stock", "1", stock("9")});
  witness.state(commits(2)).state(updates(3, "9", "8"));

  EXPECT_EQ(witness.end().broken(), Clauses{"C-INV-80"});
}

TEST(RowVersions, NoKeyIsThereTwice) {
  Witness witness(rows_follow_their_versions());
  witness.state(inserts(1, "9")).state(commits(1)).state(inserts(2, "5"));

  EXPECT_EQ(witness.end().broken(), Clauses{"C-INV-81"});
}

TEST(RowVersions, ARecoveryMayStateACommitAgain) {
  Witness witness(rows_follow_their_versions());
  witness.state(inserts(1, "9")).state(commits(1)).state(database::Recovered{CommitNumber(1)});
  witness.state(inserts(1, "9")).state(commits(1)).state(updates(2, "9", "8"));

  EXPECT_TRUE(witness.end().broken().empty()) << witness.told();
}

TEST(RowVersions, WhatAPowerLossMayTakeIsForgotten) {
  Witness witness(rows_follow_their_versions());
  witness.state(inserts(1, "9")).state(commits(1)).state(updates(2, "9", "8")).state(commits(2));
  witness.state(database::Recovered{CommitNumber(1)}).state(updates(2, "9", "7"));

  EXPECT_TRUE(witness.end().broken().empty()) << witness.told();
}

TEST(RowVersions, ColumnsMayBeAdded) {
  auto wider = updates(2, "9", "8");
  wider.before.push_back({"colour", std::nullopt});
  Witness witness(rows_follow_their_versions());
  witness.state(inserts(1, "9")).state(commits(1)).state(wider);

  EXPECT_TRUE(witness.end().broken().empty()) << witness.told();
}

}  // namespace
}  // namespace logquake::scenario::testing::row_versions_test
