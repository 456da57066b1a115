// Watches a run for the stations of a lesson.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "commands/lesson/lesson_runs.h"
#include "sim/simulation.h"

namespace logquake::scenario {

class StationLookout {
 public:
  explicit StationLookout(const std::vector<LessonStation>& stations) : stations_(stations) {
    for (const auto& station : stations) left_.push_back(station.occurrence);
  }
  /// It must outlive the simulation.
  void watch(sim::Simulation& simulation) {
    simulation.trace().subscribe([this](const sim::TraceEvent& event) {
      for (std::size_t at = 0; at < stations_.size(); ++at) {
        if (left_[at] == 0 || !stations_[at].fact.matches(event) || --left_[at] > 0) continue;
        seen_.push_back({at, event.at, std::string(event.node_name), event.id});
      }
    });
  }
  const std::vector<Sighting>& seen() const { return seen_; }

 private:
  const std::vector<LessonStation>& stations_;
  std::vector<std::int64_t> left_;
  std::vector<Sighting> seen_;
};

}  // namespace logquake::scenario
