// What a learner has done: lessons/progress.toml.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "commands/lesson/bilingual.h"
#include "harness/document/problems.h"
#include "sim/base/result.h"

namespace logquake::scenario {

struct LessonProgress {
  std::string answer;  // the first one given: "b"
  std::int64_t tries = 0;
  std::string solved_by;  // the run's name of the solution; empty: not yet
};

///     language = "ko"
///
///     [lesson]
///     07-leader-said-yes = { answer = "a", tries = 2, solved = "lq1:07-leader-said-yes,..." }
struct LearnerProgress {
  std::optional<Language> language;  // where one was asked for
  std::map<std::string, LessonProgress> lessons;

  const LessonProgress& of(const std::string& lesson) const;
  bool has_solved(const std::string& lesson) const { return !of(lesson).solved_by.empty(); }
};

/// Nothing has been done where there is no such file. Otherwise what is wrong is in `problems`.
std::optional<LearnerProgress> read_progress(const std::string& path, Problems& problems);
/// Errors: io_error.
Status write_progress(const std::string& path, const LearnerProgress& progress);

}  // namespace logquake::scenario
