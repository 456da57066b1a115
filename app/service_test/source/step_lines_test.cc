#include "app/service_test/source/step_lines.h"

#include <gtest/gtest.h>

#include "scenarios/effects/views/call_site_log.h"

namespace logquake::scenario::service_test {
namespace {

using Site = effects::CallSite::Kind;
using Kind = effects::Step::Kind;

OwnSite site(Site kind, Duration at, std::int64_t line = 0) {
  return {kind, at, line == 0 ? SourceLine() : SourceLine{"shop.py", line}};
}

std::vector<std::int64_t> lines(const std::vector<std::pair<Kind, Duration>>& kinds,
                                const std::vector<OwnSite>& sites) {
  std::vector<effects::Step> steps;
  for (const auto& [kind, at] : kinds) steps.push_back({.kind = kind, .at = at});
  std::vector<std::int64_t> numbers;
  for (const auto& each : lines_of_steps(steps, sites)) numbers.push_back(each.line);
  return numbers;
}

using Lines = std::vector<std::int64_t>;

TEST(StepLines, AWriteHasTheLastCallBeforeItsBytes) {
  EXPECT_EQ(lines({{Kind::sql, 2ms}}, {site(Site::call, 1ms, 10), site(Site::call, 2ms, 11),
                                       site(Site::bytes, 2ms), site(Site::call, 2ms, 12)}),
            Lines{11});
}

TEST(StepLines, SendsKeepTheirLinesAlthoughTheProgramGoesOn) {
  EXPECT_EQ(
      lines({{Kind::reply, 4ms}, {Kind::produce, 9ms}, {Kind::produce, 9ms}},
            {site(Site::send, 1ms, 10), site(Site::send, 2ms, 20), site(Site::call, 3ms, 30)}),
      (Lines{30, 10, 20}));
}

TEST(StepLines, AFlushHasTheLineThatStoredItsFirstEntity) {
  EXPECT_EQ(lines({{Kind::sql, 5ms}, {Kind::sql, 7ms}},
                  {site(Site::store, 1ms, 10), site(Site::store, 2ms, 11),
                   site(Site::call, 5ms, 30), site(Site::call, 6ms, 40)}),
            (Lines{10, 40}));
}

TEST(StepLines, AFrameworksStepsBorrowTheNearestLine) {
  EXPECT_EQ(lines({{Kind::fetch, 1ms}, {Kind::sql, 3ms}, {Kind::commit, 5s}},
                  {site(Site::call, 2ms, 10), site(Site::call, 4s, 99)}),
            (Lines{0, 10, 10}));
  EXPECT_EQ(lines({{Kind::fetch, 1s}, {Kind::sql, 2s}}, {site(Site::subscribe, 1ms, 5)}),
            (Lines{5, 0}));
  EXPECT_EQ(lines({{Kind::sql, 3ms}}, {}), Lines{0});
}

TEST(PrintedStacks, AreReadFromAgentsAndFromGo) {
  std::vector<effects::CallSite> sites;
  for (const auto* line : {"50% logquake-site send\ta b/Shop.java:7\tMain.java:3",
                           "logquake-site other\tx:1", "\t/no/goroutine.go:1",
                           "goroutine 7 [IO wait]:", "main.place()", "\t/src/main.go:40 +0xb5"})
    effects::note_printed_stack(line, {}, sites);
  ASSERT_EQ(sites.size(), 2U);
  EXPECT_EQ(sites[0].kind, Site::send);
  EXPECT_EQ(sites[0].frames, (std::vector<std::string>{"a b/Shop.java:7", "Main.java:3"}));
  EXPECT_EQ(sites[1].frames, std::vector<std::string>{"/src/main.go:40"});
}

}  // namespace
}  // namespace logquake::scenario::service_test
