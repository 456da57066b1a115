// What a run on real servers leaves besides the usual files.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "harness/inspect/run_directory.h"
#include "harness/run/program_journal.h"

namespace logquake::scenario {

inline constexpr std::string_view server_log_file = "servers.log";

/// Adds all that the machines have printed, with simulated times and without secrets.
void add_server_log(const Scenario& scenario, const ProgramJournal& journal,
                    std::vector<NamedFile>& files);

/// That JSON object with the field `environment`, if this process has run real servers.
std::string with_environment(const Scenario& scenario, std::string json);
/// The same with the field `environments`, which has one for each of them.
std::string with_environments(std::span<const Scenario> scenarios, std::string json);

}  // namespace logquake::scenario
