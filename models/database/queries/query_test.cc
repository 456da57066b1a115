#include "models/database/queries/query.h"

#include <gtest/gtest.h>

#include "models/database/execution/execution_testing.h"

namespace logquake::database {
namespace {

class QueryTest : public testing::Test {
 protected:
  QueryTest() {
    world.run(
        "CREATE TABLE t (id INT PRIMARY KEY AUTO_INCREMENT, v INT);"
        "INSERT INTO t (v) VALUES (5), (5), (6), (NULL)");
  }
  SqlResult<ResultSet> select(std::string_view sql) {
    return select_rows(world.session, StatementWorld::parsed<Select>(sql));
  }
  StatementWorld world;
};

TEST_F(QueryTest, CountsNothingInOneRow) {
  EXPECT_EQ(brief(select("SELECT COUNT(*), MAX(v), id FROM t WHERE id > 9")), "0,NULL,NULL");
}

TEST_F(QueryTest, LimitsWhatItAnswersNotWhatItReads) {
  EXPECT_EQ(brief(select("SELECT DISTINCT v FROM t LIMIT 2")), "5;6");
  EXPECT_EQ(brief(select("SELECT SUM(v) FROM t LIMIT 1")), "16");
  EXPECT_EQ(brief(select("SELECT id FROM t ORDER BY id DESC LIMIT 1, 2")), "3;2");
}

TEST_F(QueryTest, TellsWhereAColumnComesFrom) {
  const auto answer = select("SELECT id AS number, id + 1 FROM t");

  ASSERT_TRUE(answer);
  EXPECT_EQ(answer->columns[0].label, "number");
  EXPECT_EQ(answer->columns[0].name, "id");
  EXPECT_EQ(answer->columns[0].table, "t");
  EXPECT_TRUE(answer->columns[0].is_auto_increment);
  EXPECT_EQ(answer->columns[1].table, "");
}

TEST_F(QueryTest, SeesNoMoreThanItsTransactionBeganWith) {
  world.session.transaction.begin({.consistent_snapshot = true});
  world.run("DELETE FROM t WHERE id < 4");

  EXPECT_EQ(brief(select("SELECT id FROM t")), "1;2;3;4");
  EXPECT_EQ(brief(select("SELECT id FROM t FOR UPDATE")), "4");
}

}  // namespace
}  // namespace logquake::database
