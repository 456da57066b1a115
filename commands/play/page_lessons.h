// The lessons as the playground's page takes them. Every reply is one JSON object.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "commands/advise/experiments.h"
#include "commands/lesson/lesson_shelf.h"

namespace logquake::scenario {

/// Its functions throw std::invalid_argument for what a page should not have asked.
class PageLessons {
 public:
  explicit PageLessons(const Catalog& catalog);

  /// All lessons with their texts.
  std::string list_json() const;
  /// The lesson's scenario, and the present value of each setting that a student may change.
  std::string settings_json(const std::string& name) const;

  struct Attempt {
    std::optional<std::string> toml{};  // the edited scenario; default: the lesson's
    std::vector<std::string> sets{};
    std::uint64_t seed_offset = 0;  // from the lesson's seed
    bool has_facts = false;
    bool has_only_stops = false;  // for a small recording, with few pictures between the stations
  };
  /// One run of the lesson with a student's changes. With the lesson's own seed, the reply also has
  /// the cost of these changes.
  std::string run_json(const std::string& name, const Attempt& attempt);

 private:
  const ShelvedLesson& lesson_named(const std::string& name) const;
  Scenario scenario_with(const ShelvedLesson& lesson, const std::vector<std::string>& sets) const;
  const advice::Observation& unchanged_run_of(const ShelvedLesson& lesson);

  const Catalog& catalog_;
  std::vector<ShelvedLesson> shelf_;
  std::map<std::string, advice::Observation> unchanged_runs_;
};

}  // namespace logquake::scenario
