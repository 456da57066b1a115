#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <set>
#include <string>

#include "harness/document/document.h"
#include "harness/scenario/scenario.h"
#include "scenarios/platform/kafka_kit.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

// ---- against the readers ----

constexpr std::string_view platform = R"([cluster]
version = "3.7"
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
  for (const auto& choice : kafka_kit()->keys()) {
    const auto head = choice.about.substr(0, choice.about.find(':'));
    const std::string before(choice.name == "cluster" ? "" : "[cluster]\n");
    const std::string connect(choice.name == "connector" ? "[connect]\n" : "");

    EXPECT_EQ(keys_read(before + connect + head), documented(choice, {})) << choice.name;
  }
}

TEST(KafkaKeys, OfWorkloadsAreThoseThatAreRead) {
  for (const auto& choice : kafka_kit()->workloads()) {
    const auto text = format("{}[[workload]]\ntype = \"{}\"", platform, choice.name);

    EXPECT_EQ(keys_read(text), documented(choice, {"type"})) << choice.name;
  }
}

TEST(KafkaKeys, OfCheckersAreThoseThatAreRead) {
  for (const auto& choice : kafka_kit()->checkers()) {
    const auto text = format("{}[[expect]]\nchecker = \"{}\"", platform, choice.name);
    auto read = keys_read(text);
    read.erase("forbid");

    EXPECT_EQ(read, documented(choice, {"checker"})) << choice.name;
  }
}

// ---- the table of checkers ----

TEST(KafkaCheckers, AreCalledAsTheirRows) {
  for (const auto& choice : kafka_kit()->checkers()) {
    const bool needs_kafka_4 = choice.name.starts_with("metadata-") ||
                               choice.name == "raft-steps-are-valid" ||
                               choice.name == "consumer-groups-reconcile";
    std::string text(needs_kafka_4 ? "[cluster]\nversion = \"4.3\"\n" : platform);
    if (choice.name.starts_with("postgres-") || choice.name == "slots-follow-offsets" ||
        choice.name == "claimed-once") {
      std::ifstream file(LOGQUAKE_SOURCE_DIR + "/scenarios/library/pg-failover.toml");
      text.assign(std::istreambuf_iterator<char>(file), {});
    }
    if (choice.name == "writes-survive-zones") text = "[cluster]\nzones = 3\n";
    if (choice.name == "sources-write-once")
      text.insert(text.find("workers"), "properties = \"exactly.once.source.support=enabled\"\n");
    text += format("[[expect]]\nchecker = \"{}\"\n", choice.name);
    Problems problems("x.toml");
    const auto document = parse_document(text, problems);
    ASSERT_TRUE(document.has_value()) << problems.to_text();
    TableReader root(*document, "", problems);
    const auto setup = kafka_kit()->read(root);
    auto expectations = root.tables("expect");

    const auto factory = setup->checker(choice.name, expectations.front());

    ASSERT_TRUE(factory.has_value()) << choice.name;
    EXPECT_EQ(factory->name, choice.name);
  }
}

}  // namespace
}  // namespace logquake::scenario
