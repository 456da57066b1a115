// Whether the databases of a scenario are the real PostgreSQL and MariaDB.
#pragma once

#include <algorithm>

#include "harness/document/value.h"

namespace logquake::scenario {

/// One [[database]] with runtime = "real" decides it for all.
inline bool has_real_databases(const Value& document) {
  const auto* tables = document.find("database");
  const auto is_real = [](const Value& table) {
    const auto* runtime = table.find("runtime");
    return runtime != nullptr && runtime->text() == "real";
  };
  return tables != nullptr &&
         (is_real(*tables) || std::ranges::any_of(tables->elements(), is_real));
}

}  // namespace logquake::scenario
