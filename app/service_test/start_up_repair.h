// Gives the programs what they ask for: hosts, servers, databases, users, tables and topics.
#pragma once

#include <string>

#include "app/service_test/workbench.h"

namespace logquake::scenario::service_test {

/// Of a [[program]] table.
std::string command_line_of(const Value& program);

/// Adds what was missing in that run to the effects file. False if there is nothing to add.
bool repair_start_up(Workbench& bench, const Observation& observation);

/// The first error of a database's script that the real server may not have; empty if there is none.
std::string model_limit_in(const Problems& problems);
/// After a model has refused SQL. False if `refusal` is empty, or the scenario needs the models.
bool use_real_databases(Workbench& bench, const std::string& refusal);

}  // namespace logquake::scenario::service_test
