// The run that a student drives in the playground. Every reply is one JSON object.
#pragma once

#include <optional>
#include <string>

#include "commands/play/casting.h"
#include "commands/play/run_link.h"
#include "harness/steps/fact_feed.h"
#include "harness/steps/stepped_run.h"

namespace logquake::scenario {

/// Its functions throw std::invalid_argument for what a page or a link should not have asked.
class PlayedRun {
 public:
  struct Options {
    /// The steps end at this instant. That is how time is dragged back.
    std::optional<Instant> until{};
    /// The run goes on after its steps until it has lasted so long.
    Duration length{};
    /// The roles of the nodes that the steps name, if the steps come from a run with other settings.
    std::map<std::string, NodeRole> roles{};
  };
  /// Repeats the run's steps. A step that this scenario cannot take is skipped and reported.
  PlayedRun(SharedRun run, const Catalog& catalog, const Options& options);

  void work(Duration length);
  /// Returns why it had no effect; empty if it had.
  Phrase step(const std::string& words);
  /// Draws and judges the present instant.
  void look();
  /// Returns the clock, the steps, and the events and pictures since the last call.
  std::string frame_json(const Phrase& refusal = {});
  /// Provisional while the run goes on.
  std::string verdict_json();
  /// For the comparison of the picture with the state that property tests read.
  std::string state_json();
  void finish() { run_.finish(); }

  /// With the steps so far.
  SharedRun shared() const;
  /// The scenario with these steps.
  std::string toml() const { return to_toml(run_.document()); }

 private:
  SharedRun shared_;
  Scenario scenario_;
  const sim::Simulation* simulation_ = nullptr;
  FactFeed feed_;
  Casting casting_;
  SteppedRun run_;
  std::size_t own_steps_;  // that the scenario has
  Instant began_;
  std::vector<Phrase> skipped_;
};

/// A verdict as the page shows it: with what to do about each harm, and the fingerprint if it is final.
std::string page_verdict_json(const Scenario& scenario, report::RunReport report, bool is_final);

}  // namespace logquake::scenario
