#include "harness/serve/live_verdict.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <stdexcept>

namespace logquake::scenario::live_verdict_test {
namespace {

std::string answer_of(const std::function<std::string()>& compute) {
  ForkedQuery query(compute);
  while (true) {
    if (const auto answer = query.poll()) return *answer;
    ::usleep(1000);
  }
}

TEST(ForkedQuery, ReturnsALongTextAndChangesNothing) {
  std::string text = "x";

  EXPECT_EQ(answer_of([&text] { return text.append(200'000, 'y'); }).size(), 200'001U);
  EXPECT_EQ(text, "x");
}

TEST(ForkedQuery, ReturnsAnEmptyTextAfterAFailure) {
  EXPECT_EQ(answer_of([]() -> std::string { throw std::runtime_error("failed"); }), "");
}

TEST(LiveVerdict, NamesTheWorstFindingSoFar) {
  report::RunReport run;
  const auto is = [&run](const std::string& name) {
    return provisional_verdict_json(run).starts_with(R"({"name":")" + name + R"(","final":false)");
  };

  EXPECT_TRUE(is("no-data"));
  run.flows.emplace_back().total = 5;
  EXPECT_TRUE(is("no-violation"));
  run.flows.back().causes.push_back({.count = 2, .allowed_by = "acks=1"});
  EXPECT_TRUE(is("allowed"));
  run.doubts.emplace_back("unexplained");
  EXPECT_TRUE(is("unknown"));
  run.violations.emplace_back();
  EXPECT_TRUE(is("forbidden"));
}

}  // namespace
}  // namespace logquake::scenario::live_verdict_test
