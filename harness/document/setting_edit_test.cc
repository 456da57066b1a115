#include "harness/document/setting_edit.h"

#include <gtest/gtest.h>

#include "harness/document/table_reader.h"

namespace logquake::scenario::setting_edit_test {
namespace {

std::string edited(const std::string& text, std::string_view name, std::string_view value) {
  auto own = Value::of_text(text);
  EXPECT_EQ(set_in_text(own, name, value), "");
  return own.text();
}

TEST(SettingEdit, ReplacesOrAddsAMemberOfJson) {
  EXPECT_EQ(edited(R"({"name": "a", "config": {"q": "\"a\": }", "a": 1}})", "a", "2"),
            R"({"name": "a", "config": {"q": "\"a\": }", "a": "2"}})");
  EXPECT_EQ(edited(R"({"name": "n", "config": {}})", "a", "x\\y"),
            R"({"name": "n", "config": {"a": "x\\y"}})");
  EXPECT_EQ(edited("curl ${HOST} \\\n -d '{ // \"a\": 0\n\"b\": [1, 2]}'", "a", "it's"),
            "curl ${HOST} \\\n -d '{\"a\": \"it\\u0027s\",  // \"a\": 0\n\"b\": [1, 2]}'");
}

TEST(SettingEdit, LeavesJsonInAPropertyAlone) {
  EXPECT_EQ(edited(R"(b={"a": 1})", "a", "2"), "b={\"a\": 1}\na=2\n");
}

TEST(SettingEdit, ReplacesAllOfAContinuedLine) {
  EXPECT_EQ(edited("a=1,\\\n  2\nb=x \\\n a y\n", "a", "3"), "a=3\nb=x \\\n a y\n");
}

TEST(SettingEdit, WinsOverALaterSpelling) {
  EXPECT_EQ(edited("sync_binlog=1\nsync-binlog=0\n", "sync_binlog", "5"),
            "sync-binlog=0\nsync_binlog=5\n");
  EXPECT_EQ(edited("a.b=1\nKAFKA_A_B=2\n", "a.b", "3"), "KAFKA_A_B=2\na.b=3\n");
}

TEST(SettingEdit, WritesAnOptionWhereTheServerReadsIt) {
  EXPECT_EQ(edited("[mysqld]\n[client]\nport=1\n", "port", "2"),
            "[mysqld]\n[client]\nport=1\n[mysqld]\nport=2\n");
}

TEST(SettingEdit, KeepsTheLinesOfOtherSettings) {
  auto text = Value::of_text("a=1\na=2\nb=3\n");
  text.text_place = {10, 1};

  ASSERT_EQ(set_in_text(text, "a", "long"), "");

  EXPECT_EQ(placed(text).file_at(0), overridden_file);
  EXPECT_EQ(placed(text).file_at(text.text().find('b')), "");
  EXPECT_EQ(placed(text).place_at(text.text().find('b')).line, 12);
}

}  // namespace
}  // namespace logquake::scenario::setting_edit_test
