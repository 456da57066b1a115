#include "models/database/server/my_cnf.h"

#include <gtest/gtest.h>

#include "models/database/server/database_testing.h"

namespace logquake::database {
namespace {

TEST(MyCnf, IsObeyedAsPeopleSaveIt) {
  ServerSettings settings{.databases = {{.name = "d"}}};

  const auto report = read_my_cnf(
      "\xEF\xBB\xBF[client]\r\nport = 3307\r\n[mysqld]\r\n# for Debezium\r\nserver-id = 223344\r\n"
      "log_bin = /var/log/mysql/mysql-bin.log\r\n  binlog-format=row  # not "
      "MIXED\r\nbinlog_row_image = full\r\n"
      "max_binlog_size = 100M\r\nskip-host-cache\r\nskip-name-resolve\r\ndefault-time-zone = "
      "'+09:00'\r\n"
      "character-set-server = utf8\r\ntransaction-isolation = READ-COMMITTED\r\nsql_mode = \"\"\r\n"
      "[mariadb]\r\ninnodb_flush_log_at_trx_commit = 2\r\nloose-anything = 1\r\n",
      settings);

  EXPECT_TRUE(report.ok());
  EXPECT_EQ(report.notices.size(), 4U);
  DatabaseWorld(settings).run([](sim::Node& node) {
    EXPECT_EQ(brief(connected(node).execute(
                  "select @@server_id, @@log_bin_basename, @@binlog_format, @@max_binlog_size, "
                  "timestampdiff(hour, utc_timestamp(), now()), @@character_set_server, "
                  "@@tx_isolation, @@sql_mode, @@innodb_flush_log_at_trx_commit")),
              "223344,/var/lib/mysql/mysql-bin,ROW,104857600,9,utf8mb3,READ-COMMITTED,,2");
  });
}

TEST(MyCnf, TellsEveryProblemWithItsPlace) {
  ServerSettings settings;

  const auto report = read_my_cnf(
      "[mysqld]\nsync_binlgo = 1\n  server_id = one\nlower_case_table_names = 1\ngtid_mod = ON\n",
      settings);

  ASSERT_EQ(report.problems.size(), 4U);
  EXPECT_TRUE(report.problems[0].message.ends_with("did you mean \"sync_binlog\"?"));
  EXPECT_EQ(report.problems[1].place, (TextPlace{3, 3, 27}));
  EXPECT_EQ(report.problems[2].kind, SettingRemark::Kind::refused);
  EXPECT_EQ(report.problems[3].kind, SettingRemark::Kind::unknown);
  EXPECT_TRUE(report.problems[3].message.ends_with("did you mean \"gtid_mode\"?"));
}

TEST(MyCnf, TakesMySqlOptionsAndDefaultsWithOneNotice) {
  ServerSettings settings;

  const auto report = read_my_cnf(
      "!includedir /etc/mysql/conf.d/\n[mysqld]\nlog-bin\ngtid-mode=ON\nenforce-gtid-consistency\n"
      "mysql-native-password=ON\nskip-mysqlx\nlog_replica_updates\nskip-replica-start\n"
      "rpl_semi_sync_source_enabled=1\nsuper_read_only\nread_only=0\nmax_binlog_size=2G\n"
      "[mysqld-8.0]\ncollation-server=utf8mb4_0900_ai_ci\nbinlog_expire_logs_seconds=31536000\n",
      settings);

  ASSERT_TRUE(report.ok());
  ASSERT_EQ(report.notices.size(), 1U);
  for (const auto* named : {"!includedir", "mysqlx", "collation_server", "sync_binlog=1"})
    EXPECT_NE(report.notices[0].message.find(named), std::string::npos) << named;
  EXPECT_EQ(settings.binlog->format, "ROW");
  EXPECT_EQ(settings.binlog->groups_between_syncs, 1);
  EXPECT_EQ(settings.binlog->expire_seconds, 31'536'000);
  EXPECT_EQ(settings.binlog->file_bytes, 1 << 30);
  EXPECT_TRUE(settings.replication.logs_updates);
  EXPECT_TRUE(settings.replication.awaits_before_commit);
  EXPECT_TRUE(settings.replication.is_read_only);
  EXPECT_FALSE(settings.replication.starts_itself);
}

TEST(MyCnf, LetsTheLastLineWin) {
  ServerSettings settings;

  const auto report = read_my_cnf(
      "[mysqld]\nlog_bin=binlog\nbinlog_row_image=minimal\nlog_slave_updates=1\nskip-slave-start\n"
      "[mysqld]\ndisable-log-bin\nbinlog-row-image=FULL\nlog_replica_updates=0\nskip-slave-start="
      "0\n",
      settings);

  EXPECT_TRUE(report.ok());
  EXPECT_TRUE(report.notices.empty());
  EXPECT_FALSE(settings.binlog);
  EXPECT_FALSE(settings.replication.logs_updates);
  EXPECT_TRUE(settings.replication.starts_itself);
}

TEST(MyCnf, TakesNamedTimeZones) {
  ServerSettings settings;

  EXPECT_TRUE(read_my_cnf("default-time-zone=asia/seoul", settings).notices.empty());
  EXPECT_EQ(settings.zone_offset_seconds, 9 * 3600);
  EXPECT_EQ(read_my_cnf("default-time-zone=America/New_York", settings).notices.size(), 1U);
  EXPECT_EQ(settings.zone_offset_seconds, -5 * 3600);
}

TEST(MyCnf, RefusesOnlyWhatWouldChangeAVerdict) {
  const auto is_taken = [](const char* text,
                           const char* sql = "CREATE TABLE IF NOT EXISTS t (Id INT)") {
    ServerSettings settings{.databases = {{"a", sql}, {"b", ""}}};
    return read_my_cnf(text, settings).ok();
  };

  for (const auto* text :
       {"binlog-do-db=a\nbinlog-do-db=b", "binlog-ignore-db=mysql", "port=3307",
        "wait_timeout=3600", "init-connect='SET NAMES utf8mb4'", "lower_case_table_names=1",
        "binlog_checksum=NONE", "innodb_large_prefix=1",
        "default-authentication-plugin=mysql_native_password",
        "skip-character-set-client-handshake"})
    EXPECT_TRUE(is_taken(text)) << text;
  for (const auto* text :
       {"binlog-do-db=a", "binlog-ignore-db=b", "wait_timeout=5", "init-connect='SET autocommit=0'",
        "binlog_row_image=MINIMAL", "binlog_row_value_options=PARTIAL_JSON",
        "replica_skip_errors=all", "collation_server=utf8mb4_0900_as_cs",
        "rpl_semi_sync_source_enabeld=1", "default_time_zone=Mars/Base",
        "rpl_semi_sync_source_wait_for_replica_count=2", "[mysqld-5.7]\n[mysqld-8.0]"})
    EXPECT_FALSE(is_taken(text)) << text;
  EXPECT_FALSE(is_taken("lower_case_table_names=1", "create table a.Orders (id int)"));
}

}  // namespace
}  // namespace logquake::database
