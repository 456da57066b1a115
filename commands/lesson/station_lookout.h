// Watches a run for the stations of a lesson.
#pragma once

#include <cstdint>
#include <functional>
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
  /// It must outlive the simulation. `on_stop` learns the instant that each station's picture shows.
  void watch(sim::Simulation& simulation, const std::function<void(Instant)>& on_stop = {}) {
    simulation.trace().subscribe([this, on_stop](const sim::TraceEvent& event) {
      for (std::size_t at = 0; at < stations_.size(); ++at) {
        if (left_[at] == 0 || !stations_[at].fact.matches(event) || --left_[at] > 0) continue;
        seen_.push_back({at, event.at, std::string(event.node_name), event.id});
        if (on_stop) on_stop(event.at + stations_[at].after);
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
