#include "reports/story/ways.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "reports/story/ways_testing.h"

namespace logquake::report {
namespace {

using testing::PipelineRun;

std::vector<std::string> titles(const std::vector<const Way*>& ways) {
  std::vector<std::string> titles;
  for (const auto* way : ways) titles.push_back(way->title);
  return titles;
}

TEST(Ways, JoinWhatIsOneThingUnderSeveralNames) {
  PipelineRun run;
  run.copy_twice();
  const Ways ways(run.report.facts, run.report.threads);

  const auto found = ways.find("shop.users 25");

  ASSERT_EQ(titles(found), std::vector<std::string>{"row shop.users 25"});
  std::vector<std::string> names;
  for (const auto& name : found.front()->names) names.push_back(name.text());
  EXPECT_EQ(names, (std::vector<std::string>{"shop.users 25", "copy.users row 1",
                                             "copy.users row 2", "users-0 4", "users-0 6"}));
}

TEST(Ways, KeepTheThingsOfOneBatchApart) {
  PipelineRun run;
  run.copy_twice();
  const Ways ways(run.report.facts, run.report.threads);

  const auto found = ways.find("shop.users 26");

  ASSERT_EQ(found.size(), 1U);
  std::vector<std::string> kinds;
  for (const auto fact : found.front()->facts) kinds.push_back(run.report.facts[fact].kind);
  EXPECT_EQ(kinds, (std::vector<std::string>{"inserted", "read", "sent", "appended", "appended",
                                             "acknowledged", "delivered", "inserted"}));
}

TEST(Ways, AreFoundByWhatAFactSays) {
  PipelineRun run;
  run.copy_twice();
  run.state(40s, "zookeeper-1", "opened", R"("session":72057594037927939)");
  const Ways ways(run.report.facts, run.report.threads);

  EXPECT_EQ(titles(ways.find("shop.users id=25")), std::vector<std::string>{"row shop.users 25"});
  EXPECT_EQ(titles(ways.find("copy.users id=25")), std::vector<std::string>{"row shop.users 25"});
  EXPECT_EQ(titles(ways.find("users-0@7")), std::vector<std::string>{"row shop.users 26"});
  EXPECT_EQ(titles(ways.find("record users-0 7")), std::vector<std::string>{"row shop.users 26"});
  EXPECT_EQ(titles(ways.find("0x100000000000003")),
            std::vector<std::string>{"session 0x100000000000003"});
}

TEST(Ways, AreNotFoundByWhatNobodySays) {
  PipelineRun run;
  run.copy_twice();
  const Ways ways(run.report.facts, run.report.threads);

  for (const auto* asked : {"shop.users id=27", "shop.users 27", "shop.user", "users-0 8", "", " "})
    EXPECT_TRUE(ways.find(asked).empty()) << asked;
}

TEST(Ways, TellARecordFromTheOneThatTakesItsOffset) {
  PipelineRun run;
  const std::string batch =
      R"("partition":"users-0","as_leader":true,"first":4,"last":4,"digest":)";
  run.state(1s, "broker-1", "appended", batch + "77");
  run.state(2s, "broker-1", "cut", R"("partition":"users-0","to":3,"from":5)");
  run.state(3s, "broker-2", "appended", batch + "78");
  run.state(4s, "connect-1", "delivered", R"("partition":"users-0","offset":4)");
  const Ways ways(run.report.facts, run.report.threads);

  const auto found = ways.find("users-0 4");

  ASSERT_EQ(found.size(), 2U);
  EXPECT_EQ(found[0]->facts, (std::vector<std::size_t>{0, 1}));
  EXPECT_EQ(found[1]->facts, (std::vector<std::size_t>{2, 3}));
}

TEST(Ways, KnowOnWhichOfThemAFactLies) {
  PipelineRun run;
  run.copy_twice();
  const Ways ways(run.report.facts, run.report.threads);

  for (std::size_t fact = 0; fact < run.report.facts.size(); ++fact) {
    for (const auto way : ways.of(fact)) {
      const auto& facts = ways.all()[way].facts;
      EXPECT_TRUE(std::binary_search(facts.begin(), facts.end(), fact)) << fact;
    }
    if (run.report.facts[fact].kind == "appended") {
      EXPECT_EQ(ways.of(fact).size(), 2U);
    }
  }
}

TEST(Ways, AreNoneWithoutThreads) {
  PipelineRun run;
  run.copy_twice();
  const Ways ways(run.report.facts, Threads());

  EXPECT_TRUE(ways.all().empty());
  EXPECT_TRUE(ways.of(0).empty());
  EXPECT_EQ(ways.with_most_of({sim::EventId(1)}), nullptr);
}

}  // namespace
}  // namespace logquake::report
