#include "harness/hunt/program_runs.h"

#include <filesystem>
#include <utility>

#include "harness/hunt/hunt_directory.h"
#include "harness/inspect/stored_journal.h"
#include "harness/run/determinism.h"
#include "harness/run/program_difference.h"
#include "harness/scenario/program_tables.h"
#include "sim/base/format.h"

namespace logquake::scenario {

RunResult run_in_hunt(const Scenario& scenario, const RunRequest& request, RepeatedSeeds repeated,
                      ProgramJournal& journal) {
  if (!has_programs(scenario.document))
    return repeated.all ? run_twice(scenario, request) : run(scenario, request);
  constexpr std::uint64_t sample = 50;  // chosen: costs 2%
  auto result = run(scenario, request, {.record = &journal});
  const bool is_sampled = (request.seed - repeated.first) % sample == 0;
  if (repeated.all || is_sampled || is_failure(result.report.verdict))
    verify_by_repeating(scenario, request, journal, result.report);
  return result;
}

void keep_journal(const Scenario& scenario, const ProgramJournal& journal,
                  const std::string& directory, HuntedRun& hunted) {
  if (!has_programs(scenario.document) || directory.empty() || hunted.failures.empty()) return;
  const auto kept = replace_files(directory, {{hunt_journal_file(hunted.name), journal.encode()}});
  if (!kept)
    hunted.failures.front().message +=
        "\nthe program journal was not kept: " + kept.error().message;
}

RunResult rerun_of_hunt(const Scenario& scenario, const RunRequest& request,
                        const std::string& directory, const std::string& run_name) {
  if (!has_programs(scenario.document)) return run(scenario, request);
  const auto journal = read_program_journal(directory, hunt_journal_file(run_name));
  return run(scenario, request, {.replay = journal && !journal->is_full() ? &*journal : nullptr});
}

std::vector<NamedFile> journals_of_hunt(const std::string& directory) {
  std::vector<NamedFile> files;
  std::error_code none;
  for (const auto& entry : std::filesystem::directory_iterator(
           format("{}/{}", directory, hunt_journals_folder), none)) {
    const auto name = entry.path().filename().string();
    if (!is_hunt_journal_name(name)) continue;
    const auto path = format("{}/{}", hunt_journals_folder, name);
    if (auto bytes = read_hunt_file(directory, path)) files.emplace_back(path, std::move(*bytes));
  }
  return files;
}

bool has_broken_program(const HuntedRun& hunted) {
  return hunted.verdict == report::Verdict::unknown && hunted.facts.contains("program.failed");
}

}  // namespace logquake::scenario
