// views.toml against the facts that the models declare.
#include <gtest/gtest.h>

#include <fstream>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "harness/inspect/page_views.h"
#include "models/tools/printed_tables.h"
#include "scenarios/kits/kafka_systems.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/platform/platform_kit.h"

namespace logquake::scenario {
namespace {

TEST(KafkaViews, NameFactsAndFieldsThatThereAre) {
  const auto views = read_views(kafka_kit()->views());
  ASSERT_TRUE(views.ok()) << views.error().message;
  std::map<std::string, std::set<std::string>> declared;
  for (const auto& fact : facts_of(kafka_systems()))
    declared[fact.kind] = {fact.fields.begin(), fact.fields.end()};

  for (const auto& kind : views->ends_with_node) EXPECT_EQ(declared.count(kind), 1U) << kind;
  for (const auto& view : nlohmann::json::parse(views->json)) {
    for (const auto& rule : view.at("rules")) {
      const std::string kind = rule.at("kind");
      ASSERT_EQ(declared.count(kind), 1U) << kind;
      std::set<std::string> fields;
      const auto add = [&fields](const nlohmann::json& field) {
        fields.insert(field.get<std::string>());
      };
      for (const auto& condition : rule.at("where")) add(condition[0]);
      if (rule.contains("each") && !rule.at("each").empty()) add(rule.at("each")[0]);
      for (const auto& set : rule.value("set", nlohmann::json::array())) {
        if (set[1] == 0) add(set[2]);
      }
      for (const auto* list : {"match", "beyond"}) {
        for (const auto& match : rule.value(list, nlohmann::json::array())) add(match[1]);
      }
      for (const auto& field : fields)
        EXPECT_EQ(declared.at(kind).count(field), 1U) << kind << "." << field;
    }
  }
}

// The page prints what the tools of a terminal print.
TEST(KafkaViews, HaveTheLinesOfTheTools) {
  std::ifstream file(LOGQUAKE_SOURCE_DIR + "/scenarios/platform/views.toml");
  std::string views{std::istreambuf_iterator<char>(file), {}};
  for (auto at = views.find("\\t"); at != views.npos; at = views.find("\\t", at))
    views.replace(at, 2, "\t");
  EXPECT_NE(views.find(kafka::tools::topic_line), views.npos);
  EXPECT_NE(views.find(kafka::tools::partition_line), views.npos);
}

TEST(KafkaViews, SayWhatIsWrongWithThem) {
  const auto told = [](const char* toml) {
    const auto views = read_views(toml);
    return views ? std::string() : views.error().message;
  };
  constexpr const char* good = R"(
[[view]]
name = "a"
columns = ["x"]
key = ["x"]
[view.last."k.f"]
x = "field"
)";

  EXPECT_EQ(told(good), "");
  EXPECT_NE(
      told("[[view]]\nname = \"a\"\ncolumns = [\"x\"]\nkey = [\"y\"]\n").find("no column \"y\""),
      std::string::npos);
  EXPECT_NE(told("[[view]]\nname = \"a\"\ncolums = [\"x\"]\n").find("colums"), std::string::npos);
}

}  // namespace
}  // namespace logquake::scenario
