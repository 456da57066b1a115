#include "models/database/server/binlog_sender.h"

#include <gtest/gtest.h>

#include "models/database/server/database_testing.h"

namespace logquake::database {
namespace {

ServerSettings logging_server(std::int64_t sync_binlog = 1) {
  return {.databases = {{.name = "d", .sql = "create table t(id int primary key)"}},
          .binlog = BinlogSettings{.groups_between_syncs = sync_binlog}};
}

/// The ids of the groups that come until it is quiet; then the error's number, if there is one.
std::string groups_read(DatabaseClient& reader) {
  std::string ids;
  while (true) {
    const auto events = reader.read_binlog(1s);
    if (!events) return ids + std::to_string(events.error().number());
    if (!*events) return ids;
    for (const BinlogEvent& event : **events) {
      if (const auto* begin = event.as<GtidEvent>()) ids += to_string(begin->gtid) + " ";
    }
  }
}

DatabaseClient reading(sim::Node& node, const BinlogDump& dump) {
  auto reader = connected(node);
  EXPECT_TRUE(reader.request_binlog(dump).ok());
  return reader;
}

void execute_all(DatabaseClient& client, std::initializer_list<const char*> statements) {
  for (const char* sql : statements) EXPECT_TRUE(client.execute(sql).ok()) << sql;
}

TEST(BinlogSender, SendsWhatIsThereAndThenWhatComesAcrossFiles) {  // C-DB-48, 53
  DatabaseWorld(logging_server()).run([](sim::Node& node) {
    auto reader = reading(node, {.server_id = 7});
    EXPECT_EQ(groups_read(reader), "0-1-1 0-1-2 ");
    auto writer = connected(node);

    execute_all(writer, {"insert into t values (1)", "flush binary logs",
                         "insert into t values (2)", "begin", "insert into t values (3)"});

    EXPECT_EQ(groups_read(reader), "0-1-3 0-1-4 ");
    auto later = reading(node, {.server_id = 8, .after = "0-1-2"});
    EXPECT_EQ(groups_read(later), "0-1-3 0-1-4 ");
  });
}

TEST(BinlogSender, DropsAReaderWhenAnotherComesWithItsServerId) {  // C-DBZ-48
  DatabaseWorld(logging_server()).run([](sim::Node& node) {
    auto first = reading(node, {.server_id = 7, .after = "0-1-2"});
    EXPECT_EQ(groups_read(first), "");

    auto second = reading(node, {.server_id = 7, .after = "0-1-2"});

    EXPECT_EQ(groups_read(first), "4052");
    EXPECT_EQ(groups_read(second), "");
  });
}

TEST(BinlogSender, RefusesWhatWasPurgedAlsoAfterAPowerLoss) {  // C-DB-63, 64
  DatabaseWorld world(logging_server());
  world.run([](sim::Node& node) {
    auto client = connected(node);
    execute_all(client, {"flush logs", "purge binary logs to 'mysqld-bin.000002'",
                         "insert into t values (1)"});
  });

  world.lose_power_and_restart();

  world.run([](sim::Node& node) {
    EXPECT_EQ(brief(connected(node).execute("show binary logs")),
              "mysqld-bin.000002,586;mysqld-bin.000003,343");
    auto reader = reading(node, {.server_id = 7, .file = "mysqld-bin.000001"});
    EXPECT_EQ(groups_read(reader), "1236");
  });
}

// C-DB-62: the default, sync_binlog=0, lets a power loss part the tables and their log.
TEST(BinlogFiles, KeepEveryCommitThroughAPowerLossOnlyIfTheyAreSynced) {
  for (const std::int64_t sync_binlog : {0, 1}) {
    DatabaseWorld world(logging_server(sync_binlog));
    world.run([](sim::Node& node) {
      auto client = connected(node);
      execute_all(client, {"insert into t values (1)"});
      node.sleep_for(2s);
    });

    world.simulation.lose_power(world.server, {}, sim::PowerFate::lost);
    world.simulation.restart(world.server);

    world.run([&](sim::Node& node) {
      EXPECT_EQ(brief(connected(node).execute("select count(*), @@gtid_binlog_pos from t")),
                sync_binlog == 1 ? "1,0-1-3" : "1,0-1-2");
    });
  }
}

TEST(ReadLocks, OfTablesKeepWritersOutAndTimeOutAsTheSessionSays) {  // C-DB-36, C-DBZ-34
  DatabaseWorld(logging_server()).run([](sim::Node& node) {
    auto reader = connected(node);
    auto writer = connected(node);
    execute_all(writer, {"set session lock_wait_timeout = 3"});
    execute_all(reader, {"flush tables t with read lock"});
    const Instant before = node.now();

    EXPECT_EQ(brief(reader.execute("insert into t values (1)")), "error 1099");
    EXPECT_EQ(brief(writer.execute("select count(*) from t")), "0");
    EXPECT_EQ(brief(writer.execute("insert into t values (1)")), "error 1205");

    EXPECT_EQ((node.now() - before) / 1s, 3);
    execute_all(reader, {"unlock tables", "flush tables with read lock"});
    EXPECT_EQ(brief(reader.execute("insert into t values (1)")), "error 1223");
    reader.close();
    EXPECT_EQ(brief(writer.execute("insert into t values (1)")), "ok 1");
  });
}

}  // namespace
}  // namespace logquake::database
