// Keeps what the programs needed to start, until there is an effects file to hold it.
#pragma once

#include <string>

#include "app/service_test/workbench.h"

namespace logquake::scenario::service_test {

/// Adds the repairs of the last test, unless there is an effects file or the scenario was edited.
void restore_repairs(const std::string& effects_file, Workbench& bench);
/// Removes them once there is an effects file. A failure only costs the next test some runs.
void save_repairs(const std::string& effects_file, const Workbench& bench);

}  // namespace logquake::scenario::service_test
