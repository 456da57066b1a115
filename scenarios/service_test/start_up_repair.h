// Gives the programs what they ask for: hosts, servers, databases, users, tables and topics.
#pragma once

#include <string>

#include "scenarios/service_test/workbench.h"

namespace logquake::scenario::service_test {

/// Of a [[program]] table.
std::string command_line_of(const Value& program);

/// Adds what was missing in that run to the effects file. False if there is nothing to add.
bool repair_start_up(Workbench& bench, const Observation& observation);

}  // namespace logquake::scenario::service_test
