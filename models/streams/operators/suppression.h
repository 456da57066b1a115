// Holds a table's updates back until stream time has moved on. Source: S-WIN-8, S-WIN-9, S-WIN-13.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "models/streams/operators/table_lookup.h"
#include "models/streams/topology/processor.h"
#include "sim/base/time.h"

namespace logquake::streams {

struct Suppressed {
  std::optional<Timestamp> time_limit{};  // nothing: until the window closes
  std::int64_t max_records =
      0;  // zero: unbounded. A full buffer emits early; of final results fails

  static Suppressed until_window_closes(std::int64_t max_records = 0) {
    return {std::nullopt, max_records};
  }
  static Suppressed until_time_limit(Duration limit, std::int64_t max_records = 0) {
    return {limit / 1ms, max_records};
  }
};

/// `grace` is what the windows upstream have.
Step suppress_updates(std::string store, Suppressed how, Timestamp grace);

/// The table as those further down know it: without what is held back.
Lookup suppressed_lookup(std::string store, Lookup upstream);

}  // namespace logquake::streams
