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
      "[mysqld]\nsync_binlgo = 1\n  server_id = one\nlower_case_table_names = 1\ngtid_mode = ON\n",
      settings);

  ASSERT_EQ(report.problems.size(), 4U);
  EXPECT_TRUE(report.problems[0].message.ends_with("did you mean \"sync_binlog\"?"));
  EXPECT_EQ(report.problems[1].place, (TextPlace{3, 3, 27}));
  EXPECT_EQ(report.problems[2].kind, SettingRemark::Kind::refused);
  EXPECT_EQ(report.problems[3].kind, SettingRemark::Kind::unknown);  // MySQL's
}

}  // namespace
}  // namespace logquake::database
