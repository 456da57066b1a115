// What `test` makes of `-- COMMAND`, -f, --env-file, --profile and --env.
#pragma once

#include <string>
#include <vector>

#include "commands/cli/settings.h"

namespace logquake::scenario::service_test {

/// The scenario that the operand names, or that of the folder or the command, which is drafted if
/// it is missing. Errors: not_found, invalid_argument, io_error.
Result<std::string> scenario_to_test(const Settings& settings, const Catalog& catalog);

/// Each --set, and one for the key `compose` if the flags change it. Errors: invalid_argument, if
/// the scenario was written for other compose files or profiles.
Result<std::vector<std::string>> sets_with_compose(const Settings& settings,
                                                   const std::string& scenario);

/// Gives the programs the command and the variables. Errors: invalid_argument.
Status apply_start_options(const Settings& settings, Scenario& scenario);

}  // namespace logquake::scenario::service_test
