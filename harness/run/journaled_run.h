// Runs that record their programs in a journal, or replay them from one.
#pragma once

#include <memory>

#include "harness/run/program_journal.h"
#include "harness/run/runner.h"

namespace logquake::scenario {

/// Both may be null, and must outlive the run.
struct ProgramJournals {
  const ProgramJournal* replay = nullptr;  // no program is started
  ProgramJournal* record = nullptr;
};

/// A replay that diverges from its journal has the verdict `unknown`.
RunResult run(const Scenario& scenario, const RunRequest& request, const ProgramJournals& journals);

class RunHost;

/// For the runner: while it exists, program_host_of() returns the host of this run.
class RunPrograms {
 public:
  explicit RunPrograms(const ProgramJournals& journals);
  RunPrograms(const RunPrograms&) = delete;
  RunPrograms& operator=(const RunPrograms&) = delete;
  ~RunPrograms();

  /// Discards the findings of a run whose programs were refused or diverged from their journal.
  void correct(report::RunReport& report) const;

 private:
  friend std::shared_ptr<ProgramHost> program_host_of(sim::Simulation& simulation);

  // Setup::build() passes nothing but the simulation.
  static inline RunPrograms* current_ = nullptr;
  ProgramJournals journals_;
  RunPrograms* outer_;
  std::shared_ptr<RunHost> host_;
};

}  // namespace logquake::scenario
