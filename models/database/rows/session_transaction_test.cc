#include "models/database/rows/session_transaction.h"

#include <gtest/gtest.h>

#include "models/database/execution/execution_testing.h"

namespace logquake::database {
namespace {

class SessionTransactionTest : public testing::Test {
 protected:
  SessionTransactionTest() { world.run("CREATE TABLE t (id INT PRIMARY KEY)"); }
  std::string insert(int id) {
    return brief(session.execute("INSERT INTO t VALUES (" + std::to_string(id) + ")"));
  }
  StatementWorld world;
  Session session{world.engine, {.connection = 3, .database = "d"}};
};

TEST_F(SessionTransactionTest, EndsWithItsStatementUnlessItWasBegun) {
  EXPECT_EQ(insert(1), "ok 1");
  EXPECT_FALSE(session.in_transaction());
  ASSERT_TRUE(session.execute("BEGIN"));
  EXPECT_EQ(insert(2), "ok 1");
  EXPECT_TRUE(session.in_transaction());

  session.close("the connection is lost");

  EXPECT_EQ(world.run("SELECT * FROM t"), "1");
}

TEST_F(SessionTransactionTest, LosesAFailedStatementAlone) {
  ASSERT_TRUE(session.execute("BEGIN"));
  EXPECT_EQ(insert(1), "ok 1");
  EXPECT_EQ(brief(session.execute("INSERT INTO t VALUES (2), (1)")), "error 1062");
  ASSERT_TRUE(session.execute("COMMIT"));

  EXPECT_EQ(world.run("SELECT * FROM t"), "1");
}

TEST_F(SessionTransactionTest, GoesBackToASavepoint) {
  ASSERT_TRUE(session.execute("BEGIN"));
  ASSERT_TRUE(session.execute("SAVEPOINT nothing"));
  EXPECT_EQ(insert(1), "ok 1");
  ASSERT_TRUE(session.execute("SAVEPOINT one"));
  EXPECT_EQ(insert(2), "ok 1");

  EXPECT_EQ(brief(session.execute("ROLLBACK TO one")), "ok 0");
  EXPECT_EQ(brief(session.execute("SELECT * FROM t")), "1");
  EXPECT_EQ(brief(session.execute("ROLLBACK TO nothing")), "ok 0");
  EXPECT_EQ(brief(session.execute("ROLLBACK TO one")), "error 1305");
  ASSERT_TRUE(session.execute("COMMIT"));
  EXPECT_EQ(world.run("SELECT COUNT(*) FROM t"), "0");
}

TEST_F(SessionTransactionTest, TakesItsCharacteristicsBeforeItBegins) {
  ASSERT_TRUE(session.execute("SET TRANSACTION READ ONLY"));
  EXPECT_EQ(insert(1), "error 1792");
  EXPECT_EQ(brief(session.execute("SELECT * FROM t")), "");
  EXPECT_EQ(insert(1), "ok 1");  // it was for one transaction
  ASSERT_TRUE(session.execute("BEGIN"));
  EXPECT_EQ(brief(session.execute("SET TRANSACTION READ ONLY")), "error 1568");
}

}  // namespace
}  // namespace logquake::database
