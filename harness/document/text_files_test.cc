#include "harness/document/text_files.h"

#include <gtest/gtest.h>

#include <fstream>

#include "harness/document/document.h"
#include "harness/document/table_reader.h"
#include "sim/testing/scratch_folder.h"

namespace logquake::scenario {
namespace {

class TextFiles : public ::testing::Test {
 protected:
  void write(const std::string& name, const std::string& text) {
    std::ofstream(folder_ / name, std::ios::binary) << text;
  }
  Value read(const std::string& text) {
    auto document = parse_document(text, problems_);
    EXPECT_TRUE(document.has_value()) << problems_.to_text();
    read_text_files(*document, {"cluster.properties", "database.*.sql", "connector.*.json"},
                    problems_);
    return document.value_or(Value());
  }
  std::string told() const {
    auto text = problems_.to_text();
    const auto path = folder_ / "";
    for (auto at = text.find(path); at != std::string::npos; at = text.find(path, at))
      text.erase(at, path.size());
    return text;
  }

  sim::testing::ScratchFolder folder_{"text-files"};
  Problems problems_{folder_ / "mine.toml"};
};

TEST_F(TextFiles, StandWhereTheirNamesStood) {
  write("server.properties", "\xef\xbb\xbfnum.partitions=3\r\n");
  write("dump.mysql", "create table t(id int);\n");

  const auto document =
      read("[cluster]\nproperties = 'server.properties'\n[[database]]\nsql_file = 'dump.mysql'\n");

  EXPECT_EQ(told(), "");
  EXPECT_EQ(document.find("cluster")->find("properties")->text(), "num.partitions=3\n");
  const auto& database = document.find("database")->elements().front();
  EXPECT_EQ(database.find("sql")->text(), "create table t(id int);\n");
  EXPECT_EQ(database.find("sql_file"), nullptr);
}

TEST_F(TextFiles, MayBeNamedInAListWithoutTables) {
  write("source.json", "{}");
  write("sink.properties", "name=sink");

  const auto document = read("connector = ['source.json', 'sink.properties']\n");

  const auto& connectors = document.find("connector")->elements();
  ASSERT_EQ(connectors.size(), 2U);
  EXPECT_EQ(connectors[0].find("json")->text(), "{}");
  EXPECT_EQ(connectors[1].find("json")->text(), "name=sink");
}

TEST_F(TextFiles, MayBeSavedAsUtf16) {
  write("little.sql", std::string("\xff\xfe"
                                  "a\0"
                                  "\x5c\xd5"
                                  "\n\0"
                                  "\x3d\xd8\x00\xde",
                                  12));
  write("big.sql", std::string("\xfe\xff"
                               "\0b"
                               "\0\xeb",
                               6));

  const auto document = read("[[database]]\nsql = 'little.sql'\n[[database]]\nsql = 'big.sql'\n");

  EXPECT_EQ(told(), "");
  const auto& databases = document.find("database")->elements();
  EXPECT_EQ(databases[0].find("sql")->text(), "a한\n😀");
  EXPECT_EQ(databases[1].find("sql")->text(), "bë");
}

TEST_F(TextFiles, LeaveTextsAlone) {
  const auto document = read("[cluster]\nproperties = 'log.dirs=server.properties'\n");

  EXPECT_EQ(document.find("cluster")->find("properties")->text(), "log.dirs=server.properties");
}

TEST_F(TextFiles, TellProblemsWhereTheFileHasThem) {
  write("schema.sql", "create table t(\n  id int,\n  name text);\n");
  const auto document = read("[[database]]\nsql = 'schema.sql'\n");
  const auto sql = placed(*document.find("database")->elements().front().find("sql"));

  sql.add_problem(problems_, sql.text.find("name"), "no such name");

  EXPECT_EQ(told(), "schema.sql:3:3: no such name\n");
}

TEST_F(TextFiles, ThatCannotBeReadAreProblems) {
  write("latin.sql", "-- \x01t\xe9\n");

  (void)read(
      "[cluster]\nproperties = 'none.properties'\n[[database]]\nsql = 'latin.sql'\n"
      "[[database]]\nsql = 'select 1'\nsql_file = 'latin.sql'\n");

  EXPECT_EQ(told(),
            "mine.toml:2:14: cluster.properties: none.properties: cannot be read: No such file or "
            "directory\n"
            "mine.toml:4:7: database.0.sql: latin.sql:1:4: expected text in UTF-8, found the byte "
            "0x01; remove this control character\n"
            "mine.toml:7:12: database.1.sql_file: expected either sql or sql_file, found "
            "both\n");
}

}  // namespace
}  // namespace logquake::scenario
