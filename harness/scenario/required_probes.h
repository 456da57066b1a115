// What a hunt with --require-probes must reach.
#pragma once

#include <string>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/kit.h"

namespace logquake::scenario {

/// Reads [probes]: those that it requires, or all that are to be reached but for its exceptions.
std::vector<std::string> read_required_probes(TableReader& table, const Kit& kit);

}  // namespace logquake::scenario
