// The timestamp modes of the JDBC source, against a simulated database.
#include <gtest/gtest.h>

#include "models/connect/jdbc/jdbc_source_offset.h"
#include "models/connect/jdbc/jdbc_testing.h"
#include "sim/testing/run_program.h"

namespace logquake::connect::jdbc_source_modes_test {
namespace {

using namespace testing;  // NOLINT(google-build-using-namespace): of this folder

constexpr std::string_view stamped_sql = R"(
create table users(
  id int auto_increment primary key,
  name varchar(20),
  at datetime(6) not null default current_timestamp(6) on update current_timestamp(6)
);)";

Properties in_mode(const std::string& mode, Properties more = {}) {
  more.emplace("mode", mode);
  more.emplace("timestamp.column.name", "at");
  return source_properties(std::move(more));
}

std::string offsets_of(const std::vector<SourceRecord>& records) {
  std::string out;
  for (const auto& record : records) out += to_json_text(record.source_offset) + " ";
  return out;
}

// C-OFF-7, C-JSO-54.
TEST(JdbcSourceOffset, KeepsTheFractionOfASecond) {
  const JdbcSourceOffset offset{7, 1'720'064'038'123'456};

  EXPECT_EQ(to_json_text(offset.to_json()),
            R"({"timestamp_nanos":123456000,"incrementing":7,"timestamp":1720064038123})");
  EXPECT_EQ(JdbcSourceOffset::from_json(offset.to_json()), offset);
  const JdbcSourceOffset before_1970{std::nullopt, -1};
  EXPECT_EQ(to_json_text(before_1970.to_json()), R"({"timestamp_nanos":999999000,"timestamp":-1})");
  EXPECT_EQ(JdbcSourceOffset::from_json(before_1970.to_json()), before_1970);
  EXPECT_EQ(to_json_text(JdbcSourceOffset{}.to_json()), "{}");
  EXPECT_EQ(JdbcSourceOffset::from_json(Json()), JdbcSourceOffset{});
}

// C-JSO-43.
TEST(JdbcSourceQuery, AsksBetweenTwoTimes) {
  const TableId table{"d", "", "t"};

  EXPECT_EQ(incremental_query_text(table, {{"at"}, ""}, ""),
            "SELECT * FROM `d`.`t` WHERE `d`.`t`.`at` > ? AND `d`.`t`.`at` < ? ORDER BY "
            "`d`.`t`.`at` ASC");
  EXPECT_EQ(incremental_query_text(table, {{"at"}, "id"}, ""),
            "SELECT * FROM `d`.`t` WHERE `d`.`t`.`at` < ? AND ((`d`.`t`.`at` = ? AND "
            "`d`.`t`.`id` > ?) OR `d`.`t`.`at` > ?) ORDER BY `d`.`t`.`at`,`d`.`t`.`id` ASC");
  EXPECT_EQ(incremental_query_text(table, {{"new", "old"}, ""}, "LIMIT 9"),
            "SELECT * FROM `d`.`t` WHERE COALESCE(`d`.`t`.`new`,`d`.`t`.`old`) > ? AND "
            "COALESCE(`d`.`t`.`new`,`d`.`t`.`old`) < ? ORDER BY "
            "COALESCE(`d`.`t`.`new`,`d`.`t`.`old`) ASC LIMIT 9");
}

// With six digits in the offset no row is read again, and an updated one is.
TEST(JdbcSourceModes, ReadEachRowOnceAndAgainWhenItIsUpdated) {
  for (const auto* mode : {"timestamp", "timestamp+incrementing"}) {
    World world(stamped_sql);
    sim::testing::run_program(world.simulation, [mode](sim::Node& node) {
      auto mydb = client_of(node, "mydb");
      sql(mydb, "insert into users(name) values ('a'), ('b')");
      Source source(node);
      ASSERT_TRUE(source.task.start(in_mode(mode)).ok());

      EXPECT_EQ(ids_of(source.task.poll().value()), "1 2 ") << mode;
      EXPECT_EQ(ids_of(source.task.poll().value()), "") << mode;
      sql(mydb, "update users set name = 'new' where id = 1");
      sql(mydb, "insert into users(name) values ('c')");
      EXPECT_EQ(ids_of(source.task.poll().value()), "1 3 ") << mode;
      EXPECT_EQ(ids_of(source.task.poll().value()), "") << mode;
    });
  }
}

// C-JSO-55: five rows T1, T1, T2, T2, T3 from no offset.
TEST(JdbcSourceModes, CountRowsOfOneInstantAsReadTogether) {
  World world(stamped_sql);
  sim::testing::run_program(world.simulation, [](sim::Node& node) {
    auto mydb = client_of(node, "mydb");
    sql(mydb,
        "insert into users(at) values ('1970-01-01 00:00:01'), ('1970-01-01 00:00:01'), "
        "('1970-01-01 00:00:02'), ('1970-01-01 00:00:02'), ('1970-01-01 00:00:03')");
    const auto at = [](int second) {
      return R"({"timestamp_nanos":0,"timestamp":)" + std::to_string(second) + "000} ";
    };
    Source timestamp(node);
    ASSERT_TRUE(timestamp.task.start(in_mode("timestamp")).ok());
    EXPECT_EQ(offsets_of(timestamp.task.poll().value()), "{} " + at(1) + at(1) + at(2) + at(3));

    Source both(node);
    ASSERT_TRUE(both.task.start(in_mode("timestamp+incrementing")).ok());
    EXPECT_EQ(to_json_text(both.task.poll().value()[1].source_offset),
              R"({"timestamp_nanos":0,"incrementing":2,"timestamp":1000})");
  });
}

// C-JSO-40, and a stored offset that counts before it.
TEST(JdbcSourceModes, BeginWhereTheyAreTold) {
  World world(stamped_sql);
  sim::testing::run_program(world.simulation, [](sim::Node& node) {
    auto mydb = client_of(node, "mydb");
    sql(mydb, "insert into users(at) values ('1970-01-01 00:00:01'), ('1970-01-01 00:00:05')");
    const auto read_from = [&node](const std::string& initial, const Json& stored) {
      Source source(node);
      source.stored[R"({"protocol":"1","table":"mydb.users"})"] = stored;
      const auto started =
          source.task.start(in_mode("timestamp", {{"timestamp.initial", initial}}));
      return started.ok() ? ids_of(source.task.poll().value()) : to_string(started.error());
    };

    EXPECT_EQ(read_from("2000", {}), "2 ");
    EXPECT_EQ(read_from("0", {}), "1 2 ");
    EXPECT_EQ(read_from("-1", {}), "");
    EXPECT_EQ(read_from("-1", Json::Object{{"timestamp", 2000}}), "2 ");
  });
}

// C-JSO-35: rows of the running second, and of the configured delay, wait.
TEST(JdbcSourceModes, StayBehindTheDatabasesTime) {
  World world(stamped_sql);
  sim::testing::run_program(world.simulation, [](sim::Node& node) {
    Source source(node);
    ASSERT_TRUE(source.task
                    .start(in_mode("timestamp", {{"timestamp.delay.interval.ms", "60000"},
                                                 {"poll.interval.ms", "1000"}}))
                    .ok());
    auto mydb = client_of(node, "mydb");
    sql(mydb, "insert into users(name) values ('a')");
    const Instant inserted = node.now();

    while (source.task.poll()->empty()) {
    }

    EXPECT_GE(node.now() - inserted, 60s);
    EXPECT_LE(node.now() - inserted, 63s);
  });
}

// C-JSO-38; the texts are the connector's.
TEST(JdbcSourceModes, RefuseColumnsThatMayBeNull) {
  World world("create table users(id int primary key, at datetime null, day date not null);");
  sim::testing::run_program(world.simulation, [](sim::Node& node) {
    const auto refusal = [&node](const Properties& more) {
      Source source(node);
      const auto started = source.task.start(in_mode("timestamp", more));
      if (!started.ok()) return started.error().message;
      auto mydb = client_of(node, "mydb");
      sql(mydb, "replace into users values (1, null, '2000-01-01')");
      const auto polled = source.task.poll();
      return polled.ok() ? std::string("none") : polled.error().message;
    };
    const std::string all_nullable = " on `mydb`.`users` because all of these columns nullable.";

    EXPECT_EQ(refusal({}),
              "Cannot make incremental queries using timestamp columns [at]" + all_nullable);
    EXPECT_EQ(refusal({{"timestamp.column.name", ""}}),
              "Cannot make incremental queries using timestamp columns []" + all_nullable);
    EXPECT_EQ(refusal({{"validate.non.null", "false"}}), "none");
    EXPECT_EQ(refusal({{"timestamp.column.name", "at, day"}}),
              "java.lang.ClassCastException: class java.sql.Date cannot be cast to class "
              "java.sql.Timestamp");
  });
}

}  // namespace
}  // namespace logquake::connect::jdbc_source_modes_test
