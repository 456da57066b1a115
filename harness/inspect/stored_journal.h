// Where program journals are in the directories of runs and hunts.
#pragma once

#include <string>
#include <string_view>

#include "harness/run/program_journal.h"

namespace logquake::scenario {

/// In a hunt's directory: a journal for each run that did not pass.
inline constexpr std::string_view hunt_journals_folder = "journals";

/// "journals/seed-7-CONTENT_HASH.journal", for the run of that name (lq1:...).
std::string hunt_journal_file(const std::string& run_name);
/// Whether a hunt writes a file of that name into the folder.
bool is_hunt_journal_name(const std::string& name);

/// Errors: not_found, corrupt, invalid_argument (see stored_path()).
Result<ProgramJournal> read_program_journal(const std::string& directory, const std::string& name);

}  // namespace logquake::scenario
