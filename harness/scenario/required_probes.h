// What a hunt with --require-probes must reach.
#pragma once

#include <string>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/kit.h"

namespace logquake::scenario {

/// Reads [probes]: those that it requires, or all that are to be reached but for its exceptions.
/// Any name "PROGRAM.NAME" is accepted for one of `programs`.
std::vector<std::string> read_required_probes(TableReader& table, const Kit& kit,
                                              const std::vector<std::string>& programs = {});

}  // namespace logquake::scenario
