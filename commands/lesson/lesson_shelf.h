// The lessons that the program finds, in the order in which they are taught.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "commands/lesson/lesson.h"
#include "harness/document/problems.h"
#include "harness/document/value.h"
#include "harness/scenario/catalog.h"
#include "harness/scenario/scenario.h"

namespace logquake::scenario {

struct ShelvedLesson {
  std::string name;  // "07-leader-said-yes", as `logquake run` takes it; or a path
  std::string file;  // its text
  Value document;    // of the text, for its places
  Lesson lesson;

  /// "leader-said-yes".
  std::string title() const;
};

/// The lesson in one file, called `name` from now on. Otherwise what is wrong is in `problems`.
std::optional<ShelvedLesson> read_lesson_file(const std::string& path, const std::string& name,
                                              Problems& problems);

/// By tracks, and within a track by numbers. A file that is no lesson is a problem, and left out.
std::vector<ShelvedLesson> lessons_of(const Catalog& catalog, Problems& problems);

/// By its number, its name or its title; null where none is called so.
const ShelvedLesson* find_lesson(const std::vector<ShelvedLesson>& lessons, std::string_view word);

/// The lesson's scenario with some settings changed; otherwise what is wrong is in `problems`.
std::optional<Scenario> scenario_of(const ShelvedLesson& lesson,
                                    const std::vector<std::string>& sets, const Catalog& catalog,
                                    Problems& problems);

/// The scenario of the lesson `name` as it was released, if it has changed since: the file of the same
/// name in the subfolder `earlier`. Stored run names and learners' copies may still refer to it.
std::optional<Scenario> earlier_scenario_of(const std::string& name, const Catalog& catalog,
                                            const Overrides& overrides);

}  // namespace logquake::scenario
