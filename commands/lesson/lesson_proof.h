// Whether a lesson teaches what it says: its start fails, its solution passes, nothing else does.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "commands/lesson/lesson.h"
#include "commands/lesson/lesson_shelf.h"
#include "harness/document/problems.h"
#include "harness/scenario/scenario.h"

namespace logquake::scenario {

/// What can be told of a scenario's [lesson] without a run; what is wrong goes to `problems`: keys,
/// texts in both languages, kinds of facts, clauses that the rule book does not have, a solution
/// that changes more than it may, tables that learners would not get.
void inspect_lesson(const Scenario& scenario, Problems& problems);

struct LessonProof {
  std::string name;
  std::vector<std::string> failures;  // what does not hold; empty: it teaches
  std::size_t runs = 0;
};

/// Runs each lesson's start and wrong repairs with its own seed, its solution with `seeds` of them
/// from that one on and each alternative with half as many, in `jobs` processes.
std::vector<LessonProof> prove_lessons(const std::vector<ShelvedLesson>& lessons,
                                       std::uint64_t seeds, int jobs, const Catalog& catalog);

}  // namespace logquake::scenario
