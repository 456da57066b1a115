// Where the programs of two runs first behave differently.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "harness/run/program_journal.h"
#include "harness/run/runner.h"
#include "reports/secrets/hidden_passwords.h"

namespace logquake::scenario {

/// A program got the same input in both runs, and did something else.
struct ProgramDifference {
  std::string machine;
  Duration at{};
  std::array<std::string, 2> actions;  // prints "took order 7"
  std::string_view likely_cause;

  /// Three lines; `one` and `other` name the runs.
  std::string text(std::string_view one, std::string_view other) const;
};

/// Nothing if the journals agree, or if the simulation differed before any program did.
std::optional<ProgramDifference> first_difference(const ProgramJournal& one,
                                                  const ProgramJournal& other,
                                                  const report::Secrets& secrets);

/// Repeats the run that gave `report` and `journal`, with the real programs. If the two differ,
/// the verdict becomes `nondeterministic`, and `stop` has the first difference.
void verify_by_repeating(const Scenario& scenario, const RunRequest& request,
                         const ProgramJournal& journal, report::RunReport& report);

}  // namespace logquake::scenario
