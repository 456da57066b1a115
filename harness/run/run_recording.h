// Keeps a run's events and messages for its report, with secrets masked.
#pragma once

#include "harness/run/runner.h"
#include "reports/secrets/hidden_passwords.h"
#include "sim/network/message_recorder.h"
#include "sim/trace/recorder.h"

namespace logquake::scenario {

/// Prints events to stderr. `secrets` must outlive the simulation.
void log_run(sim::Simulation& simulation, sim::Level least, const report::Secrets& secrets);

class RunRecording {
 public:
  /// All arguments but `request` must outlive this.
  RunRecording(sim::Simulation& simulation, const Scenario& scenario, const RunRequest& request,
               const report::Secrets& secrets);

  /// Keeps an event whatever its level.
  void keep(const sim::TraceEvent& event) { events_.keep(event); }
  void move_into(report::RunReport& report);

 private:
  const Scenario& scenario_;
  sim::Recorder events_;
  sim::MessageRecorder messages_;
};

}  // namespace logquake::scenario
