#include "models/database/execution/script.h"

#include <gtest/gtest.h>

#include <string>

namespace logquake::database {
namespace {

TEST(InitialSql, IsCheckedWithoutASimulation) {
  const std::string users =
      "create table users(id int auto_increment primary key, user_id varchar(20) not null);";

  const SqlStatus sound = check_initial({{.name = "mydb", .sql = users}});
  const SqlStatus broken =
      check_initial({{.name = "mydb", .sql = users + "\n\ninsert into users\nvalus (1)"}});
  const SqlStatus wrong = check_initial(
      {{.name = "mydb", .sql = "create table t(id int);\n  insert into t values (1, 2);"}});

  EXPECT_TRUE(sound.ok());
  ASSERT_FALSE(broken.ok());
  EXPECT_EQ(broken.error().number(), 1064);
  EXPECT_EQ(broken.error().line, 4);
  EXPECT_EQ(broken.error().column, 1);
  ASSERT_FALSE(wrong.ok());
  EXPECT_EQ(to_string(wrong.error()),
            "ERROR 1136 (21S01): database mydb: Column count doesn't match value count at row 1");
  EXPECT_EQ(wrong.error().line, 2);
  EXPECT_EQ(wrong.error().column, 3);
}

TEST(InitialSql, IsNotToldThatWhatEveryServerHasDoesNotExist) {
  for (const auto* sql : {"create table t select * from information_schema.engines",
                          "delete from mysql.user", "use performance_schema"}) {
    const SqlStatus checked = check_initial({{.name = "mydb", .sql = sql}});
    ASSERT_FALSE(checked.ok());
    EXPECT_EQ(checked.error().number(), 1235) << sql;
  }
}

}  // namespace
}  // namespace logquake::database
