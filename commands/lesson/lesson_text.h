// What `logquake lesson` says, in the learner's language.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "commands/lesson/bilingual.h"
#include "commands/lesson/lesson_runs.h"
#include "commands/lesson/lesson_shelf.h"
#include "commands/lesson/progress.h"
#include "harness/inspect/setting_difference.h"

namespace logquake::scenario {

/// Where a lesson's files lie, seen from the learner's folder.
struct LessonPlaces {
  std::string file;   // to be edited
  std::string start;  // the run directory of the start
  std::string own;    // of the learner's last check
  static LessonPlaces of(const ShelvedLesson& lesson);
};

/// Every track with its lessons, what is done, and what comes next.
std::string told_shelf(const std::vector<ShelvedLesson>& lessons, const LearnerProgress& progress,
                       Language language);

/// The head, the question and its answers.
std::string told_question(const std::vector<ShelvedLesson>& lessons, const ShelvedLesson& lesson,
                          Language language);
/// Asks for an answer on a terminal: "Your prediction [a/b/c]: ".
std::string told_prompt(const Lesson& lesson, Language language);
/// How to answer without one.
std::string told_way_to_answer(const Lesson& lesson, Language language);

/// What happened, why, and what is to do now.
std::string told_explanation(const ShelvedLesson& lesson, const ShownRun& shown, char answer,
                             Language language);

/// What came of a --check with so many seeds: the first run that does not pass, or null.
std::string told_check(const std::vector<ShelvedLesson>& lessons, const ShelvedLesson& lesson,
                       const LearnerProgress& progress, std::size_t seeds,
                       const report::RunReport* failure, Language language);
/// What was changed that is not the learner's to change.
std::string told_foreign(const Lesson& lesson, const std::vector<SettingDifference>& foreign,
                         Language language);
std::string told_solution(const Lesson& lesson, Language language);

/// A sentence of the command's own, by its key.
enum class LessonNotice : std::uint8_t {
  nothing_changed,
  check_first,
  was_reset,
  no_file,
  free_play_holds,
};
std::string told(LessonNotice notice, const ShelvedLesson& lesson, Language language);

/// "K-REP-26: 19 records are missing": why a run did not pass.
std::string reason_of(const report::RunReport& report);
/// The same in the learner's language, as far as there are words for it.
std::string told_reason(const report::RunReport& report, Language language);

}  // namespace logquake::scenario
