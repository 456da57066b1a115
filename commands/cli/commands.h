// What each command does, free of how its flags are parsed.
#pragma once

#include <string>
#include <string_view>

#include "commands/cli/named_run.h"
#include "commands/cli/output.h"
#include "commands/cli/settings.h"
#include "harness/scenario/catalog.h"
#include "reports/html/html_report.h"
#include "reports/run_report.h"

namespace logquake::scenario {

inline constexpr int exit_bad_input = 4;
inline constexpr int exit_harness_trouble = 125;

int exam_command(const Settings& settings, const Catalog& catalog);
int list_command(const Settings& settings, const Catalog& catalog);
int explain_command(const Settings& settings, const Catalog& catalog);
int check_command(const Settings& settings, const Catalog& catalog);
int run_command(const Settings& settings, const Catalog& catalog);
int hunt_command(const Settings& settings, const Catalog& catalog);
int advise_command(const Settings& settings, const Catalog& catalog);
int merge_command(const Settings& settings, const Catalog& catalog);
int replay_command(const Settings& settings, const Catalog& catalog);
int branch_command(const Settings& settings, const Catalog& catalog);
int why_command(const Settings& settings, const Catalog& catalog);
int diff_command(const Settings& settings, const Catalog& catalog);
int regressions_command(const Settings& settings, const Catalog& catalog);
int shrink_command(const Settings& settings, const Catalog& catalog);
int report_command(const Settings& settings, const Catalog& catalog);
int lesson_command(const Settings& settings, const Catalog& catalog);
int serve_command(const Settings& settings, const Catalog& catalog);
int play_command(const Settings& settings, const Catalog& catalog);
int steps_command(const Settings& settings, const Catalog& catalog);
int ctl_command(const Settings& settings, const Catalog& catalog);
int completion_command(const Settings& settings, const Catalog& catalog);
int manual_command(const Settings& settings, const Catalog& catalog);
int schema_command(const Settings& settings, const Catalog& catalog);

/// Shrinks the run that `subject` names into the directory `path`; `told` becomes what is to be
/// printed. Progress goes to standard error. Returns the exit code.
int shrink_run(const std::string& subject, const std::string& path, const Settings& settings,
               const Catalog& catalog, std::string& told);
/// The same for a run that has been found, into a directory that has been claimed.
int shrink_into(const NamedRun& named, const std::string& path, const Settings& settings,
                const Catalog& catalog, std::string& told);

/// How wide the terminal is behind standard output; of a file or a pipe what reports usually have.
std::size_t columns_to_print();
/// Prints "logquake: WHY" to standard error and returns `exit_bad_input`.
int bad_input(std::string_view why);
int harness_trouble(std::string_view why);

/// The scenario that the settings name, overrides applied; otherwise prints every problem.
std::optional<Scenario> load(const Settings& settings, const Catalog& catalog);
/// Turns a key that only a real runtime honours into a problem, because a verdict would ignore it.
void refuse_unhonoured_keys(std::optional<Scenario>& scenario, Problems& problems);

/// The strategy asked for, or nothing; false after printing what is wrong with it.
bool read_strategy(const Settings& settings, std::optional<sim::Strategy>& strategy);
/// A duration of real time asked for by `flag`; false after printing what is wrong with it.
bool read_duration(std::string_view flag, const std::string& text,
                   std::optional<Duration>& duration);

/// A whole number from 1 to a million asked for by `flag`; an empty text leaves it as it is. False
/// after printing what is wrong with it.
bool read_count(std::string_view flag, const std::string& text, std::int64_t& count);

/// The run as text or JSON, as the settings ask; `path` is its directory. With a catalog it says
/// what the clauses mean that it cites.
std::string told_run(const Settings& settings, const report::RunReport& report,
                     const std::string& path, const Catalog* catalog = nullptr);

/// Writes a file whole or not at all; false where it cannot be written.
bool replace_file(const std::string& path, std::string_view content);

/// What --page asks for.
report::PageSize page_size_of(const Settings& settings);

/// How `run` and `replay` perform and keep one run: in a child process (unless told otherwise), so
/// that its death is a result too. Returns the verdict's exit code.
struct KeptRun {
  std::uint64_t seed = 1;
  std::optional<sim::Strategy> strategy;
  std::optional<std::uint64_t> expected_fingerprint;  // of the run that is replayed
  std::optional<report::Verdict> expected_verdict{};
  bool has_other_scenario = false;                  // than that run had
  const ProgramJournal* program_journal = nullptr;  // of that run
};
int run_and_keep(const Scenario& scenario, const KeptRun& kept, const Settings& settings);

}  // namespace logquake::scenario
