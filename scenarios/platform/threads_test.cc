// The threads of the Kafka platform: what they name is there, and a row is followed from table to
// table.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "harness/document/document.h"
#include "harness/run/runner.h"
#include "harness/scenario/catalog.h"
#include "reports/story/way_story.h"
#include "scenarios/kits/kafka_systems.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/platform/kafka_threads.h"
#include "scenarios/platform/platform_kit.h"

namespace logquake::scenario {
namespace {

// "base_offset..last_offset" are two; of "source_partition.table" the first is the fact's own.
std::vector<std::string> fields_of(std::string_view field) {
  if (field == "#") return {};
  if (field.starts_with('.')) field.remove_prefix(1);
  if (field.ends_with("{}")) field.remove_suffix(2);
  if (const auto dots = field.find(".."); dots != std::string_view::npos) {
    const auto last = field.substr(dots + 2);
    return {std::string(field.substr(0, dots)),
            std::string(last.substr(last.starts_with('<') ? 1 : 0))};
  }
  return {std::string(field.substr(0, field.find('.')))};
}

TEST(KafkaThreads, NameFactsAndFieldsThatThereAre) {
  std::map<std::string, std::vector<std::string>> known;
  for (const auto& fact : facts_of(kafka_systems())) known[fact.kind] = fact.fields;
  const auto has = [&known](const std::string& kind, const std::string& field) {
    const auto at = known.find(kind);
    return at != known.end() &&
           std::find(at->second.begin(), at->second.end(), field) != at->second.end();
  };
  const auto threads = kafka_threads();
  EXPECT_GE(threads.threads.size(), 8U);

  for (const auto& thread : threads.threads) {
    EXPECT_FALSE(thread.named_by.empty()) << thread.name;
    for (const auto& naming : thread.named_by) {
      for (const auto& part : naming.fields) {
        for (const auto& field : fields_of(part))
          EXPECT_TRUE(has(naming.kind, field))
              << thread.name << ": " << naming.kind << " " << field;
      }
    }
  }
  for (const auto& [kind, cause] : threads.like_their_cause)
    EXPECT_TRUE(known.contains(kind) && known.contains(cause)) << kind << " " << cause;
  for (const auto* list : {&threads.begins_anew, &threads.served_by, &threads.meanwhile}) {
    for (const auto& [kind, field] : *list) EXPECT_TRUE(has(kind, field)) << kind << " " << field;
  }
}

// The first promise of the README: why does a row stand twice in the copy?
TEST(KafkaThreads, FollowARowThatStandsTwice) {
  Catalog catalog;
  catalog.add(kafka_kit()).add_library(LOGQUAKE_SOURCE_DIR + "/scenarios/library");
  Problems problems("users-table-to-replica");
  const auto scenario = load_scenario("users-table-to-replica", catalog, {}, problems);
  ASSERT_TRUE(scenario) << problems.to_text();
  const auto report = run(*scenario, {.seed = 1, .record = true}).report;
  const report::WayTeller teller(report);

  const auto& ways = teller.ways().all();
  const auto twice = std::find_if(ways.begin(), ways.end(), [](const report::Way& way) {
    return repetitions_of(way).starts_with("It is in copy.my_topic_users twice");
  });

  ASSERT_NE(twice, ways.end());
  EXPECT_TRUE(twice->title.starts_with("row mydb.users ")) << twice->title;
  const auto stops = teller.stops(*twice, 100);
  std::set<std::string> machines;
  for (const auto& stop : stops) machines.insert(stop.fact->node);
  EXPECT_GE(machines.size(), 4U);
  EXPECT_TRUE(std::any_of(stops.begin(), stops.end(), [](const report::Stop& stop) {
    return stop.wait && stop.wait->why.text().starts_with("waits for broker-");
  })) << way_text(stops, {});
}

/// The way of the first row, as the terminal tells it, where the source reads in that mode.
std::string way_of_first_row(const std::string& mode) {
  const std::string path =
      LOGQUAKE_SOURCE_DIR + "/scenarios/platform/testdata/copy-of-everything.toml";
  Catalog catalog;
  catalog.add(kafka_kit());
  Problems problems(path);
  auto text = read_text_file(path, problems).value_or("");
  const std::string usual = R"("mode": "bulk")";
  text.replace(text.find(usual), usual.size(), mode);
  const auto document = parse_document(text, problems);
  const auto scenario =
      document ? read_scenario(*document, path, catalog, {}, problems) : std::optional<Scenario>();
  if (!scenario) return problems.to_text();
  const auto report = run(*scenario, {.seed = 1, .record = true}).report;
  const report::WayTeller teller(report);
  const auto ways = teller.ways().find("mydb.users 1");
  return ways.size() == 1 ? way_text(teller.stops(*ways.front(), 100), {.columns = 1000})
                          : "no such way";
}

TEST(KafkaThreads, FollowARowWhoseSourceDoesNotNameIt) {
  for (const auto* mode :
       {R"("mode": "bulk")", R"("mode": "timestamp", "timestamp.column.name": "at")"}) {
    const auto way = way_of_first_row(mode);

    for (const auto* part : {"mydb.users has a new row", "for topic my_users", "of my_users-0",
                             "copy.my_users has a new row"})
      EXPECT_NE(way.find(part), std::string::npos) << mode << ": no " << part << " in\n" << way;
  }
}

TEST(KafkaThreads, FollowEveryChangeOfARowThroughTheBinaryLog) {
  Catalog catalog;
  catalog.add(kafka_kit()).add_library(LOGQUAKE_SOURCE_DIR + "/scenarios/library");
  for (const auto& [name, changes] : {std::pair{"tables-cdc", 4},  // with the tombstone
                                      std::pair{"tables-cdc-forgetful-source", 1}}) {
    Problems problems(name);
    const auto scenario = load_scenario(name, catalog, {}, problems);
    ASSERT_TRUE(scenario) << problems.to_text();
    const auto report = run(*scenario, {.seed = 1, .record = true}).report;
    const report::WayTeller teller(report);

    const auto ways = teller.ways().find("shop.users 2");

    ASSERT_EQ(ways.size(), 1U) << name;
    std::map<std::string, int> kinds;
    for (const auto& stop : teller.stops(*ways.front(), 100)) ++kinds[stop.fact->kind];
    EXPECT_EQ(kinds["database.row-inserted"], 2) << name;
    for (const char* kind :
         {"connect.record-read", "client.record-sent", "client.record-delivered"})
      EXPECT_EQ(kinds[kind], changes) << name << ": " << kind;
  }
}

}  // namespace
}  // namespace logquake::scenario
