#include "commands/lesson/repair.h"

#include <gtest/gtest.h>

#include "harness/document/document.h"

namespace logquake::scenario {
namespace {

constexpr std::string_view lesson = R"(
name = "a"
[[workload]]
every = "5ms"
topics = ["orders"]
properties = '''
acks=1
linger.ms=5
'''
[[fault]]
at = "5s"
)";

Value parsed(std::string text, std::string_view from = "", std::string_view to = "") {
  if (!from.empty()) text.replace(text.find(from), from.size(), to);
  Problems problems("x.toml");
  auto document = parse_document(text, problems);
  EXPECT_TRUE(document.has_value()) << problems.to_text();
  return std::move(*document);
}

Repair after(std::string_view from, std::string_view to,
             const std::vector<std::string>& may_change) {
  return repair_of(parsed(std::string(lesson)), parsed(std::string(lesson), from, to), may_change);
}

std::vector<std::string> foreign_of(const Repair& repair) {
  std::vector<std::string> names;
  for (const auto& each : repair.foreign) names.push_back(each.what);
  return names;
}

using Texts = std::vector<std::string>;

TEST(Repair, IsToldAsAssignments) {
  EXPECT_EQ(after("acks=1", "# mine:\nacks = all", {"workload.0.properties/acks"}).sets,
            Texts{"workload.0.properties/acks=all"});
  EXPECT_EQ(after("5ms", "7ms", {"workload"}).sets, Texts{"workload.0.every=7ms"});
  EXPECT_EQ(after("[\"orders\"]", "[\"a\", \"b\"]", {"workload.0.topics"}).sets,
            Texts{"workload.0.topics=[\"a\", \"b\"]"});
}

TEST(Repair, MayAddAListOfTables) {
  const auto repair = after("every =", "bindings = [{ key = 'a' }]\nevery =", {"workload"});

  EXPECT_EQ(repair.sets, (Texts{"workload.0.bindings=[]", "workload.0.bindings.0.key=a"}));
  EXPECT_TRUE(repair.foreign.empty());
}

TEST(Repair, MayLeaveALineOut) {
  const auto repair = after("acks=1\n", "", {"workload.0.properties/acks"});

  EXPECT_EQ(repair.sets, Texts{"workload.0.properties=linger.ms=5\n"});
  EXPECT_TRUE(repair.foreign.empty());
}

TEST(Repair, NamesWhatWasNotTheirsToChange) {
  EXPECT_EQ(foreign_of(after("linger.ms=5", "linger.ms=6", {"workload.0.properties/acks"})),
            Texts{"workload.0.properties"});
  EXPECT_EQ(foreign_of(after("\"5s\"", "\"9s\"", {"workload"})), Texts{"fault"});
  EXPECT_EQ(foreign_of(after("every = \"5ms\"\n", "", {"workload.0.every"})),
            Texts{"workload.0.every"});
  EXPECT_TRUE(foreign_of(after("\"a\"", "\"b\"", {})).empty());  // what it is called
}

}  // namespace
}  // namespace logquake::scenario
