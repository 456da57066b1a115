// The scenario key `start`: the date and time that the wall clocks show when a run begins.
#pragma once

#include <optional>

#include "harness/document/table_reader.h"
#include "sim/base/time.h"

namespace logquake::scenario {

/// A TOML date or date-time, with or without quotes. Nothing if the key is missing or wrong.
std::optional<WallTime> read_start_time(TableReader& root);

}  // namespace logquake::scenario
