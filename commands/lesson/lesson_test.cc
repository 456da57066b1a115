#include "commands/lesson/lesson.h"

#include <gtest/gtest.h>

#include <fstream>

#include "commands/lesson/class_report.h"
#include "commands/lesson/lesson_proof.h"
#include "commands/lesson/lesson_text.h"
#include "commands/lesson/progress.h"
#include "harness/document/document.h"
#include "harness/scenario/trial_kit.h"
#include "sim/testing/scratch_folder.h"

namespace logquake::scenario {
namespace {

const std::string sound =
    LOGQUAKE_SOURCE_DIR + "/commands/lesson/testdata/lessons/05-enough-ticks.toml";

class LessonTest : public testing::Test {
 protected:
  LessonTest() {
    catalog_.add_library(LOGQUAKE_SOURCE_DIR + "/scenarios/library")
        .add_lessons(LOGQUAKE_SOURCE_DIR + "/commands/lesson/testdata/lessons");
  }

  /// The sound lesson with some words replaced.
  std::string with(std::string_view from, std::string_view to) {
    Problems problems(sound);
    auto text = read_text_file(sound, problems).value_or("");
    const auto at = text.find(from);
    EXPECT_NE(at, std::string::npos) << from;
    text.replace(at, from.size(), to);
    const auto path = (scratch_.path() / "05-changed.toml").string();
    std::ofstream(path) << text;
    return path;
  }

  std::vector<std::string> failures_of(const std::string& path) {
    Problems problems(path);
    const auto lesson = read_lesson_file(path, path, problems);
    if (!lesson) return {problems.to_text()};
    return prove_lessons({*lesson}, 2, 1, catalog_).front().failures;
  }

  const sim::testing::ScratchFolder scratch_{"lesson"};
  Catalog catalog_ = trial_catalog();
};

using Texts = std::vector<std::string>;

TEST_F(LessonTest, ProvesASoundOne) { EXPECT_EQ(failures_of(sound), Texts{}); }

TEST_F(LessonTest, FindsAStartThatDoesNotFail) {
  EXPECT_EQ(failures_of(with("least   = 60", "least   = 40")),
            (Texts{"the unchanged scenario must violate an invariant with seed 1; the verdict is "
                   "passed: the workload is done "
                   "and everything has converged",
                   "a fix listed in `wrong` passes with seed 1: trial.note/colour=green"}));
}

TEST_F(LessonTest, FindsASolutionThatDoesNotPass) {
  const auto failures = failures_of(with("least   = 60", "least   = 61"));

  ASSERT_EQ(failures.size(), 2U);  // one for each seed
  EXPECT_EQ(
      failures.back(),
      "the solution must pass with seed 2; the verdict is violated: 60 trial.ticked, expected at "
      "least 61");
}

TEST_F(LessonTest, FindsAStationThatTheRunNeverReaches) {
  EXPECT_EQ(failures_of(with("occurrence = 40", "occurrence = 41")),
            Texts{"station 1 matches no trace event of the unchanged scenario: trial.ticked"});
}

TEST_F(LessonTest, FindsANoteThatNoWrongFixReaches) {
  EXPECT_EQ(failures_of(with("20 trial.ticked", "no ticks")),
            Texts{"lesson.note: no fix listed in `wrong` fails with \"no ticks\""});
}

TEST_F(LessonTest, ShowsANoteInsteadOfItsFinding) {
  Problems problems(sound);
  const auto shelf = lessons_of(catalog_, problems);
  report::RunReport failure;
  failure.violations.emplace_back().message = "20 trial.ticked, expected at least 60";

  const auto text = told_check(shelf, shelf.at(0), {}, 1, &failure, Language::english);

  EXPECT_NE(text.find(":  One node ticks even less.\n"), std::string::npos) << text;
}

TEST_F(LessonTest, FindsASolutionThatChangesTooMuch) {
  const auto failures = failures_of(with("[\"trial.nodes\", ", "["));

  ASSERT_EQ(failures.size(), 1U);
  EXPECT_TRUE(failures.front().ends_with(
      "lesson.solution: changes trial.nodes, which `may-change` does not cover"))
      << failures.front();
}

TEST_F(LessonTest, FindsAnAlternativeThatALearnerCouldNotUse) {
  const auto failure_of = [&](const std::string& value) {
    const auto failures = failures_of(with("wrong  ", "alternatives = " + value + "\nwrong"));
    return failures.empty() ? "" : failures.front();
  };

  EXPECT_EQ(failure_of("['trial.nodes=4']"), "");
  EXPECT_TRUE(
      failure_of("['trial.nodes=1']").starts_with("the alternative trial.nodes=1 must pass"));
  EXPECT_TRUE(
      failure_of("['workload.0.count=30']")
          .ends_with(
              "lesson.alternatives: changes workload.0.count, which `may-change` does not cover"));
  EXPECT_NE(failure_of("'trial.nodes=4'").find("expected a list"), std::string::npos);
}

TEST_F(LessonTest, PrintsEveryFixWithItsLines) {
  Lesson lesson;
  lesson.solution = {"a=1"};
  lesson.alternatives.push_back({"do=begin\ncommit\n"});

  EXPECT_EQ(told_solution(lesson, Language::english),
            "Solution:\n  a = 1\nOr:\n  do =\n      begin\n      commit\n");
}

TEST_F(LessonTest, FindsAClauseThatNobodyWrote) {
  const auto failures = failures_of(with("K-INV-1", "T-9"));

  ASSERT_EQ(failures.size(), 1U);
  EXPECT_TRUE(failures.front().ends_with("the specification has no rule T-9")) << failures.front();
}

TEST_F(LessonTest, SaysWhereItsTextsAreWrong) {
  const auto problem_of = [&](std::string_view from, std::string_view to) {
    const auto failure = failures_of(with(from, to)).front();
    return failure.substr(failure.rfind("05-changed.toml:") + 16);
  };

  EXPECT_EQ(problem_of(", ko = \"네\"", ""),
            "31:3: lesson.answers.0.ko: missing; expected the "
            "text in this language\n");
  EXPECT_EQ(problem_of("`nodes`가", "`노드`가"),
            "34:73: lesson.why.ko: expected the same settings and commands in backticks as in "
            "`en`\n");
  EXPECT_EQ(problem_of("right = true", "right = false"),
            "30:14: lesson.answers: expected 2 to 5 answers, one of them with right = true, "
            "found 2, 0 of them right\n");
}

TEST_F(LessonTest, VerifiesAClassByItsRuns) {
  const auto path = (scratch_.path() / "min/lessons/progress.toml").string();
  LearnerProgress min;
  min.language = Language::korean;
  min.lessons["05-enough-ticks"] = {"a", 2,
                                    "lq1:05-enough-ticks,0000000000000000,seed=1,strategy=fifo,"
                                    "set=trial.nodes=3"};
  ASSERT_TRUE(write_progress(path, min).ok());
  Problems problems(path);
  const auto read = read_progress(path, problems);
  ASSERT_TRUE(read.has_value()) << problems.to_text();
  auto cheat = *read;
  cheat.lessons["05-enough-ticks"].solved_by +=
      ",set=expect.0.least=1";  // a smaller promise is no repair
  const auto shelf = lessons_of(catalog_, problems);

  const auto report =
      verify_class({{pupil_of(path), *read}, {"지우", cheat}}, shelf, 2, 1, catalog_);

  EXPECT_EQ(report.table,
            "       5  solved\n"
            "min    x       1\n"
            "지우   ?       0\n");
  EXPECT_EQ(report.doubts, Texts{"지우, 05-enough-ticks: it changes expect.0.least"});
}

}  // namespace
}  // namespace logquake::scenario
