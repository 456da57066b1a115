// Generates the tables of docs/scenario-catalogue.md from the scenario library.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/document.h"
#include "harness/scenario/catalog.h"
#include "sim/base/format.h"
#include "sim/testing/golden_file.h"

namespace logquake::scenario {
namespace {

struct CatalogueSection {
  std::string_view title;
  std::vector<std::string_view> prefixes;  // of paths in the library; the first match wins
};

std::vector<CatalogueSection> catalogue_sections() {
  return {
      {"Kafka",
       {"kafka-", "kraft-", "transaction", "consumer-", "share-", "administration-", "groups-",
        "keyed-", "client-", "libraries-", "operations-", "replication-", "served-", "standard-"}},
      {"Change data capture with Debezium",
       {"cdc-", "tables-cdc", "tables-five-ways", "tables-incremental-", "tables-outbox"}},
      {"Kafka Connect and JDBC",
       {"tables-", "connect-", "exactly-once-", "incrementing-", "pipeline-", "users-",
        "workers-"}},
      {"MariaDB", {"database-", "replicas-"}},
      {"PostgreSQL", {"pg-", "postgres-"}},
      {"Kafka Streams", {"streams-"}},
      {"RabbitMQ", {"queue-"}},
      {"Services and scheduled jobs", {"service", "listeners-", "scheduler-", "naive/"}},
      {"ZooKeeper", {"zookeeper-"}},
      {"Gossip", {"gossip"}}};
}

/// Empty if no section lists the path.
std::string_view catalogue_title_of(std::string_view path) {
  for (const auto& section : catalogue_sections()) {
    if (std::ranges::any_of(section.prefixes,
                            [path](std::string_view prefix) { return path.starts_with(prefix); }))
      return section.title;
  }
  return {};
}

TEST(ScenarioCatalogue, ListsTheLibrary) {
  Problems problems("catalogue");
  std::map<std::string_view, std::string> rows;
  for (const char* folder : {"", "naive/"}) {
    Catalog catalog;
    catalog.add_library(format("{}/scenarios/library/{}", LOGQUAKE_SOURCE_DIR, folder));
    for (const auto& listed : catalog.library()) {
      const auto path = folder + listed.name;
      const auto text = read_text_file(listed.path, problems).value_or("");
      const bool fails = text.find("# Expected to fail") != std::string::npos;
      EXPECT_NE(listed.about, "") << path;
      rows[catalogue_title_of(path)] += format("| [{}](../scenarios/library/{}.toml){} | {} |\n",
                                               path, path, fails ? " (fails)" : "", listed.about);
    }
  }
  ASSERT_EQ(rows[""], "") << "add a prefix to catalogue_sections()";

  // The introduction is edited in the page itself.
  const std::string file = LOGQUAKE_SOURCE_DIR + "/docs/scenario-catalogue.md";
  const auto before = read_text_file(file, problems).value_or("");
  ASSERT_TRUE(problems.empty()) << problems.to_text();
  auto page = before.substr(0, before.find("\n## "));
  for (const auto& section : catalogue_sections()) {
    page += format("\n## {}\n\n| Scenario | What it shows |\n|---|---|\n{}", section.title,
                   rows[section.title]);
  }
  sim::testing::expect_golden(file, page);
}

}  // namespace
}  // namespace logquake::scenario
