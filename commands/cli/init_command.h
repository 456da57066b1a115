// `logquake init`. Internal.
#pragma once

#include "commands/cli/settings.h"
#include "harness/scenario/catalog.h"

namespace logquake::scenario {

int init_command(const Settings& settings, const Catalog& catalog);

}  // namespace logquake::scenario
