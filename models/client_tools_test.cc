// Kafka's tools against a simulated cluster: they print what the real ones printed, which
// models/tools/testdata keeps.
#include <gtest/gtest.h>

#include <fstream>
#include <functional>
#include <iterator>
#include <regex>
#include <string>

#include "models/cluster.h"
#include "models/tools/tool.h"
#include "sim/base/format.h"
#include "sim/testing/golden_file.h"

namespace logquake::kafka::tools {
namespace {

const std::string recordings = LOGQUAKE_SOURCE_DIR + "/models/tools/testdata/";

/// Does it at a terminal of a cluster whose three brokers are up.
void at_terminal(const std::function<void(const Terminal&)>& work) {
  sim::Simulation simulation;
  const Cluster cluster({.brokers = 3});
  cluster.place(simulation);
  bool is_done = false;
  const std::string servers = "broker-1:9092,broker-2:9092,broker-3:9092";
  simulation.add_node("terminal-1", [&](sim::Node& node) {
    for (std::size_t there = 0; there < 3; node.sleep_for(1s)) {
      auto admin = Admin::create(node, {{"bootstrap.servers", servers}});
      const auto brokers = admin->brokers();
      there = brokers ? brokers->size() : 0;
    }
    work({node, [&](const std::string&) { return servers; }, [] { return false; }});
    is_done = true;
    node.sleep_for(24h);
  });

  EXPECT_EQ(simulation.run_until([&] { return is_done; }, 3600s).reason,
            sim::Stop::Reason::condition);
}

/// Without what differs from run to run.
std::string masked(std::string text) {
  text = std::regex_replace(text, std::regex(R"(\[\d{4}-\d\d-\d\d [^\]]*\])"), "[TIME]");
  text = std::regex_replace(text, std::regex(R"(\S+:\d+ \(\d\) +)"), "COORDINATOR ");
  return std::regex_replace(text, std::regex(R"(TopicId: \S+)"), "TopicId: ID");
}

std::string transcript_of(const TypedCommand& command, const ToolAnswer& answer) {
  auto text = format("$ {}\n", command.shown);
  for (const auto& line : command.input) text += format("< {}\n", line);
  text += masked(answer.printed);
  return answer.exit_code == 0 ? text : format("{}[exit {}]\n", text, answer.exit_code);
}

/// The commands of a recording, typed again: their transcript is the recording.
void expect_recorded(const std::string& name) {
  std::ifstream file(recordings + name);
  const std::string recorded{std::istreambuf_iterator<char>(file), {}};
  std::string transcript = recorded.substr(0, recorded.find('$'));
  std::string typed;
  for (std::size_t begin = 0; begin < recorded.size();) {
    const auto end = recorded.find('\n', begin) + 1;
    const auto line = recorded.substr(begin, end - begin);
    if (line.starts_with("$ ")) typed += line;
    if (line.starts_with("< ")) typed += ">" + line.substr(2);
    begin = end;
  }
  const auto read = read_commands(typed);
  ASSERT_TRUE(read.problems.empty()) << read.problems.front().message;

  at_terminal([&](const Terminal& terminal) {
    for (const auto& command : read.commands) {
      terminal.node.sleep_for(1s);  // as long as the real tools take to start
      transcript += transcript_of(command, run_tool(command, terminal));
    }
  });

  sim::testing::expect_golden(recordings + name, transcript);
}

TEST(ClientTools, TellOfTopicsAsTheRealOneDoes) { expect_recorded("kafka-topics.txt"); }

TEST(ClientTools, ReadAndWriteAsTheRealOnesDo) { expect_recorded("console.txt"); }

// K-OPS-71, K-OPS-72.
TEST(ClientTools, DealWithGroupsAsTheRealOneDoes) { expect_recorded("kafka-consumer-groups.txt"); }

TEST(ClientTools, ChangeSettingsAndLeadersAsTheRealOnesDo) { expect_recorded("settings.txt"); }

/// What the last of the commands prints; the others prepare for it.
std::string printed_last(std::string_view typed) {
  std::string printed;
  const auto read = read_commands(typed);
  EXPECT_TRUE(read.problems.empty());
  at_terminal([&](const Terminal& terminal) {
    for (const auto& command : read.commands) {
      terminal.node.sleep_for(command.pause + 1s);
      printed = run_tool(command, terminal).printed;
    }
  });
  return printed;
}

constexpr std::string_view a_move = R"(
kafka-topics.sh --create --topic moved --replica-assignment 3:2,1:3 --bootstrap-server localhost:9092
cat > move.json <<EOF
{"partitions": [{"topic": "moved", "partition": 0, "replicas": [2,3]},
                {"topic": "moved", "partition": 1, "replicas": [1,3]}], "version":1}
EOF
kafka-reassign-partitions.sh --reassignment-json-file move.json --execute --bootstrap-server localhost:9092
)";

TEST(ClientTools, MovePartitionsAsTheRealOneDoes) {
  EXPECT_EQ(printed_last(a_move), R"(Current partition replica assignment

{"version":1,"partitions":[{"topic":"moved","partition":0,"replicas":[3,2],"log_dirs":["any","any"]},{"topic":"moved","partition":1,"replicas":[1,3],"log_dirs":["any","any"]}]}

Save this to use as the --reassignment-json-file option during rollback
Successfully started partition reassignments for moved-0,moved-1
)");
  EXPECT_EQ(
      printed_last(std::string(a_move) +
                   "sleep 30\nkafka-reassign-partitions.sh --reassignment-json-file move.json "
                   "--verify --bootstrap-server localhost:9092"),
      R"(Status of partition reassignment:
Reassignment of partition moved-0 is completed.
Reassignment of partition moved-1 is completed.

Clearing broker-level throttles on brokers 1,2,3
Clearing topic-level throttles on topic moved
)");
}

TEST(ClientTools, DeleteRecordsAsTheRealOneDoes) {
  EXPECT_EQ(printed_last(R"(
kafka-topics.sh --create --topic events --partitions 1 --bootstrap-server localhost:9092
printf 'a\nb\nc\n' | kafka-console-producer.sh --topic events --bootstrap-server localhost:9092
echo '{"partitions":[{"topic":"events","partition":0,"offset":2}],"version":1}' > delete.json
kafka-delete-records.sh --offset-json-file delete.json --bootstrap-server localhost:9092
)"),
            "Executing records delete operation\nRecords delete operation completed:\npartition: "
            "events-0\tlow_watermark: 2\n");
}

}  // namespace
}  // namespace logquake::kafka::tools
