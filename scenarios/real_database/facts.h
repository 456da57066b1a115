// Trace events of real database servers, besides those that the models have too.
#pragma once

#include <string>

#include "harness/scenario/excuse.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"

namespace logquake::scenario::real_database {

/// A loss that the flow of commits does not explain, or does not count.
struct RowsDamaged {
  static constexpr std::string_view kind = "database.real-rows-damaged";
  static constexpr sim::Level level = sim::Level::warn;
  std::int64_t rows = 0;
  std::string table{};  // of the first
  std::string key{};
  Grant grant{};
  LOGQUAKE_FIELDS(rows, table, key);
  std::string sentence() const {
    return format("has recovered without the last committed version of {} rows, such as {} of {}",
                  rows, key, table);
  }
};

struct StaysBroken {
  static constexpr std::string_view kind = "database.real-server-broken";
  static constexpr sim::Level level = sim::Level::warn;
  std::string why{};
  LOGQUAKE_FIELDS(why);
  std::string sentence() const { return "stays broken after the faults have healed: " + why; }
};

}  // namespace logquake::scenario::real_database
