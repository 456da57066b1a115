// The runs behind a lesson: many seeds that judge a repair, and the one that is shown.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "commands/lesson/bilingual.h"
#include "commands/lesson/lesson.h"
#include "harness/scenario/scenario.h"
#include "reports/html/html_report.h"
#include "reports/run_report.h"
#include "sim/base/result.h"
#include "sim/base/time.h"

namespace logquake::scenario {

inline constexpr std::uint64_t seeds_of_a_check =
    10;  // chosen: some seconds, and no repair by luck

struct LessonRun {
  const Scenario* scenario;  // must outlive the run
  std::uint64_t seed = 1;
  const std::vector<LessonStation>* stations = nullptr;  // to look for; likewise
};

/// A station of the tour, found in a run.
struct Sighting {
  std::size_t station = 0;
  Instant at{};
  std::string node;  // whoever stated the fact
  sim::EventId fact{};
};

struct ShownRun {
  report::RunReport report;         // holds no facts
  std::vector<Sighting> sightings;  // in the order of the run
};

/// Runs them in `jobs` processes. What comes back is in the order of `runs`.
std::vector<ShownRun> run_all(const std::vector<LessonRun>& runs, int jobs);

/// What the page of a run says about its lesson.
struct LessonPage {
  const Lesson* lesson = nullptr;  // null: nothing
  std::string answer{};            // the learner's: "b"; empty for none
  Language language = Language::english;
  report::PageSize size = report::PageSize::whole;
  const Scenario* start = nullptr;  // of a learner's own run: shown beside it, with the same seed
};

/// Runs once in a process of its own, and keeps the run with its page in `directory`. Errors:
/// io_error.
Result<ShownRun> run_into(const LessonRun& run, const std::string& directory,
                          const LessonPage& page = {});

}  // namespace logquake::scenario
