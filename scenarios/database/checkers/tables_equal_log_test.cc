#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/database/execution/script.h"
#include "scenarios/database/checkers/checkers.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using testing::Clauses;
using testing::Witness;

/// A server stores a row and starts again with a binary log that ends at that group: 3 is the row's.
Clauses broken_by_a_log_up_to(std::int64_t sequence, std::int64_t sync_binlog, bool loses_power,
                              std::string_view before_insert = "") {
  Witness witness(tables_equal_their_log());
  const auto state = [&witness](const database::EngineFact& fact, sim::EventId) {
    std::visit([&witness](const auto& kind) { witness.state(kind); }, fact);
  };
  database::Engine engine({.binlog = database::BinlogSettings{}},
                          {.now = [] { return WallTime{}; }, .state = state});
  run_script(engine,
             format("create database d; create table d.t (a int); {} insert into d.t values (1)",
                    before_insert),
             "");
  if (loses_power) witness.state(sim::NodeLostPower{.node = "node-1"});
  witness.state(
      database::LogOpened{"mysqld-bin.000002", sequence, "start", format("0-1-{}", sequence)});
  return witness.state(database::TablesSummed{engine.sums(), 1, sync_binlog}).end().broken();
}

TEST(TablesEqualTheirLog, BreaksWhereTheLogLacksARowAndNothingExcusesIt) {
  EXPECT_EQ(broken_by_a_log_up_to(3, 1, true), Clauses{});
  EXPECT_EQ(broken_by_a_log_up_to(2, 1, true), Clauses{"C-INV-80"});
  EXPECT_EQ(broken_by_a_log_up_to(2, 0, false), Clauses{"C-INV-80"});
}

TEST(TablesEqualTheirLog, ExcusesAnUnsyncedLogWithoutPowerAndUnloggedSessions) {
  EXPECT_EQ(broken_by_a_log_up_to(2, 0, true), Clauses{});
  EXPECT_EQ(broken_by_a_log_up_to(2, 1, false, "set sql_log_bin = 0;"), Clauses{});
}

}  // namespace
}  // namespace logquake::scenario
