// Which servers and clients of a scenario run their real code instead of a model.
#pragma once

#include <string_view>
#include <vector>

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

/// Returns the workloads that run a real client library.
inline std::vector<const Value*> real_client_tables(const Value& document) {
  std::vector<const Value*> tables;
  const auto* workloads = document.find("workload");
  if (workloads == nullptr) return tables;
  if (runs_real_code(document, "workload")) tables.push_back(workloads);  // a single [workload]
  for (const auto& table : workloads->elements()) {
    const auto* runtime = table.find("runtime");
    if (runtime != nullptr && runtime->text() == "real") tables.push_back(&table);
  }
  return tables;
}

inline bool has_real_clients(const Value& document) {
  return !real_client_tables(document).empty();
}

}  // namespace logquake::scenario
