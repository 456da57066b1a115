#include "models/database/execution/initial_statement.h"

#include <gtest/gtest.h>

#include "models/database/execution/execution_testing.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

class InitialStatements : public ::testing::Test {
 protected:
  /// The differences, or the first error.
  std::string load(std::string_view script) {
    std::vector<std::string> differences;
    for (const ScriptPart& part : split_script(script)) {
      const InitialOutcome outcome = execute_initial(session_, part.sql);
      if (!outcome.status.ok()) return to_string(outcome.status.error());
      differences.insert(differences.end(), outcome.differences.begin(), outcome.differences.end());
    }
    return logquake::joined(differences, "; ");
  }

  StatementWorld world_;
  Session session_{world_.engine, {.connection = 0, .database = "d"}};
};

TEST_F(InitialStatements, KeepWhetherAMysqlCollationRespectsCase) {
  EXPECT_EQ(load("create table t (a char(40) collate utf8mb4_0900_as_cs unique, b char(40) default "
                 "'utf8mb4_0900_ai_ci') collate=utf8mb4_0900_ai_ci"),
            "collation utf8mb4_0900_as_cs is read as utf8mb4_bin; collation utf8mb4_0900_ai_ci is "
            "read as utf8mb4_general_ci");
  EXPECT_EQ(
      world_.run(
          "insert into t (a) values ('x'), ('X'); select * from t where a = 'X' and b like 'UTF%'"),
      "X,utf8mb4_0900_ai_ci");
}

TEST_F(InitialStatements, CreateUsersWithTheirPasswords) {
  const std::string told = load(
      "create user cdc identified with 'caching_sha2_password' by 'secret1' require ssl password "
      "expire never;"
      "alter user 'root'@'%' identified with mysql_native_password by 'secret2'; create user u; "
      "set password for u = 'secret3';"
      "grant select, backup_admin on *.* to cdc; grant all on d.* to made_by_the_container");

  EXPECT_FALSE(told.starts_with("ERROR")) << told;
  EXPECT_EQ(told.find("secret"), std::string::npos);
  EXPECT_EQ(world_.engine.accounts(),
            (Engine::Accounts{
                {{"cdc", "%"}, "secret1"}, {{"root", "%"}, "secret2"}, {{"u", "%"}, "secret3"}}));
}

TEST_F(InitialStatements, NameWhatTheySkip) {
  EXPECT_EQ(load("SET @@GLOBAL.GTID_PURGED=/*!80000 '+'*/ 'a:1-5'"),
            "SET GLOBAL gtid_purged is skipped");
  EXPECT_EQ(load("set persist binlog_row_image = 'full'"),
            "SET GLOBAL binlog_row_image is skipped");
  EXPECT_EQ(load("create event if not exists d.tidy on schedule every 1 day do delete from t"),
            "CREATE EVENT tidy is skipped and never fires");
  EXPECT_EQ(load("create definer=root@localhost procedure p() select 1"),
            "CREATE PROCEDURE p is skipped");
  EXPECT_EQ(load("create table t (a int) /*!50100 partition by hash (a) */"),
            "PARTITION BY is ignored");
}

TEST_F(InitialStatements, TurnTheLogOffExceptInTheHeaderOfADump) {
  load("SET @@SESSION.SQL_LOG_BIN= 0");
  EXPECT_EQ(brief(session_.execute("select @@sql_log_bin")), "0");
  load("SET sql_log_bin = 1; SET @MYSQLDUMP_TEMP_LOG_BIN = 1; SET @@SESSION.SQL_LOG_BIN= 0");
  EXPECT_EQ(brief(session_.execute("select @@sql_log_bin")), "1");
}

TEST_F(InitialStatements, KeepTheValuesOfMysqlExpressions) {
  load(
      "create table t (id binary(16) primary key, j json, k int as (j->>'$.k'), point point);"
      "insert into t (id, point) values (uuid_to_bin('00000000-0000-0000-0000-0000000000ff'), "
      "st_geomfromtext('POINT(1 2)'));"
      "insert into t (id, j) values (unhex(lpad('ff', 32, '0')), '{\"k\": 7}') as new on duplicate "
      "key update j = new.j");

  EXPECT_EQ(world_.run("select right(hex(id), 4), k, point from t"), "00FF,7,POINT(1 2)");
}

TEST_F(InitialStatements, RefuseWhatWouldChangeARun) {
  for (const auto* sql :
       {"set global sync_binlog = 7",
        "set global general_log = 1, global binlog_row_image = minimal", "call p()",
        "create table t (a int) engine=MyISAM",
        "create trigger x before insert on t for each row set @a = 1",
        "create event e on schedule every 2 second do delete from t", "select 1 into @a"})
    EXPECT_TRUE(load(sql).starts_with("ERROR 1235")) << sql;
}

TEST_F(InitialStatements, StillReportMistakes) {
  EXPECT_TRUE(load("grant selct on *.* to root").starts_with("ERROR 1064"));
  EXPECT_TRUE(load("set global gtid_mod = on").starts_with("ERROR 1193"));
  EXPECT_TRUE(load("create table t (a int) collate utf8mb4_genral_ci").starts_with("ERROR 1273"));
}

TEST_F(InitialStatements, NameAnotherDatabaseSystem) {
  for (const auto& [sql, system] : {std::pair{"create table t (id bigserial)", "PostgreSQL"},
                                    {"alter table t replica identity full", "PostgreSQL"},
                                    {"create table t (id int identity(1,1))", "SQL Server"},
                                    {"create table t (id number(4))", "Oracle"}})
    EXPECT_NE(load(sql).find(std::string(system) + " is not modelled"), std::string::npos) << sql;
}

}  // namespace

}  // namespace logquake::database
