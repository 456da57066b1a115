// What commands check before they run a scenario that has programs.
#pragma once

#include <string>

#include "commands/cli/named_run.h"
#include "harness/run/journaled_run.h"

namespace logquake::scenario {

/// Whether the programs are allowed and can be started; true if there are none. False after
/// printing why not. `file` is where a stored scenario was read from.
bool can_start_programs(const Scenario& scenario, const std::string& file = {});

/// The same for repeating a run exactly, for which its journal will do. Reads that into `named`.
bool can_replay_programs(NamedRun& named);

/// `recorded` stands in for the programs, unless they are allowed. It may be null.
ProgramJournals replay_unless_allowed(const ProgramJournal* recorded);

}  // namespace logquake::scenario
