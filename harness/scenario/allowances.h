// The key `allow` of an [[expect]] table: losses that the user accepts. See docs/ci.md.
#pragma once

#include <string>

#include "harness/document/table_reader.h"
#include "harness/scenario/scenario.h"

namespace logquake::scenario {

/// Whether the text has the form "topic=orders", or is a bare name.
bool is_scope(const std::string& text);

/// Adds the table's allowances to the scenario. An unknown cause gets a notice.
void read_allowances(TableReader& table, Scenario& scenario);

/// Adds a notice for each allowance whose scope is a near miss of a name in the scenario. Other
/// scopes get none, because programs and steps can create topics and tables.
void check_allowed_scopes(const Scenario& scenario, Problems& problems);

}  // namespace logquake::scenario
