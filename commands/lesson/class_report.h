// For a teacher: which lessons a class has solved, by the runs that their progress files name.
#pragma once

#include <string>
#include <vector>

#include "commands/lesson/lesson_shelf.h"
#include "commands/lesson/progress.h"

namespace logquake::scenario {

struct Pupil {
  std::string name;  // by the folder of their file: "min"
  LearnerProgress progress;
};

/// "min" of "class/min/lessons/progress.toml".
std::string pupil_of(const std::string& path);

struct ClassReport {
  std::string table;
  std::vector<std::string> doubts;  // solutions that do not hold, and why
};

/// Runs each solution again with `seeds` seeds, equal ones once.
ClassReport verify_class(const std::vector<Pupil>& pupils,
                         const std::vector<ShelvedLesson>& lessons, std::uint64_t seeds, int jobs,
                         const Catalog& catalog);

}  // namespace logquake::scenario
