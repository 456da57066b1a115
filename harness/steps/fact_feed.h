// What a page shows of a run: its events from level info on, and the frames of its film.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "harness/picture/film.h"
#include "reports/secrets/hidden_passwords.h"
#include "sim/simulation.h"

namespace logquake::scenario {

/// It changes nothing in the run, and may outlive it.
class FactFeed {
 public:
  /// Beyond `most_bytes`, the older half of the events is dropped, and so are all frames.
  FactFeed(Film::Options film, report::Secrets secrets, std::size_t most_bytes);

  /// For RunRequest::watch.
  void watch(sim::Simulation& simulation);
  /// For RunRequest::film.
  const std::shared_ptr<Film>& film() const { return film_; }

  /// Returns a JSON list of the events and frames after the first `count`. Events are as in trace.jsonl.
  std::string json_after(std::int64_t count) const;
  /// Returns how many there have been.
  std::int64_t count() const;
  /// Returns a JSON list of all that are kept, and drops them.
  std::string take_json();

 private:
  class Lines;
  std::shared_ptr<Lines> lines_;
  std::shared_ptr<Film> film_;
};

}  // namespace logquake::scenario
