#include "scenarios/connect/plan/row_route.h"

#include <gtest/gtest.h>

#include "scenarios/connect/plan/placed_connector.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// What a connector with these settings makes of the route from src.users to copy.users.
RowRoute shaped(const std::string& kind, const std::string& url, const std::string& settings) {
  return shaped_by(
      {.from = "src.users", .to = "copy.users"},
      {posted_connector(logquake::format(
          R"({{"name": "c", "config": {{"connector.class": "io.confluent.connect.jdbc.Jdbc{}Connector",
                   "connection.url": "jdbc:mysql://localhost:3306/{}"{}}}}})",
          kind, url, settings))});
}

TEST(RowRoute, IsStraightWithoutSettings) {
  const auto route = shaped("Sink", "copy", "");

  EXPECT_FALSE(route.drops_columns);
  EXPECT_FALSE(route.shifts_times);
  EXPECT_TRUE(route.renamed.empty());
}

TEST(RowRoute, IsShapedByTheSettingsOfItsOwnConnectors) {
  const std::string whitelist = R"(, "fields.whitelist": "id")";

  EXPECT_TRUE(shaped("Sink", "copy", whitelist).drops_columns);
  EXPECT_FALSE(shaped("Sink", "elsewhere", whitelist).drops_columns);
  EXPECT_TRUE(shaped("Source", "src", R"(, "db.timezone": "Asia/Seoul")").shifts_times);
  EXPECT_TRUE(shaped("Source", "src?serverTimezone=Asia/Seoul", "").shifts_times);
}

TEST(RowRoute, KnowsWhatTransformationsDoToColumns) {
  const std::string type = "org.apache.kafka.connect.transforms.";
  const auto renamed = shaped("Source", "src",
                              R"(, "transforms": "a, b", "transforms.a.type": ")" + type +
                                  R"(ReplaceField$Value", "transforms.a.renames": "name:label",
                                     "transforms.b.type": ")" +
                                  type + R"(Cast$Value", "transforms.b.spec": "age:string")");

  EXPECT_EQ(renamed.renamed, (std::map<std::string, std::string>{{"name", "label"}}));
  EXPECT_EQ(renamed.reshaped, std::set<std::string>{"age"});
  EXPECT_FALSE(renamed.drops_columns);
}

}  // namespace
}  // namespace logquake::scenario
