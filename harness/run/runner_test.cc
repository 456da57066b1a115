#include "harness/run/runner.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "harness/inspect/report_reader.h"
#include "harness/inspect/run_directory.h"
#include "harness/process/worker_pool.h"
#include "harness/run/determinism.h"
#include "harness/scenario/run_facts.h"
#include "harness/scenario/trial_testing.h"
#include "reports/machine/json_report.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/testing/scratch_folder.h"

namespace logquake::scenario::runner_test {
namespace {

report::RunReport report_of(std::string_view text, std::uint64_t seed = 1) {
  return run(trial(text), {.seed = seed}).report;
}

constexpr std::string_view busy =
    "length = \"40s\"\n[trial]\nnodes = 5\n[[workload]]\ntype = \"ticks\"\nevery = "
    "\"200ms\"\ncount = 100\n"
    "[[expect]]\nchecker = \"few-ticks\"\n[faults]\nintensity = \"1/2\"\n";

TEST(Runner, StartsTheWallClocksAtTheScenariosDate) {
  const auto start_of = [](std::string_view text) {
    WallTime start;
    run(trial(text), {.watch = [&](sim::Simulation& on) { start = on.options().start; }});
    return start.time_since_epoch() / 1s;
  };

  EXPECT_EQ(start_of(""), 1'700'000'000);
  EXPECT_EQ(start_of("start = 2027-03-01"), 1'803'859'200);
  for (const auto* same :
       {"2027-03-01T08:30:00Z", "'2027-03-01 08:30:00'", "2027-03-01T17:30:00.25+09:00"})
    EXPECT_EQ(start_of(format("start = {}", same)), 1'803'889'800) << same;
}

TEST(Runner, PassesWhatKeepsItsPromises) {
  const auto report = report_of("[[expect]]\nchecker = \"few-ticks\"");

  EXPECT_EQ(report.verdict, report::Verdict::passed) << report.stop;
  ASSERT_EQ(report.promises.size(), 1U);
  EXPECT_EQ(report.promises.front().summary, "40 ticks");
  ASSERT_EQ(report.anomalies.size(), 1U);
  EXPECT_EQ(report.anomalies.front().count, 4);
  EXPECT_EQ(report.anomalies.front().clause, "T-2");
}

TEST(Runner, GivesTimeToWhatStillGetsReady) {
  const auto slow = report_of("[trial]\ndeed = \"slow-start\"");
  const auto stuck = report_of("[trial]\ndeed = \"never-start\"");

  EXPECT_EQ(slow.verdict, report::Verdict::passed) << slow.stop;
  EXPECT_GE(slow.simulated, 300s);
  EXPECT_EQ(stuck.verdict, report::Verdict::unknown);
  EXPECT_EQ(stuck.stop,
            "not ready for the workload within 120s: no component reports what it is waiting for");
}

TEST(Runner, EndsWithTheFactThatBreaksAPromise) {  // K-SIM-7
  const auto report = report_of("[[expect]]\nchecker = \"few-ticks\"\nbelow = 7");

  EXPECT_EQ(report.verdict, report::Verdict::violated);
  ASSERT_EQ(report.violations.size(), 1U);
  EXPECT_EQ(report.violations.front().clause, "T-1");
  EXPECT_EQ(report.violations.front().facts.size(), 1U);
  EXPECT_EQ(report.replay_command, "logquake run x.toml --seed 1");
}

class NeverHeals : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (const auto* began = event.as<PhaseBegan>(); began != nullptr && began->phase == "healing")
      findings.violation("T-4", "healing began");
  }
  void at_end(const Ending& /*ending*/, Findings& findings) override {
    findings.violation("T-5", "a final check ran after a violation");
  }
};

TEST(Runner, SkipsFinalChecksAndKeepsTheFingerprintAfterAViolationInAConvergedRun) {
  auto scenario = trial("");
  const auto unchecked = run(scenario, {.seed = 1}).report;
  scenario.checkers.push_back({"never-heals", [] { return std::make_unique<NeverHeals>(); }});

  const auto report = run(scenario, {.seed = 1}).report;

  EXPECT_EQ(report.verdict, report::Verdict::violated);
  ASSERT_EQ(report.violations.size(), 1U);
  EXPECT_EQ(report.violations.front().clause, "T-4");
  EXPECT_EQ(report.fingerprint, unchecked.fingerprint);
}

TEST(Runner, DoesNotJudgeWhatCannotBeJudged) {
  const auto report = report_of("[[expect]]\nchecker = \"few-ticks\"\nbelow = 0");

  EXPECT_EQ(report.verdict, report::Verdict::unknown);
  EXPECT_EQ(report.stop, "few-ticks: there was no bound");
}

TEST(Runner, DoesNotPassALoadThatAchievedNothing) {
  const auto report = report_of("[trial]\ndeed = \"idle\"");

  EXPECT_EQ(report.verdict, report::Verdict::unknown);
  EXPECT_EQ(report.stop, "2 of 2 nodes ticked for nobody: ERROR 1 no ears");
}

TEST(Runner, DoesNotPassAPlanWhoseStepNeverStruck) {
  constexpr std::string_view head = "length = \"1s\"\n";
  const auto verdict_of = [&](std::string_view fault) {
    return report_of(format("{}{}", head, fault));
  };

  const auto nobody = verdict_of("[[fault]]\nat = \"10ms\"\nprocess_crash = { node = \"first\" }");
  const auto never = verdict_of(
      "[[fault]]\non = { fact = \"trial.ticked\", occurrence = 1000 }\npause = { node = "
      "\"trial-1\" }\n"
      "[[fault]]\nafter = { step = 0 }\nresume = { node = \"trial-1\" }");
  const auto undone = verdict_of(
      "[[fault]]\nat = \"10ms\"\npause = { node = \"trial-1\", for = \"5ms\" }\n"
      "[[fault]]\nafter = { step = 0, delay = \"20ms\" }\nresume = { node = \"trial-1\" }");
  const auto struck =
      verdict_of("[[fault]]\nat = \"10ms\"\npause = { node = \"trial-1\", for = \"5ms\" }");

  EXPECT_EQ(nobody.verdict, report::Verdict::unknown);
  EXPECT_EQ(nobody.stop,
            "step 0 of the fault plan was never injected (the process on first crashes, at 10ms): "
            "no node matches \"first\" now");
  EXPECT_EQ(never.verdict, report::Verdict::unknown);
  EXPECT_EQ(never.stop,
            "step 0 of the fault plan was never injected (trial-1 freezes, on the 1000th "
            "trial.ticked): trial.ticked did not occur that often while the workload ran");
  EXPECT_EQ(struck.verdict, report::Verdict::passed) << struck.stop;
  EXPECT_EQ(undone.verdict, report::Verdict::passed) << undone.stop;
}

TEST(Runner, BreaksAPromiseWhereTheScenarioForbidsWhatIsExcused) {
  constexpr std::string_view forbidden =
      "[[expect]]\nchecker = \"few-ticks\"\n[[expect]]\nforbid = \"{}\"";

  for (const auto* name : {"tenths", "T-2"}) {
    const auto report = report_of(format(forbidden, name));
    EXPECT_EQ(report.verdict, report::Verdict::violated) << name;
    ASSERT_EQ(report.violations.size(), 1U);
    EXPECT_EQ(report.violations.front().message, "forbidden by this scenario: a tenth tick");
    EXPECT_TRUE(report.anomalies.empty());
  }
}

TEST(Findings, FoldsEqualAnomaliesThatAreForbidden) {
  Findings findings("records");
  findings.forbid({"T-2"});

  for (int batch = 0; batch < 20; ++batch) findings.anomaly("T-2", "lost", 2);
  findings.anomaly("T-2", "late");

  ASSERT_EQ(findings.violations().size(), 2U);
  EXPECT_EQ(findings.violations()[0].message, "forbidden by this scenario: lost (40 times)");
  EXPECT_EQ(findings.violations()[1].message, "forbidden by this scenario: late");
}

TEST(Runner, SaysWhatWasWaitedFor) {
  const auto report = report_of("settle = \"2s\"\n[trial]\ndeed = \"fail-to-converge\"");

  ASSERT_EQ(report.violations.size(), 1U) << report.stop;
  EXPECT_EQ(
      report.violations.front().message,
      "not converged after healing within 2s: trial-1 waits for an answer: ERROR 7 the line is "
      "dead");
  EXPECT_EQ(report.pending,
            std::vector<Phrase>{"trial-1 waits for an answer: ERROR 7 the line is dead"});
}

TEST(Runner, TakesALackOfConvergenceForABrokenPromise) {
  const auto report = report_of("settle = \"2s\"\n[trial]\ndeed = \"never-converge\"");

  EXPECT_EQ(report.verdict, report::Verdict::violated);
  ASSERT_EQ(report.violations.size(), 1U);
  EXPECT_EQ(report.violations.front().checker, "liveness");
  EXPECT_EQ(report.violations.front().clause, "T-3");
  EXPECT_EQ(report.violations.front().message,
            "not converged after healing within 2s: trial-1 waits for a better world");
  EXPECT_EQ(report.pending, std::vector<Phrase>{"trial-1 waits for a better world"});
}

TEST(Runner, TakesAFailedCheckForACrash) {
  const auto report = report_of("[trial]\ndeed = \"fail-check\"");

  EXPECT_EQ(report.verdict, report::Verdict::crashed);
  EXPECT_NE(report.stop.text().find("the trial wants it so"), std::string::npos) << report.stop;
}

TEST(Runner, TellsWhoWaitsWhenNothingCanHappenAnyMore) {
  const auto report = report_of("[trial]\ndeed = \"deadlock\"");

  EXPECT_EQ(report.verdict, report::Verdict::crashed);
  EXPECT_TRUE(report.stop.text().starts_with("deadlock: ")) << report.stop;
  EXPECT_NE(report.stop.text().find("trial-1/main waits for nobody"), std::string::npos)
      << report.stop;
}

TEST(Runner, TakesASpinningTaskForACrash) {
  const auto report = report_of("[trial]\ndeed = \"spin\"");

  EXPECT_EQ(report.verdict, report::Verdict::crashed);
  EXPECT_TRUE(report.stop.text().starts_with("watchdog")) << report.stop;
}

TEST(Runner, NamesTheTaskWhoseStackRanOver) {
  const auto scenario = trial("[trial]\ndeed = \"overflow\"");

  const auto result =
      run_in_child([&] { return report::json_report(run(scenario, {}).report); }, 60s);

  EXPECT_EQ(result.how, WorkResult::How::died);
  EXPECT_TRUE(
      result.last_words.starts_with("overflow: the stack of the task trial-1/main ran over"))
      << result.last_words;
}

TEST(Runner, GivesTheSameFingerprintTwiceRecordedOrNot) {
  const auto scenario = trial(busy);
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const auto once = run(scenario, {.seed = seed}).report;
    const auto twice = run(scenario, {.seed = seed}).report;
    const auto recorded = run(scenario, {.seed = seed, .strategy = {}, .record = true}).report;

    EXPECT_EQ(once.verdict, report::Verdict::passed) << once.stop;
    EXPECT_EQ(once.fingerprint, twice.fingerprint);
    EXPECT_EQ(once.fingerprint, recorded.fingerprint);
    EXPECT_EQ(once.events, recorded.events);
    EXPECT_TRUE(once.facts.empty());
    EXPECT_FALSE(recorded.facts.empty());
  }
}

TEST(Runner, GivesTheSameFingerprintAtEveryLogLevel) {
  const auto scenario = trial(busy);
  const auto silent = run(scenario, {.seed = 2}).report;
  testing::internal::CaptureStderr();
  const auto chatty = run(scenario, {.seed = 2, .log = sim::Level::trace}).report;
  const auto log = testing::internal::GetCapturedStderr();

  EXPECT_EQ(silent.fingerprint, chatty.fingerprint);
  EXPECT_NE(log.find("trial.ticked"), std::string::npos) << log.substr(0, 500);
}

TEST(Runner, GivesEachSeedAnotherRun) {
  const auto scenario = trial(busy);

  EXPECT_NE(run(scenario, {.seed = 1}).report.fingerprint,
            run(scenario, {.seed = 2}).report.fingerprint);
}

TEST(Runner, ShowsWhereTwoRunsPart) {
  const auto result = run_twice(trial("[trial]\ndeed = \"drift\""), {});

  EXPECT_EQ(result.report.verdict, report::Verdict::nondeterministic);
  EXPECT_NE(result.report.stop.text().find("the first differing trace event"), std::string::npos)
      << result.report.stop;
  EXPECT_NE(result.report.stop.text().find("trial.ticked"), std::string::npos)
      << result.report.stop;
}

TEST(Runner, NamesARunByAllThatMakesIt) {
  const auto scenario = trial("", {{"trial.nodes=3"}, {"trial.lazy"}});
  const auto report =
      run(scenario, {.seed = 9, .strategy = sim::Strategy{.kind = sim::Strategy::Kind::pct}})
          .report;

  EXPECT_EQ(
      report.replay_command,
      "logquake run x.toml --seed 9 --strategy pct:3 --defect trial.lazy --set trial.nodes=3");
  const auto name = parse_run_name(report.name);
  ASSERT_TRUE(name.ok());
  EXPECT_EQ(name->seed, 9U);
  EXPECT_EQ(name->content_hash, scenario.content_hash());
}

TEST(RunDirectory, HoldsTheWholeRun) {
  const sim::testing::ScratchFolder folder("run-directory");
  const auto path = folder / "run";
  const auto scenario = trial(busy);
  const auto result = run(scenario, {.seed = 3, .strategy = {}, .record = true});

  ASSERT_TRUE(write_directory(path, files_of_run(scenario, result)).ok());
  const auto stored = read_run_directory(path);

  ASSERT_TRUE(stored.ok());
  EXPECT_EQ(stored->scenario_toml, scenario.toml());
  EXPECT_EQ(report::json_report(stored->report), report::json_report(result.report));
  ASSERT_EQ(stored->report.facts.size(), result.report.facts.size());
  EXPECT_EQ(stored->report.facts.back().fields_json, result.report.facts.back().fields_json);
  EXPECT_TRUE(std::filesystem::exists(path + "/plan.toml"));
  EXPECT_TRUE(std::filesystem::exists(path + "/report.html"));
  EXPECT_TRUE(write_directory(path, files_of_run(scenario, result)).ok())
      << "our own may be replaced";
}

TEST(RunDirectory, LeavesOtherPeoplesFilesAlone) {
  const sim::testing::ScratchFolder folder("run-directory");
  const auto path = folder / "precious";
  std::filesystem::create_directories(path + "/photos");

  const auto written = write_directory(path, {{"result.json", "{}"}});

  EXPECT_TRUE(written.is(ErrorCode::already_exists));
  EXPECT_FALSE(std::filesystem::exists(path + "/result.json"));
}

TEST(DeadEnd, ExplainsWorkByKindAndSubjectWhateverItsWording) {
  const auto end = DeadEnd{}.about({.line = "billing lags", .kind = "group", .subject = "billing"});

  EXPECT_TRUE(end.explains({.line = "reworded", .kind = "group", .subject = "billing"}));
  EXPECT_FALSE(end.explains({.line = "billing lags", .kind = "group", .subject = "audit"}));
  EXPECT_TRUE(DeadEnd{.pending = "billing lags"}.explains({.line = "billing lags"}));
}

}  // namespace
}  // namespace logquake::scenario::runner_test
