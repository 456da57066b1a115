// Which servers of a scenario run their real code instead of a model.
#pragma once

#include <string_view>

#include "harness/document/value.h"

namespace logquake::scenario {

/// The key `runtime` of that table, or null.
inline const Value* runtime_of(const Value& document, std::string_view table) {
  const auto* found = document.find(table);
  return found == nullptr ? nullptr : found->find("runtime");
}

/// `table` is "cluster" or "connect".
inline bool runs_real_code(const Value& document, std::string_view table) {
  const auto* runtime = runtime_of(document, table);
  return runtime != nullptr && runtime->text() == "real";
}

inline bool has_real_servers(const Value& document) {
  return runs_real_code(document, "cluster") || runs_real_code(document, "connect");
}

}  // namespace logquake::scenario
