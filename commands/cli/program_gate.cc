#include "commands/cli/program_gate.h"

#include <memory>
#include <utility>

#include "commands/cli/commands.h"
#include "harness/inspect/stored_journal.h"
#include "harness/run/allow_programs.h"
#include "harness/run/program_preflight.h"
#include "harness/scenario/program_tables.h"
#include "sim/base/format.h"

namespace logquake::scenario {

bool can_start_programs(const Scenario& scenario, const std::string& file) {
  if (!has_programs(scenario.document)) return true;
  if (!AllowPrograms::is_active()) {
    bad_input(programs_refusal(scenario, "--allow-programs"));
    return false;
  }
  const auto problems = launch_problems(scenario, file);
  print_error(problems);
  return problems.empty();
}

bool can_replay_programs(NamedRun& named) {
  const auto& files = named.files;
  if (!has_programs(named.scenario.document) || files.directory.empty())
    return can_start_programs(named.scenario);
  auto journal = read_program_journal(files.directory, files.program_journal);
  if (journal) named.program_journal = std::make_shared<const ProgramJournal>(std::move(*journal));
  if (AllowPrograms::is_active()) return can_start_programs(named.scenario, files.scenario_path());
  if (!journal) {
    bad_input(format("{}\nWithout its program journal, {}", journal.error().message,
                     programs_refusal(named.scenario, "--allow-programs")));
    return false;
  }
  print_error(
      format("logquake: replaying the programs from {}/{}; none is started. To run them as "
             "they are now, add --allow-programs\n",
             files.directory, files.program_journal));
  return true;
}

ProgramJournals replay_unless_allowed(const ProgramJournal* recorded) {
  return {.replay = AllowPrograms::is_active() ? nullptr : recorded};
}

}  // namespace logquake::scenario
