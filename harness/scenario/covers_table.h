// The table [covers]: what a scenario rests on, guesses and leaves out. It changes no run, so it is
// not part of the content hash, and every copy of the scenario keeps it.
#pragma once

#include <string_view>

#include "harness/document/table_reader.h"
#include "harness/scenario/scenario.h"
#include "reports/covers.h"

namespace logquake::scenario {

inline constexpr std::string_view covers_key = "covers";

/// Reports keys and values that the table must not have.
void check_covers(TableReader& root);

/// The files that were read, relative to the scenario's folder and with links resolved.
std::vector<std::string> files_read(const Problems& problems);

/// Adds to the table what was noted while the scenario's files were read. In a project from
/// `init`, a file outside its folder also gets a notice, because reports can quote it.
void record_covers(Scenario& scenario, Problems& problems);
/// Only the notices that are more than information.
void record_notices(Scenario& scenario, const Problems& problems);
/// Only the parts that the readers of its files have left out.
void record_left_out(Scenario& scenario, const Problems& problems);

/// Without what the user has confirmed, and without passwords.
report::Covers covers_of(const Scenario& scenario);

struct OpenGuess {
  std::string text;
  std::vector<std::vector<std::string>> alternatives{};  // each is assignments for --set
};
/// Without what the user has confirmed.
std::vector<OpenGuess> guesses_with_alternatives(const Scenario& scenario);

/// With the guessed and skipped parts that the table names, and without passwords.
report::PipelineView pipeline_of(const Scenario& scenario);

}  // namespace logquake::scenario
