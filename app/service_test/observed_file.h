// Records the programs' client settings for the scenario with modelled clients.
#pragma once

#include "app/service_test/workbench.h"

namespace logquake::scenario::service_test {

/// Only beside a scenario from `init`. A folder that cannot be written gets a notice.
void save_observed_clients(const Workbench& bench);

}  // namespace logquake::scenario::service_test
