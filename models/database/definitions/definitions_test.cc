#include "models/database/definitions/definitions.h"

#include <gtest/gtest.h>

#include "models/database/execution/execution_testing.h"

namespace logquake::database {
namespace {

class DefinitionsTest : public testing::Test {
 protected:
  SqlResult<ResultSet> run(std::string_view sql) {
    const auto statement = parse_statement(sql);
    EXPECT_TRUE(statement) << sql;
    world.session.sql = std::string(sql);
    return define(world.session, *statement);
  }
  StatementWorld world;
};

TEST_F(DefinitionsTest, CommitWhatWasOpen) {
  world.run("CREATE TABLE t (id INT PRIMARY KEY)");
  Session session(world.engine, {.connection = 3, .database = "d"});
  ASSERT_TRUE(session.execute("BEGIN"));
  ASSERT_TRUE(session.execute("INSERT INTO t VALUES (1)"));

  EXPECT_EQ(brief(session.execute("CREATE TABLE t (id INT)")), "error 1050");

  EXPECT_FALSE(session.in_transaction());
  EXPECT_EQ(world.run("SELECT * FROM t"), "1");
}

TEST_F(DefinitionsTest, DropWhatIsThereAndNameTheRest) {
  world.run("CREATE TABLE a (id INT); CREATE TABLE b (id INT)");

  const auto answer = run("DROP TABLE a, missing, b");

  ASSERT_FALSE(answer);
  EXPECT_EQ(answer.error().message, "Unknown table 'd.missing'");
  EXPECT_TRUE(world.engine.tables_of("d").empty());
}

TEST_F(DefinitionsTest, KeepAParentWhoseChildStays) {
  world.run(
      "CREATE TABLE parent (id INT PRIMARY KEY);"
      "CREATE TABLE child (p INT, FOREIGN KEY (p) REFERENCES parent (id))");

  EXPECT_EQ(brief(run("DROP TABLE parent")), "error 1451");
  EXPECT_EQ(brief(run("TRUNCATE TABLE parent")), "error 1701");
  EXPECT_EQ(brief(run("DROP TABLE parent, child")), "ok 0");
}

TEST_F(DefinitionsTest, MakeTheSameTableWhenTheyAreReplayed) {
  world.run("CREATE TABLE t (id INT PRIMARY KEY); INSERT INTO t VALUES (1), (2)");
  const TableId before = world.engine.next_table();
  const std::string alter = "ALTER TABLE t ADD COLUMN u CHAR(36) DEFAULT (UUID()) FIRST";
  ASSERT_TRUE(run(alter));
  const std::string first = world.run("SELECT u FROM t");

  StatementWorld again;
  again.run("CREATE TABLE t (id INT PRIMARY KEY); INSERT INTO t VALUES (1), (2)");
  const RedoDefinition logged{.database = "d",
                              .sql = alter,
                              .statement_start = world.session.view.statement_start,
                              .next_table = before,
                              .sql_mode = world.session.mode.text()};
  ASSERT_TRUE(Session(again.engine, {.connection = 0}).replay(logged).ok());

  EXPECT_EQ(again.run("SELECT u FROM t"), first);
}

}  // namespace
}  // namespace logquake::database
