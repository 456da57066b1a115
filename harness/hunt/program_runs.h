// A hunt's runs of users' programs: which are repeated, and the journals that are kept.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/hunt/hunted_run.h"
#include "harness/inspect/run_directory.h"
#include "harness/run/journaled_run.h"

namespace logquake::scenario {

/// Of real time for one seed. Chosen: two runs of several JVMs that restart, on a busy machine.
/// The loader ends a program that hangs much sooner.
inline constexpr Duration patience_with_programs = std::chrono::minutes(30);

struct RepeatedSeeds {
  std::uint64_t first = 1;  // of the whole hunt, so that sharding changes no result
  bool all = false;         // --check-determinism
};

/// One run of a hunt. With programs it fills `journal`, and repeats the first seed, one in fifty,
/// and each failure.
RunResult run_in_hunt(const Scenario& scenario, const RunRequest& request, RepeatedSeeds repeated,
                      ProgramJournal& journal);

/// Writes the journal of a run with programs that did not pass into the hunt's directory, if there
/// is one. An error is added to the run's message.
void keep_journal(const Scenario& scenario, const ProgramJournal& journal,
                  const std::string& directory, HuntedRun& hunted);

/// Repeats the run of that name: from its journal if the hunt kept one.
RunResult rerun_of_hunt(const Scenario& scenario, const RunRequest& request,
                        const std::string& directory, const std::string& run_name);

std::vector<NamedFile> journals_of_hunt(const std::string& directory);

/// Whether the run has no verdict because of a crash loop, a busy loop or a failed launch.
bool has_broken_program(const HuntedRun& hunted);

}  // namespace logquake::scenario
