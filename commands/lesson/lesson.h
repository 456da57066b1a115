// A lesson: a scenario file with a [lesson] table, whose start breaks its promise and whose learner
// mends it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "commands/lesson/bilingual.h"
#include "harness/document/problems.h"
#include "harness/document/value.h"
#include "harness/scenario/fact_filter.h"

namespace logquake::scenario {

struct LessonAnswer {
  Bilingual text;
  bool is_right = false;
};

/// What the learner is shown of the run: a fact, and one sentence about it.
struct LessonStation {
  FactFilter fact;
  std::int64_t occurrence = 1;
  Bilingual say;
  Duration after{};       // The playground stops so long after the event, when its effects show.
  std::string picture{};  // the playground's tab; empty for the lesson's
};

/// Explains in the lesson's own terms a finding that a wrong fix leads to.
struct LessonNote {
  std::string finding;  // a part of the finding's English message
  Bilingual say;
};

struct Lesson {
  std::int64_t number = 0;
  Bilingual track;  // lessons of one track have the same
  std::uint64_t seed = 1;
  Bilingual question;
  std::vector<LessonAnswer> answers;  // one of them is right
  Bilingual why;
  Bilingual task;  // what to reach, by changing what
  Bilingual hint;
  std::vector<std::string> clauses;
  std::vector<std::string> may_change;          // paths, as --set takes them
  std::vector<std::string> solution;            // assignments that mend it together
  std::vector<std::vector<std::string>> wrong;  // repairs that do not
  std::vector<LessonStation> stations;
  std::vector<LessonNote> notes{};
  std::vector<std::vector<std::string>> alternatives{};  // other fixes that must be accepted
  std::int64_t position = 0;                             // in the list of lessons
  std::string picture{};  // the playground's tab; empty for the first one

  /// "b".
  char right_answer() const;
  /// The first note that matches the message, or null.
  const LessonNote* note_on(std::string_view message) const;
};

/// Stands where a new lesson's texts are still to be written.
inline constexpr std::string_view unwritten = "...";

/// Reads the table [lesson]. What is wrong goes to `problems`; the kinds of facts are unchecked
/// where `fact_kinds` is empty.
Lesson read_lesson(const Value& table, const std::vector<std::string>& fact_kinds,
                   Problems& problems);

}  // namespace logquake::scenario
