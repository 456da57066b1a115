#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <sstream>

#include "models/database/server/database_testing.h"
#include "models/database/server/my_cnf.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

/// Plays the lines of testdata/replicas.txt.
class ReplicaStory {
 public:
  /// The answer, where the line has one.
  std::string play(const std::string& line) {
    std::istringstream words(line);
    std::string word;
    std::string rest;
    std::getline(words >> word >> std::ws, rest);
    if (word == "server") {
      add_server(rest);
    } else if (word == "wait") {
      pass(static_cast<int>(std::stod(rest) * 1000) * 1ms);
    } else if (word == "kill") {
      simulation_.crash_process(simulation_.node(rest).id());
    } else if (word == "start") {
      simulation_.restart(simulation_.node(rest).id());
      pass(500ms);
    } else if (!word.empty() && word != "#" && word != "==") {
      return ask(word, rest);
    }
    return {};
  }

 private:
  void pass(Duration time) { static_cast<void>(simulation_.run_for(time)); }

  void add_server(std::string options) {
    const std::string name = options.substr(0, 1);
    std::ranges::replace(options, ' ', '\n');
    ServerSettings settings{.users = {{"root", ""}}};
    EXPECT_TRUE(read_my_cnf(options.substr(1), settings).ok()) << options;
    simulation_.add_node(name, [settings](sim::Node& node) { run_database(node, settings); },
                         {.restarts_itself = false});
    pass(500ms);
  }

  std::string ask(const std::string& who, const std::string& text) {
    const auto bar = text.find(" | ");
    std::optional<std::string> answer;
    const auto program = [&](sim::Node& node) {
      auto client = DatabaseClient::connect(
          node,
          {.address = {who.substr(0, 1), 3306}, .user = who.size() > 1 ? who.substr(2) : "root"});
      const auto result = client ? client->execute(text.substr(0, bar)) : client.error();
      answer = result ? as_recorded(*result, bar == text.npos ? "" : text.substr(bar + 3))
                      : format("error {} {}", result.error().number(), result.error().message);
    };
    // As long as "localhost", which stands in the events of GRANT.
    simulation_.add_node(format("client{:03}", ++clients_), program, {.restarts_itself = false});
    static_cast<void>(simulation_.run_until([&] { return answer.has_value(); }, 1h));
    return answer.value_or("no answer");
  }

  static std::string as_recorded(const ResultSet& result, const std::string& wanted) {
    std::vector<std::string> labels;
    for (const ResultColumn& column : result.columns) labels.push_back(column.label);
    if (wanted == "*") return logquake::joined(labels, ",");
    std::vector<std::string> rows;
    for (const Row& row : result.rows) {
      std::vector<std::string> values;
      std::istringstream names(wanted);
      for (std::string name; names >> name;)
        values.push_back(to_string(
            row.at(static_cast<std::size_t>(std::ranges::find(labels, name) - labels.begin()))));
      for (std::size_t i = 0; wanted.empty() && i < row.size(); ++i)
        values.push_back(to_string(row[i]));
      std::string line;
      for (const std::string& value : values) line += "," + value;
      rows.push_back(line.substr(1));
    }
    return rows.empty() ? "ok" : logquake::joined(rows, ";");
  }

  sim::Simulation simulation_{sim::Options{}};
  int clients_ = 0;
};

TEST(Replicas, AnswerAsRealOnes) {  // C-DB-70 to 74
  std::ifstream file(LOGQUAKE_SOURCE_DIR + "/models/database/testdata/replicas.txt");
  std::optional<ReplicaStory> story(std::in_place);
  int answers = 0;
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with("==")) story.emplace();
    const auto arrow = line.find(" => ");
    const std::string answer = story->play(line.substr(0, arrow));
    if (arrow == line.npos) continue;
    EXPECT_EQ(answer, line.substr(arrow + 4)) << line.substr(0, arrow);
    ++answers;
  }
  EXPECT_GT(answers, 100);
}

/// Whether a row is seen while its commit waits for a replica that never comes.
std::string rows_seen_during_the_wait(bool awaits_before_commit) {
  ServerSettings settings{.databases = {{.name = "d", .sql = "create table t(id int primary key)"}},
                          .binlog = BinlogSettings{}};
  settings.replication = {.awaits_replicas = true, .awaits_before_commit = awaits_before_commit};
  std::string seen;
  DatabaseWorld(settings).run([&](sim::Node& node) {
    Speaker writer(node, "writer");
    Speaker reader(node, "reader");
    EXPECT_EQ(writer("insert into t values (1)"), "waits");
    seen = reader("select count(*) from t");
    EXPECT_EQ(writer.answer(9s), "waits");
    EXPECT_NE(writer.answer(1s), "waits");
    node.exit("done");
  });
  return seen;
}

TEST(SemiSync, ShowsARowBeforeAReplicaHasItOnlyAfterCommit) {  // C-DB-72, N-C73
  EXPECT_EQ(rows_seen_during_the_wait(false), "1");
  EXPECT_EQ(rows_seen_during_the_wait(true), "0");
}

}  // namespace
}  // namespace logquake::database
