#include "scenarios/platform/kafka_keys.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <set>
#include <string>

#include "harness/document/document.h"
#include "harness/scenario/scenario.h"
#include "scenarios/platform/kafka_checkers.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/platform/kafka_setup.h"
#include "scenarios/platform/kafka_workloads.h"
#include "sim/base/format.h"
#include "sim/testing/golden_file.h"

namespace logquake::scenario {
namespace {

// ---- the page ----

constexpr std::string_view introduction =
    R"(# Kafka scenarios: every key

A file for the Kafka platform has these tables beside the [keys that every scenario
has](writing-a-scenario.md#the-keys-that-every-scenario-has). `examples/first-pipeline.toml` is one to copy and change;
`logquake check FILE` finds what is wrong with yours, all at once and with its place.

**Values.** A duration is a text such as `"250ms"`, `"30s"` or `"5m"`. Where a file's name may stand, it is relative to
the scenario's folder: `properties = "server.properties"`, `sql = "schema.sql"`; for a name without an ending write
`sql_file = "dump"`. Such a file may be far longer than a scenario, as the dumps of mysqldump and phpMyAdmin are, and
runs keep its text, so that `replay` needs the file no more. Connectors from files need no table: `connector =
["source.json", "sink.properties"]` at the top. Byte order marks and Windows line ends do no harm.

**Settings** of brokers, topics, clients, workers and connectors have the real systems' names, defaults and units.
Variables of a container's environment (`KAFKA_NUM_PARTITIONS=3`, `CONNECT_GROUP_ID: a`) count as the settings that they
stand for. Compose, Spring and Strimzi files are read as they are, and a list joins several texts:
see [your own project](your-project.md).

**Names of machines.** `localhost:3306` in a JDBC URL is the first database server, `localhost:9092` all brokers. Hosts
of somewhere else (`mysql:3306`, `kafka:29092`) are taken for the server that has the URL's database, and for the
brokers; the check says so.

**Passwords.** A database knows the users that its SQL makes, and those with whom connectors and clients log in. Whoever
comes with another password than the first is refused, as by the real server.
)";

constexpr std::string_view before_the_example = R"(
## Commands of the tutorials

Commands of Kafka's own tools stand in a scenario as people type them. Whole tutorials may be pasted, with their prompts,
comments and what is typed into a producer:

```toml file=examples/kafka-quickstart.toml
)";
constexpr std::string_view behind_the_example = R"(```

Each such `[[workload]]` is a terminal on a machine of its own, `terminal-1` and so on, which faults may name. What a command
prints is what Kafka 3.7.0 prints, and stands in the story, in reports and in the fact `workload.command-ran`; only Java's
stack traces and the help behind a complaint are left out. `logquake check` tells mistakes with their place before anything
runs. What the real tool refuses (`--from-begining`, `--zookeeper`) it refuses here too, and the run goes on; an option that
only this model lacks is an error of the scenario.

- `kafka-topics`, `kafka-console-producer`, `kafka-console-consumer`, `kafka-consumer-groups`, `kafka-configs` (topics and
  brokers), `kafka-leader-election`, `kafka-reassign-partitions` and `kafka-delete-records` are there, also as
  `bin/kafka-topics.sh`, `kafka-topics.bat` and behind `docker exec -it kafka`. The last two read files that were written
  above them, with `cat > move.json <<EOF`.
- `invoke = { action = "run-command", argument = "kafka-topics.sh --describe ..." }` types one at the moment of a
  [fault](writing-a-scenario.md#faults), for example when a leader has changed.
- `sleep 30` waits. `echo "text" | kafka-console-producer.sh ...` and `<<EOF` write into a producer. Pipes behind a tool,
  variables and `&` are not there: what runs beside other commands gets a `[[workload]]` of its own.
- A backslash at the end of a line joins it to the next. Between `"""` TOML reads backslashes itself: write two, or put the
  commands between `'''`, or into a file: `run = "tutorial.sh"`.
- A consumer that nothing ends is ended with Ctrl-C after `ctrl_c`.
)";

std::string example() {
  std::ifstream file(LOGQUAKE_SOURCE_DIR "/examples/kafka-quickstart.toml");
  return {std::istreambuf_iterator<char>(file), {}};
}

std::string table_of(const std::vector<KeyChoice>& keys) {
  std::string text = "\n| Key | What it says | Value | Default |\n|---|---|---|---|\n";
  for (const auto& key : keys) {
    const bool is_value = !key.otherwise.empty() && key.otherwise.find(' ') == std::string::npos &&
                          key.otherwise != "required";
    text += format("| `{}` | {} | {} | {} |\n", key.name, key.about, key.type,
                   is_value                ? format("`{}`", key.otherwise)
                   : key.otherwise.empty() ? std::string("none")
                                           : key.otherwise);
  }
  return text;
}

/// "[cluster]: the brokers" as a heading and a sentence.
std::string section_of(const Choice& choice) {
  const auto colon = choice.about.find(": ");
  return format("\n## `{}`: {}\n{}", choice.about.substr(0, colon), choice.about.substr(colon + 2),
                table_of(choice.keys));
}

constexpr std::string_view promises = R"(
## `[[expect]]`: the promises

`checker` says which. Most watch every run; `order-per-key` and those with keys of their own only where a scenario asks
for them. `rows-converge` needs no asking where a JDBC source reads a table whose rows one column tells apart, a JDBC
sink writes its topic, and no setting of theirs changes rows or holds them back: such rows are expected to arrive. A
sink that has written no row at all leaves the verdict unknown; of one whose rows nobody compares the report says how
many there are.

| Checker | What it holds against a run |
|---|---|
)";

std::string page() {
  auto text = format("{}{}{}{}", introduction, before_the_example, example(), behind_the_example);
  for (const auto& choice : kafka_keys()) text += section_of(choice);
  text += "\n## `[[workload]]`: the load\n\n`type` says which, and the other keys are its own.\n";
  for (const auto& choice : kafka_workloads())
    text +=
        format("\n### `type = \"{}\"`: {}\n{}", choice.name, choice.about, table_of(choice.keys));
  text += promises;
  for (const auto& choice : kafka_checkers())
    text += format("| `{}` | {} |\n", choice.name, choice.about);
  for (const auto& choice : kafka_checkers()) {
    if (!choice.keys.empty())
      text += format("\n### `checker = \"{}\"`\n{}", choice.name, table_of(choice.keys));
  }
  return text;
}

TEST(KafkaKeys, AreThoseOfThePage) {
  sim::testing::expect_golden(std::string(LOGQUAKE_SOURCE_DIR) + "/docs/kafka-scenarios.md",
                              page());
}

// ---- against the readers ----

constexpr std::string_view platform = R"([cluster]
[[database]]
name = "d"
my_cnf = "log_bin"
[[replica]]
[connect]
workers = 2
[[connector]]
json = '''
connector.class=MariaDbConnector
database.hostname=localhost
database.user=root
database.server.id=7
topic.prefix=cdc
schema.history.internal.kafka.topic=history
'''
)";

/// The keys that the reader of the last table asks for, as it tells them to whom has misspelt one.
std::set<std::string> keys_read(const std::string& text) {
  Catalog catalog;
  catalog.add(kafka_kit());
  Problems problems("x.toml");
  auto document = parse_document(text + "\nno-such-key = 1\n", problems);
  if (!document) return {problems.to_text()};
  (void)read_scenario(std::move(*document), "x.toml", catalog, {}, problems);
  const auto told = problems.to_text();
  auto at = told.find("no-such-key: unknown key; expected ");
  if (at == std::string::npos) return {told};
  std::set<std::string> keys;
  const auto end = told.find('\n', at);
  while ((at = told.find('"', at)) < end) {
    const auto close = told.find('"', at + 1);
    keys.insert(told.substr(at + 1, close - at - 1));
    at = close + 1;
  }
  return keys;
}

std::set<std::string> documented(const Choice& choice, std::set<std::string> others) {
  for (const auto& key : choice.keys) others.insert(key.name);
  return others;
}

TEST(KafkaKeys, OfTablesAreThoseThatAreRead) {
  for (const auto& choice : kafka_keys()) {
    const auto head = choice.about.substr(0, choice.about.find(':'));
    const std::string before(choice.name == "cluster" ? "" : "[cluster]\n");
    const std::string connect(choice.name == "connector" ? "[connect]\n" : "");

    EXPECT_EQ(keys_read(before + connect + head), documented(choice, {})) << choice.name;
  }
}

TEST(KafkaKeys, OfWorkloadsAreThoseThatAreRead) {
  for (const auto& choice : kafka_workloads()) {
    const auto text = format("{}[[workload]]\ntype = \"{}\"", platform, choice.name);

    EXPECT_EQ(keys_read(text), documented(choice, {"type"})) << choice.name;
  }
}

TEST(KafkaKeys, OfCheckersAreThoseThatAreRead) {
  for (const auto& choice : kafka_checkers()) {
    const auto text = format("{}[[expect]]\nchecker = \"{}\"", platform, choice.name);
    auto read = keys_read(text);
    read.erase("forbid");

    EXPECT_EQ(read, documented(choice, {"checker"})) << choice.name;
  }
}

// ---- the table of checkers ----

TEST(KafkaCheckers, AreCalledAsTheirRows) {
  for (const auto& choice : kafka_checkers()) {
    std::string text(platform);
    text += format("[[expect]]\nchecker = \"{}\"\n", choice.name);
    Problems problems("x.toml");
    const auto document = parse_document(text, problems);
    ASSERT_TRUE(document.has_value()) << problems.to_text();
    TableReader root(*document, "", problems);
    KafkaSetup setup(root);
    auto expectations = root.tables("expect");

    const auto factory = setup.checker(choice.name, expectations.front());

    ASSERT_TRUE(factory.has_value()) << choice.name;
    EXPECT_EQ(factory->name, choice.name);
  }
}

}  // namespace
}  // namespace logquake::scenario
