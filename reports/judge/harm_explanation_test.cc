#include "reports/judge/harm_explanation.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "reports/account.h"
#include "reports/sample_report.h"
#include "reports/text/brief_report.h"

namespace logquake::report::harm_explanation_test {
namespace {

Flow flow_with(Harm harm, std::int64_t count, const std::string& allowed_by) {
  return {.kind = PipelineStage::produce,
          .from = "producers",
          .to = "topic payments",
          .unit = "acknowledged record",
          .total = 108,
          .causes = {{harm, count, allowed_by, "the leader changed before a follower had them"}}};
}

TEST(HarmExplanations, SayWhatHappenedToHowMuchWhyAndWhatToDo) {
  RunReport report;
  report.flows = {flow_with(Harm::loss, 2, "acks=0"), flow_with(Harm::loss, 9, "acks=1")};
  report.actions[HarmKind::loss] = "Set acks=all.";
  report.experiments = {{.harm = HarmKind::loss,
                         .evidence = CauseEvidence::tested,
                         .cause = "it needs a crash.",
                         .runs = 4}};

  const HarmExplanation expected{
      HarmKind::loss, "Data loss",
      "9 of 108 acknowledged records were lost between producers and topic payments. In addition: "
      "2 "
      "acknowledged records (acks=0).",
      "The leader changed before a follower had them (acks=1). Tested in 4 runs: it needs a crash.",
      "Set acks=all."};
  EXPECT_EQ(explanations_of(report), std::vector{expected});
  EXPECT_EQ(verdict_line(report).word, "DATA LOSS");
}

TEST(HarmExplanations, ShowNoEventsOfFaultsThatTheHarmDoesNotNeed) {
  auto report = sample_violated_run();
  ASSERT_FALSE(report.faults.empty());
  report.account = std::make_shared<Account>(Account{.chains = {{HarmKind::loss, {CitedEvent()}}}});
  report.experiments = {{.harm = HarmKind::loss, .evidence = CauseEvidence::unknown}};
  EXPECT_EQ(shown_chain(report, HarmKind::loss).size(), 1U);

  report.experiments[0].evidence = CauseEvidence::tested;
  EXPECT_EQ(shown_chain(report, HarmKind::loss).size(), 0U);

  report.experiments[0].faults = {"a crash"};
  EXPECT_EQ(shown_chain(report, HarmKind::loss).size(), 1U);
}

TEST(HarmExplanations, ShowTheNumberOfTheFlowsColumn) {
  RunReport report;
  report.nodes = {{"mariadb", "database"}};
  report.flows = {flow_with(Harm::loss, 9, "acks=1")};
  report.flows[0].causes.push_back({Harm::loss, 2, "acks=0", "nobody waited"});
  report.flows[0].lost = 11;
  auto told = explanations_of(report).at(0);
  EXPECT_EQ(told.what,
            "11 of 108 acknowledged records were lost between producers and topic payments.");
  EXPECT_EQ(told.why,
            "For 9 of them: the leader changed before a follower had them (acks=1). The others: "
            "acks=0.");

  report.flows[0].causes = {{Harm::loss, 11, "sync_binlog=0", "mariadb lost its log"}};
  EXPECT_EQ(explanations_of(report).at(0).why, "mariadb lost its log (sync_binlog=0).");
}

TEST(HarmExplanations, CountAViolationThatQuotesADeadLinkAsItsOutage) {
  RunReport report;
  report.verdict = Verdict::violated;
  report.links = {
      {.link = "sink a", .state = LinkState::failed, .error = "no such column", .is_dead = true}};
  report.violations = {{.checker = "rows-converge", .message = "2 rows wait: no such column"}};
  ASSERT_EQ(explanations_of(report).size(), 1U);
  EXPECT_EQ(explanations_of(report)[0].what, "Sink a has stopped.");

  report.violations[0].message = "2 rows differ";
  ASSERT_EQ(explanations_of(report).size(), 2U);
  EXPECT_EQ(explanations_of(report)[0].title, "Broken invariant");
}

TEST(HarmExplanations, BeginWithTheHarmThatFailsTheRun) {
  RunReport report;
  report.flows = {flow_with(Harm::loss, 9, "acks=1"), flow_with(Harm::duplicates, 1, "retries")};
  report.verdict = Verdict::violated;
  report.violations = {
      {.checker = "ledger", .forbidden = Anomaly{.count = 0, .harm = Harm::duplicates}}};

  const auto told = explanations_of(report);
  ASSERT_EQ(told.size(), 2U);
  EXPECT_TRUE(told[0].what.text().starts_with("1 of 108 acknowledged records was duplicated"));
  EXPECT_EQ(told[1].harm, HarmKind::loss);
  EXPECT_EQ(verdict_line(report).reason, "this scenario forbids duplicates");
}

TEST(HarmExplanations, DoNotTakeADescriptionForACause) {
  RunReport report;
  report.anomalies = {{.checker = "availability",
                       .message = "nothing arrived for 2 min",
                       .harm = Harm::outage,
                       .allowed_by = "cause unknown",
                       .unit = "stall",
                       .entry = "run.unknown",
                       .why = "a flow had work waiting"}};
  EXPECT_EQ(explanations_of(report).at(0).why, "No experiment has tested the cause.");
}

TEST(HarmExplanations, KeepTheSpellingOfAName) {
  EXPECT_EQ(as_sentence("the leader changed"), "The leader changed.");
  EXPECT_EQ(as_sentence("broker-1 crashed."), "broker-1 crashed.");
}

TEST(BriefReport, FitsItsLinesAndEndsWithTheCommand) {
  auto crowded = sample_violated_run();
  for (const auto harm : {Harm::loss, Harm::duplicates, Harm::reordering, Harm::divergence})
    crowded.flows.push_back(
        flow_with(harm, 3, std::string(150, 'x') + " " + std::string(150, 'y')));
  for (const auto& report : {sample_passed_run(), sample_violated_run(), crowded}) {
    for (const std::size_t lines : {20U, 29U}) {
      const auto text = brief_report(report, {.columns = 80}, lines);
      EXPECT_LE(std::ranges::count(text, '\n'), lines) << text;
      EXPECT_TRUE(text.ends_with("reproduce: " + report.replay_command + "\n")) << text;
      for (const auto& each : explanations_of(report))
        EXPECT_NE(text.find(each.title + ":"), std::string::npos) << text;
    }
  }
}

}  // namespace
}  // namespace logquake::report::harm_explanation_test
