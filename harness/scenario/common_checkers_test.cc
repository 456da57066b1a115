#include "harness/scenario/common_checkers.h"

#include <gtest/gtest.h>

#include "harness/run/runner.h"
#include "harness/scenario/trial_testing.h"
#include "sim/base/format.h"

namespace logquake::scenario::common_checkers_test {
namespace {

/// A trial: two nodes tick twenty times each, every 10 ms, unless `defects` hold them back.
report::RunReport report_with(std::string_view expectation,
                              const std::vector<std::string>& defects = {}) {
  return run(trial(format("[[expect]]\n{}", expectation), {.defects = defects}), {}).report;
}

std::string broken(const report::RunReport& report) {
  EXPECT_EQ(report.verdict, report::Verdict::violated) << report.stop;
  return report.violations.empty() ? "" : report.violations.front().message;
}
std::string doubted(const report::RunReport& report) {
  EXPECT_EQ(report.verdict, report::Verdict::unknown);
  return report.stop;
}
std::string kept(const report::RunReport& report) {
  EXPECT_EQ(report.verdict, report::Verdict::passed) << report.stop;
  return report.promises.empty() ? "" : report.promises.front().summary;
}

TEST(GoesOn, FindsNodesThatHaveGrownLazy) {
  constexpr std::string_view promise =
      "checker = \"goes-on\"\nfact = \"trial.ticked\"\nwhere = { node = \"trial-1\" }\n"
      "gap = \"15ms\"";

  EXPECT_EQ(kept(report_with(promise)), "20 trial.ticked of node=trial-1, never 15ms apart");
  EXPECT_EQ(broken(report_with(promise, {"trial.lazy"})),
            "no trial.ticked of node=trial-1 for 0.020s since 0.000s, expected one every 15ms");
}

TEST(GoesOn, CountsFromWhenItIsTold) {
  constexpr std::string_view promise =
      "checker = \"goes-on\"\nfact = \"trial.ticked\"\nwhere = {{ number = [1, 20] }}\n"
      "gap = \"20ms\"\nfrom = \"{}\"";

  EXPECT_NE(broken(report_with(format(promise, "0s"))), "");
  EXPECT_EQ(kept(report_with(format(promise, "185ms"))),
            "2 trial.ticked of number=1|20, never 20ms apart");
}

TEST(GoesOn, DoubtsALoadThatWasTooShort) {
  EXPECT_EQ(doubted(report_with("checker = \"goes-on\"\nfact = \"node.started\"\n"
                                "where = { node = \"nobody\" }\ngap = \"1h\"")),
            "goes-on: no node.started of node=nobody occurred, and the workload ended before 3600s "
            "had passed");
}

TEST(Follows, FindsAnAnswerThatComesTooLate) {
  constexpr std::string_view promise =
      "checker = \"follows\"\nfact = \"trial.ticked\"\nwhere = { number = 2 }\nwithin = \"15ms\"\n"
      "after = { fact = \"trial.ticked\", where = { number = 1 } }";

  EXPECT_EQ(kept(report_with(promise)),
            "2 times trial.ticked of number=2 came within 15ms after trial.ticked of number=1");
  EXPECT_EQ(broken(report_with(promise, {"trial.lazy"})),
            "trial.ticked of number=2 came only 0.020s after trial.ticked of number=1 at 0.020s, "
            "expected within 15ms");
}

TEST(Follows, DoubtsWhatHadNothingToFollow) {
  EXPECT_EQ(doubted(report_with("checker = \"follows\"\nfact = \"trial.ticked\"\nwithin = \"1s\"\n"
                                "after = { fact = \"trial.ticked\", where = { number = 21 } }")),
            "follows: there was no trial.ticked of number=21 to follow");
}

TEST(Counts, FindsTooFewAndTooMany) {
  const auto report_of = [](std::string_view bound) {
    return report_with(format("checker = \"counts\"\nfact = \"trial.ticked\"\n{}", bound));
  };

  EXPECT_EQ(kept(report_of("least = 40\nmost = 40")), "40 trial.ticked");
  EXPECT_EQ(broken(report_of("least = 41")), "40 trial.ticked, expected at least 41");
  EXPECT_EQ(broken(report_of("most = 39")), "more than 39 trial.ticked");
  EXPECT_EQ(kept(report_of("distinct = [\"number\"]\nmost = 20")),
            "20 distinct values of number in trial.ticked");
  EXPECT_EQ(broken(report_of("distinct = [\"node\"]\nleast = 3")),
            "2 nodes with trial.ticked, expected at least 3");
  EXPECT_EQ(broken(report_of("least = 41\ncalled = \"ticks\"")), "40 ticks, expected at least 41");
}

TEST(Counts, DoubtsAFieldThatNoFactHas) {
  EXPECT_EQ(doubted(report_with("checker = \"counts\"\nfact = \"trial.ticked\"\n"
                                "where = { nmber = 3 }\nmost = 5")),
            "counts: trial.ticked has no field \"nmber\": node=trial-1 number=1 noise=0");
}

TEST(CommonCheckers, SayWhatIsWrongWithThem) {
  static const Catalog catalog = trial_catalog();
  const auto problems_of = [](std::string_view expectation) {
    Problems problems("x.toml");
    auto document = parse_document(format("[[expect]]\n{}", expectation), problems);
    static_cast<void>(read_scenario(std::move(*document), "x.toml", catalog, {}, problems));
    return problems.to_text();
  };

  EXPECT_EQ(problems_of("checker = \"counts\"\nfact = \"trial.tick\""),
            "x.toml:1:1: expect.0.least: missing; expected the minimum count, or `most`\n"
            "x.toml:3:8: expect.0.fact: no trace event of kind \"trial.tick\"; did you mean "
            "\"trial.ticked\"?\n");
  EXPECT_EQ(problems_of("checker = \"goes-om\""),
            "x.toml:2:11: expect.0.checker: unknown checker \"goes-om\"; did you mean "
            "\"goes-on\"?\n");
}

}  // namespace
}  // namespace logquake::scenario::common_checkers_test
