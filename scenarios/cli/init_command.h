// `logquake init`. Internal.
#pragma once

#include "scenarios/cli/settings.h"
#include "scenarios/engine/scenario/catalog.h"

namespace logquake::scenario {

int init_command(const Settings& settings, const Catalog& catalog);

}  // namespace logquake::scenario
