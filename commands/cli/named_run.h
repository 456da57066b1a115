// A run that is there already, by its name (lq1:...) or by its directory.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "harness/run/run_name.h"
#include "harness/scenario/catalog.h"
#include "harness/scenario/scenario.h"
#include "reports/run_report.h"

namespace logquake::scenario {

class ProgramJournal;

/// Where a run is stored. All empty for a run that is known only by its name.
struct RunFiles {
  std::string directory{};
  std::string scenario{};
  std::string program_journal{};

  std::string scenario_path() const { return directory.empty() ? "" : directory + "/" + scenario; }
};

struct NamedRun {
  RunName name;
  Scenario scenario;
  std::optional<report::RunReport> stored;  // of a run directory, with the facts that were kept
  std::optional<std::uint64_t> served_fingerprint{};  // of the session whose journal this is
  report::Recording recording{};                      // of any kind of directory
  RunFiles files{};
  std::shared_ptr<const ProgramJournal> program_journal{};  // see can_replay_programs()

  /// The fingerprint that a replay must have, where one was recorded: the process may have died.
  std::optional<std::uint64_t> expected_fingerprint() const;
  /// Whether recorded() can do without a run.
  bool has_trace() const { return stored && !stored->facts.empty(); }
};

/// Whether the text can only be meant as a run: a directory, or a token.
bool names_a_run(const std::string& text);

/// Finds and reads a run; warns on standard error where the scenario has changed since, or another
/// version recorded it. Nothing after printing what is wrong; `command` begins the message. From a
/// directory the stored scenario is taken, which is the effective one.
std::optional<NamedRun> find_named_run(std::string_view command, const std::string& text,
                                       const Catalog& catalog);

/// The run with its facts: as stored, or run in a child.
Result<report::RunReport> recorded(const NamedRun& named, Duration patience);

/// The run that `token` names, from the scenario that is stored in the hunt's directory. Nothing
/// after printing what is wrong.
std::optional<NamedRun> run_of_hunt(const std::string& directory, const std::string& token,
                                    const Catalog& catalog);

/// The scenario in `file` of a stored directory; it has the overrides of `name` in it already.
/// Nothing after printing what is wrong.
std::optional<Scenario> stored_scenario(const std::string& directory, const std::string& file,
                                        const RunName& name, const Catalog& catalog);

/// Where a replay's verdict or fingerprint is not the recorded one, keeps that in its report and
/// warns on standard error.
void note_change(const report::Recording& recording, report::RunReport& replayed);

}  // namespace logquake::scenario
