// No password is in any output, and runs still come back.
#include <nlohmann/json.hpp>

#include "commands/cli/command_line_testing.h"
#include "scenarios/platform/kafka_kit.h"

namespace logquake::scenario {
namespace {

class Passwords : public testing::CommandLineTest {
 protected:
  Passwords() : CommandLineTest(Catalog()) {
    catalog_.add(kafka_kit());
    write("s.toml", R"toml(about = "Logs in with SECRET-{json."
length = "4s"
cluster = { brokers = 1, properties = "offsets.topic.replication.factor=1" }
connect = {}
[[database]]
name = "shop"
sql = '''
create table orders (id int auto_increment primary key, c text);
create user 'c'@'%' identified by "SECRET-sql";
'''
[[connector]]
json = '''
{"name": "a", "config": {"connector.class": "JdbcSourceConnector", "mode": "bulk", "topic.prefix": "a-",
 "connection.url": "jdbc:mysql://localhost:3306/shop", "connection.user": "a", "connection.password": "SECRET-{json"}}
'''
[[workload]]
type = "sql"
database = "shop"
user = "c"
every = "1s"
statement = "insert into orders (c) values ('c{n}')"
[[workload]]
type = "commands"
run = "curl -s localhost:8083/connectors/a/config"
[[expect]]
checker = "counts"
fact = "database.row-inserted"
most = 2
)toml");
  }
  void expect_clean(const std::vector<std::string>& words, int code) {
    const auto answer = ask(words);
    EXPECT_EQ(answer.code, code) << words[0] << ": " << answer.err;
    EXPECT_EQ((answer.out + answer.err).find("SECRET"), std::string::npos) << words[0];
  }
  static std::string result_field(const std::string& run, const std::string& field) {
    return nlohmann::json::parse(testing::content_of(run + "/result.json")).at(field);
  }
};

TEST_F(Passwords, AreOnlyInTheStoredScenario) {
  const std::string set = "database.0.password=SECRET-set";
  expect_clean({"check", "s.toml", "--set", "length=SECRET-sql"}, 4);
  expect_clean(
      {"run", "s.toml", "--set", set, "--full", "--trace", "--log", "info", "--out", "out/r"}, 1);
  expect_clean({"hunt", "s.toml", "--set", set, "--seeds", "1..1", "--out", "out/h"}, 1);
  expect_clean({"hunt", "--resume", "out/h"}, 1);
  expect_clean({"hunt", "s.toml", "--resume", "out/h"}, 1);
  expect_clean({"replay", "out/h", "--out", "out/again"}, 1);
  expect_clean({"replay", result_field("out/r", "name"), "--out", "out/named"}, 1);
  expect_clean({"diff", "out/r", "out/named", "--html", "out/diff.html"}, 0);

  EXPECT_EQ(result_field("out/again", "fingerprint"), result_field("out/r", "fingerprint"));
  EXPECT_NE(testing::content_of("out/again/trace.jsonl").find(R"(connection.password\":\"***)"),
            std::string::npos);
  for (const auto& file : std::filesystem::recursive_directory_iterator("out")) {
    if (!file.is_regular_file() || file.path().filename() == "scenario.toml") continue;
    EXPECT_EQ(testing::content_of(file).find("SECRET"), std::string::npos) << file.path();
  }
}

TEST_F(Passwords, ThatTheFileHasTooComeBackFromARunsName) {
  expect_clean({"run", "s.toml", "--set", "workload.0.password=SECRET-sql", "--out", "r"}, 1);
  expect_clean({"replay", result_field("r", "name"), "--out", "again"}, 1);

  EXPECT_EQ(result_field("again", "content_hash"), result_field("r", "content_hash"));
}

}  // namespace
}  // namespace logquake::scenario
