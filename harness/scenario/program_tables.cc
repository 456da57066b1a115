#include "harness/scenario/program_tables.h"

#include <algorithm>

#include "harness/scenario/real_databases.h"
#include "harness/scenario/real_servers.h"

namespace logquake::scenario {

std::span<const Value> program_tables(const Value& document) {
  const auto* tables = document.find("program");
  if (tables == nullptr) return {};
  if (tables->is(Value::Kind::table)) return {tables, 1};
  return tables->elements();
}

bool has_programs(const Value& document) {
  return !program_tables(document).empty() || has_real_servers(document) ||
         has_real_clients(document) || has_real_databases(document);
}

std::vector<std::string> program_names(const Value& document) {
  std::vector<std::string> names;
  for (const auto& table : program_tables(document)) {
    if (const auto* name = table.find("name")) names.push_back(name->text());
  }
  return names;
}

std::string_view programs_flag(const Value& document) {
  return has_programs(document) ? " --allow-programs" : "";
}

bool is_program_probe(std::string_view probe, std::span<const std::string> programs) {
  return std::ranges::any_of(
      programs, [probe](const std::string& name) { return probe.starts_with(name + "."); });
}

}  // namespace logquake::scenario
