#include "models/tools/typed_commands.h"

#include <gtest/gtest.h>

#include "models/tools/tool.h"
#include "sim/base/format.h"

namespace logquake::kafka::tools {
namespace {

/// "kafka-topics[--list][--topic][a b]".
std::string told(std::string_view text) {
  std::string out;
  const auto read = read_commands(text);
  for (const auto& command : read.commands) {
    out += command.tool;
    for (const auto& word : command.words) out += format("[{}]", word.text);
    for (const auto& line : command.input) out += format("<{}", line);
    out += "\n";
  }
  for (const auto& problem : read.problems)
    out += format("{}: {}\n", problem.offset, problem.message);
  return out;
}

TEST(TypedCommands, AreFoundBehindPromptsFoldersAndCarriers) {
  for (const auto* text : {
           "kafka-topics.sh --list",
           "$ bin/kafka-topics.sh --list",
           "[root@kafka-1 kafka]# ./bin/kafka-topics.sh --list",
           "C:\\kafka>bin\\windows\\kafka-topics.bat --list",
           ".\\bin\\windows\\kafka-topics.bat --list",
           "docker exec -it kafka-1 kafka-topics --list",
           "kubectl exec -it kafka-0 -- kafka-topics.sh --list",
           "user@host:~$ sudo /opt/kafka/bin/kafka-topics.sh --list # all of them",
           "# first\n\n  > bin/kafka-topics.sh --list\r\n",
       }) {
    EXPECT_EQ(told(text), "kafka-topics[--list]\n") << text;
  }
}

TEST(TypedCommands, HaveWordsAsAShellReadsThem) {
  EXPECT_EQ(
      told(
          "kafka-topics.sh --create \\\n  --topic 'a b' --config \"x=\\\"1\\\"\" \\\r\n --x=y\\ z"),
      "kafka-topics[--create][--topic][a b][--config][x=\"1\"][--x=y z]\n");
  EXPECT_EQ(told("bin\\windows\\kafka-topics.bat --list ^\n --topic a\\b"),
            "kafka-topics[--list][--topic][a\\b]\n");
  EXPECT_EQ(told("kafka-topics.sh --list; kafka-topics.sh --describe && kafka-topics.sh"),
            "kafka-topics[--list]\nkafka-topics[--describe]\nkafka-topics\n");
}

TEST(TypedCommands, TakeWhatIsTypedIntoAProducer) {
  constexpr auto* expected =
      "kafka-console-producer[--topic][t]<one event\n"
      "kafka-topics[--list]\n";
  EXPECT_EQ(told("$ kafka-console-producer.sh --topic t\n>one event\n^C\n$ kafka-topics.sh --list"),
            expected);
  EXPECT_EQ(told("kafka-console-producer.sh --topic t\none event\nkafka-topics.sh --list"),
            expected);
  EXPECT_EQ(told("echo 'one event' | kafka-console-producer.sh --topic t\nkafka-topics.sh --list"),
            expected);
  EXPECT_EQ(
      told("kafka-console-producer.sh --topic t <<EOF\none event\nEOF\nkafka-topics.sh --list"),
      expected);
  EXPECT_EQ(told("cat <<EOF | kafka-console-producer.sh --topic t\none event\nEOF\n"
                 "kafka-topics.sh --list"),
            expected);
}

TEST(TypedCommands, PauseAndWriteFiles) {
  const auto read = read_commands(
      "echo '{\"version\":1}' > move.json\nsleep 2.5\nkafka-topics.sh --list\ncat > b "
      "<<EOF\nx\nEOF\n"
      "kafka-topics.sh --list");

  ASSERT_EQ(read.commands.size(), 2U);
  EXPECT_EQ(read.commands[0].pause, 2500ms);
  EXPECT_EQ(read.commands[0].files.at("move.json"), "{\"version\":1}\n");
  EXPECT_EQ(read.commands[1].files.at("b"), "x\n");
  EXPECT_EQ(read.commands[1].pause, 0ms);
}

TEST(TypedCommands, SayWhereSomethingIsWrong) {
  EXPECT_EQ(told("hello"),
            "0: expected a command such as \"kafka-topics.sh --list --bootstrap-server "
            "localhost:9092\", found \"hello\"\n");
  EXPECT_EQ(told("kafka-topics.sh --topic $TOPIC"),
            "kafka-topics[--topic][$TOPIC]\n"
            "24: shell variables are not expanded here: write the value itself\n");
  EXPECT_EQ(told("kafka-topics.sh --list \\ \n--topic a"),
            "kafka-topics[--list][--topic][a]\n"
            "23: a space follows this character: a shell would end the command here\n");
  EXPECT_EQ(told("kafka-topics.sh --topic 'a"),
            "kafka-topics[--topic][a]\n24: this quote is never closed\n");
}

// What was printed is often pasted along.
TEST(TypedCommands, PassOverLinesWithoutAPromptWhereOthersHaveOne) {
  const auto read = read_commands("$ kafka-topics.sh --list\norders\n$ kafka-topics.sh --list");

  EXPECT_EQ(read.commands.size(), 2U);
  EXPECT_TRUE(read.problems.empty());
  ASSERT_EQ(read.notices.size(), 1U);
  EXPECT_EQ(read.notices[0].offset, 25U);
}

std::string remarks(std::string_view text) {
  std::string out;
  const auto read = read_commands(text);
  for (const auto& command : read.commands) {
    for (const auto& remark : remarks_on(command))
      out += format("{}{}: {}\n", remark.is_refused ? "!" : "", remark.offset, remark.message);
  }
  return out;
}

TEST(ToolRemarks, NameTheWordThatIsWrong) {
  EXPECT_EQ(remarks("kafka-topics.sh --list --bootstrap-server localhost:9092"), "");
  EXPECT_EQ(
      remarks("kafka-console-consumer.sh --topic t --from-begining"),
      "36: kafka-console-consumer will refuse this: from-begining is not a recognized option; "
      "did you mean \"from-beginning\"?\n");
  EXPECT_EQ(remarks("kafka-topics.sh --create --bootstrap-server localhost:9092"),
            "0: kafka-topics will refuse this: Missing required argument \"[topic]\"\n");
  EXPECT_EQ(remarks("kafka-topic.sh --list"),
            "!0: there is no kafka-topic here; did you mean \"kafka-topics\"?\n");
  EXPECT_EQ(remarks("kafka-topics.sh --list --bootstrap-server b:1 --command-config x"),
            "!46: kafka-topics --command-config is not modelled\n");
  EXPECT_EQ(remarks("kafka-topics.sh --partitions 10001 --create --topic t --bootstrap-server b:1"),
            "!16: --partitions: expected at most 10000, found 10001\n");
}

}  // namespace
}  // namespace logquake::kafka::tools
