// The commands that run the real code of the servers.
#pragma once

#include <string>

#include "commands/advise/advice.h"
#include "commands/cli/settings.h"
#include "harness/scenario/catalog.h"

namespace logquake::scenario {

int setup_command(const Settings& settings, const Catalog& catalog);
int confirm_command(const Settings& settings, const Catalog& catalog);

/// Whether the scenario's runs can be repeated on the real code; otherwise prints why not.
bool can_confirm(const Scenario& scenario);
/// Repeats each example in `directory` on the real code, without and with its fix.
Status confirm_advice(advice::Advice& advice, const std::string& directory, const Catalog& catalog,
                      int jobs);

}  // namespace logquake::scenario
