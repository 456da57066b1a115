#include <gtest/gtest.h>

#include "models/database/execution/execution_testing.h"

namespace logquake::database {
namespace {

TEST(StatementLimits, TextBeyondMaxAllowedPacketIsNull) {
  StatementWorld world;
  for (const std::string call :
       {"replace(@a, 'a', @a)", "concat_ws(repeat(@a, 9), 1, 2, 3)",
        "concat(repeat(@a, 9), repeat(@a, 9))", "cast(1 as binary(2000000000))"})
    EXPECT_EQ(world.run("set @a = repeat(repeat('a', 1000), 1000); select " + call), "NULL")
        << call;
}

TEST(StatementLimits, AValueStopsDoubling) {
  StatementWorld world;
  world.run("create table t (a longblob); insert into t values (repeat(repeat('a', 1000), 9000))");

  EXPECT_EQ(world.run("update t set a = concat(a, a)"), "error 1301");
  EXPECT_EQ(world.run("select length(a) from t"), "9000000");
}

TEST(StatementLimits, TooMuchWorkIsRefusedAndChangesNothing) {
  StatementWorld world;
  world.run("create table t (a longblob); insert into t values (1), (2), (3), (4), (5), (6)");
  for (const std::string sql :
       {"select @a like concat('%', @a, 'b')", "select locate(@a, @a)",
        "select length(@a) from t, t u, t v, t w", "update t set a = repeat(@a, 8)"})
    EXPECT_EQ(world.run("set @a = repeat(repeat('a', 1000), 1000);" + sql), "error 1235") << sql;
  EXPECT_EQ(world.run("select sum(a) from t"), "21");
}

}  // namespace

}  // namespace logquake::database
