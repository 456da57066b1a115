// The run that a student drives in the playground. Every reply is one JSON object.
#pragma once

#include <optional>
#include <string>

#include "commands/play/run_link.h"
#include "harness/steps/fact_feed.h"
#include "harness/steps/stepped_run.h"

namespace logquake::scenario {

/// Its functions throw std::invalid_argument for what a page or a link should not have asked.
class PlayedRun {
 public:
  /// Repeats the run's steps, up to the instant `until` if there is one: that is how time is dragged
  /// back. A step that this scenario cannot take is skipped and reported, as after a changed setting.
  PlayedRun(SharedRun run, const Catalog& catalog, std::optional<Instant> until);

  void work(Duration length);
  /// Returns why it had no effect; empty if it had.
  std::string step(const std::string& words);
  /// The clock, the steps, and the trace events since the last frame.
  std::string frame_json(const std::string& refusal = {});
  /// Provisional while the run goes on.
  std::string verdict_json();
  void finish() { run_.finish(); }

  /// With the steps so far.
  SharedRun shared() const;
  /// The scenario with these steps.
  std::string toml() const { return to_toml(run_.document()); }

 private:
  SharedRun shared_;
  Scenario scenario_;
  const sim::Simulation* simulation_ = nullptr;
  std::optional<FactFeed> feed_;
  SteppedRun run_;
  std::size_t own_steps_;  // that the scenario has
  Instant began_;
  std::vector<std::string> skipped_;
};

/// A verdict as the page shows it: with what to do about each harm, and the fingerprint if it is final.
std::string page_verdict_json(const Scenario& scenario, report::RunReport report, bool is_final);

}  // namespace logquake::scenario
