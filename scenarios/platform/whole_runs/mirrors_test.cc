// Variants of tables-cdc: each difference between a table and its copy has its own clause, or none.
#include <gtest/gtest.h>

#include <fstream>
#include <iterator>
#include <set>
#include <string>
#include <utility>

#include "harness/document/document.h"
#include "harness/run/runner.h"
#include "harness/scenario/scenario.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/platform/service_runs/pipelines_testing.h"

namespace logquake::scenario {
namespace {

using Said = std::set<std::string>;

class Mirrors : public ::testing::Test {
 protected:
  Mirrors() {
    catalog_.add(kafka_kit());
    std::ifstream file(LOGQUAKE_SOURCE_DIR + "/scenarios/library/tables-cdc.toml");
    text_.assign(std::istreambuf_iterator<char>(file), {});
  }

  void replace(const std::string& old, const std::string& text) {
    text_.replace(text_.rfind(old), old.size(), text);
  }
  void without_cascades() {
    replace(", foreign key (user_id) references users(id) on delete cascade", "");
  }
  void without_tombstones() {
    replace(R"(drop.tombstones": "false")", R"(drop.tombstones": "true")");
  }
  void with_copy(const std::string& sql) {
    replace("name = \"copy\"", "name = \"copy\"\nsql = \"" + sql + "\"");
  }
  void add_statement(const std::string& sql) {
    replace("{n} - 5\",", "{n} - 5\", \"" + sql + "\",");
  }

  /// What is wrong with the file, or else the clauses of the comparisons' findings: "!" before those
  /// that are broken.
  Said said() {
    Problems problems("x.toml");
    const auto scenario =
        read_scenario(parse_document(text_, problems).value(), "x.toml", catalog_, {}, problems);
    if (!scenario) return {problems.to_text()};
    const auto report = run(*scenario, {.seed = 1}).report;
    Said clauses;
    for (const auto& violation : report.violations) {
      if (violation.allow.value_or("").empty()) clauses.insert("!" + violation.clause);
    }
    for (const auto& anomaly : report.anomalies) {
      if (anomaly.checker == "table-is-mirrored") clauses.insert(anomaly.clause);
    }
    return clauses;
  }

 private:
  Catalog catalog_;
  std::string text_;
};

TEST_F(Mirrors, DifferByACascade) {  // C-INV-64, C-DBZ-59
  EXPECT_EQ(said(), Said{"C-DBZ-59"});
  without_cascades();
  EXPECT_EQ(said(), Said{});
}

TEST_F(Mirrors, KeepTruncatedRows) {  // C-DBZ-59
  without_cascades();
  add_statement("truncate orders");
  EXPECT_EQ(said(), Said{"C-DBZ-59"});
}

TEST_F(Mirrors, KeepDeletedRowsWithoutTombstones) {  // C-SMT-4
  without_cascades();
  without_tombstones();
  EXPECT_EQ(said(), Said{"C-SMT-4"});
}

TEST_F(Mirrors, HaveTheDefaultForANull) {  // C-CNV-7
  without_cascades();
  replace("name varchar(20) not null", "name varchar(20) default 'nobody'");
  add_statement("update users set name = null where id = 1001");
  EXPECT_EQ(said(), Said{"C-CNV-7"});
}

TEST_F(Mirrors, AreBrokenByWhoeverElseWritesTheCopy) {  // C-INV-64
  without_cascades();
  with_copy("create table users(id int primary key, name varchar(20))");
  add_statement("update copy.users set name = 'other' where id = 1002");
  EXPECT_EQ(said(), Said{"!C-INV-64"});
}

TEST_F(Mirrors, AreBrokenByARowThatTheSourceNeverHad) {  // C-INV-64
  without_cascades();
  with_copy(
      "create table users(id int primary key, name varchar(20)); insert into users values (9999, "
      "'own')");
  EXPECT_EQ(said(), Said{"!C-INV-64"});
}

// The binary log has no row events for a new column, but it has them for later changes of it.
TEST_F(Mirrors, LeaveOutOnlyWhatAnAlterTableChanged) {  // C-INV-64
  without_cascades();
  replace("[[expect]]",
          runs::sql_at("6s", "database-1: alter table shop.users add level int default 3") +
              "[[expect]]");
  replace("into users values ({n}", "into users(id, name) values ({n}");
  with_copy("create table users(id int primary key, name varchar(20), level int)");
  EXPECT_EQ(said(), Said{});
  replace("[[expect]]",
          runs::sql_at("7s", "database-1: update copy.users set name = 'other' where id = 1002") +
              "[[expect]]");
  EXPECT_EQ(said(), Said{"!C-INV-64"});
}

TEST_F(Mirrors, HaveARowForEachVersionWhereTheSinkInserts) {  // C-JSI-64, C-SMT-4
  without_cascades();
  without_tombstones();
  replace(R"("upsert", "pk.mode": "record_key", "delete.enabled": "true")", R"("insert")");
  EXPECT_EQ(said(), (Said{"C-JSI-64", "C-SMT-4"}));
  add_statement("insert into copy.users values (1002, 'other')");
  with_copy("create table users(id int, name varchar(20))");
  EXPECT_TRUE(said().contains("!C-INV-64"));
}

TEST_F(Mirrors, AreUpsertedByFieldsOfTheValue) {  // C-INV-64
  without_cascades();
  without_tombstones();
  replace(R"("record_key", "delete.enabled": "true")", R"("record_value", "pk.fields": "id")");
  EXPECT_EQ(said(), Said{"C-SMT-4"});
}

TEST_F(Mirrors, FollowAColumnThatIsRenamed) {  // C-INV-64, C-SMT-2
  without_cascades();
  replace(R"("unwrap,table",)",
          R"("unwrap,rename,table", "transforms.rename.renames": "name:called",
      "transforms.rename.type": "org.apache.kafka.connect.transforms.ReplaceField$Value",)");
  EXPECT_EQ(said(), Said{});
  with_copy("create table users(id int primary key, called varchar(20))");
  add_statement("update copy.users set called = 'other' where id = 1002");
  EXPECT_EQ(said(), Said{"!C-INV-64"});
}

TEST_F(Mirrors, HaveTheirDatesCompared) {  // C-INV-64
  without_cascades();
  replace("not null);\ncreate table orders",
          "not null, born date, seen datetime(3));\ncreate table orders");
  replace("'kim'), (1002, 'lee')",
          "'kim', null, null), (1002, 'lee', '1969-02-03', '2024-07-04 03:33:58.25')");
  replace("'u{n}')", "'u{n}', curdate(), now(3))");
  with_copy("create table users(id int primary key, name varchar(20), born int, seen bigint)");
  EXPECT_EQ(said(), Said{});
  add_statement("update copy.users set seen = seen + 1 where id = 1002");
  EXPECT_EQ(said(), Said{"!C-INV-64"});
}

TEST_F(Mirrors, HaveOnlyTheRowsThatWereThereWhereTheSinkUpdates) {  // C-JSI-22
  without_cascades();
  replace("\"upsert\"", "\"update\"");
  with_copy(
      "create table users(id int primary key, name varchar(20)); "
      "insert into users values (1002, 'old')");
  EXPECT_EQ(said(), Said{"C-JSI-22"});
  add_statement("update copy.users set name = 'other' where id = 1002");
  EXPECT_TRUE(said().contains("!C-INV-64"));
}

TEST_F(Mirrors, AreRefusedWhereNoSettingPromisesThem) {
  replace("table-is-mirrored", "rows-converge");
  EXPECT_NE(said().begin()->find("use \"table-is-mirrored\""), std::string::npos);
}

}  // namespace
}  // namespace logquake::scenario
