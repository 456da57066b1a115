#include "scenarios/user_programs/plan/program_links.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "models/connect/registry/schema_registry.h"
#include "scenarios/user_programs/plan/program_reader.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

void read_hosts(TableReader& table, const std::vector<std::string>& targets, ProgramPlan& program) {
  program.hosts = read_text_table(table, "hosts");
  for (const auto& [name, target] : program.hosts) {
    const auto colon = name.find(':');
    const auto port = parse_number<std::uint16_t>(name.substr(colon + 1)).value_or(0);
    if (colon != std::string::npos && name != format("localhost:{}", port))
      table.fail(
          "hosts",
          format(R"(expected a host name without a port, or "localhost:PORT", found "{}")", name));
    if (std::ranges::count(targets, target) == 0)
      table.fail("hosts", format("no node \"{}\"{}", target, suggestion(target, targets)));
  }
}

void read_ports(TableReader& table, const std::vector<Door>& doors,
                std::map<std::uint16_t, std::string>& owners, ProgramPlan& program) {
  for (const auto& value : one_or_many(table.value("ports"))) {
    const auto text = scalar_text(value).value_or("");
    const auto colon = text.find(':');
    const auto outer = parse_number<std::uint16_t>(text.substr(0, colon)).value_or(0);
    const auto inner = parse_number<std::uint16_t>(text.substr(colon + 1)).value_or(0);
    if (outer == 0 || inner == 0) {
      table.fail("ports", format(R"(expected ports such as 6379 or "16379:6379", found {})",
                                 found_phrase(value)));
      continue;
    }
    const auto* door = door_on_localhost(doors, outer);
    const auto [owner, is_new] = owners.emplace(outer, program.name);
    if (door != nullptr || !is_new)
      table.fail("ports",
                 format(R"(localhost:{} is already {}; pick another, as in "PORT:{}")", outer,
                        door != nullptr ? door->inside.host : owner->second, inner));
    program.ports[outer] = inner;
  }
}

void read_after(TableReader& table, const std::vector<std::string>& names, ProgramPlan& program) {
  for (const auto& name : table.texts("after")) {
    if (std::ranges::count(names, name) != 0) {
      program.after.push_back(name);
      continue;
    }
    const auto hint = suggestion(name, names);
    table.fail("after",
               format("no [[program]] is called \"{}\"{}", name,
                      hint.empty() ? "; brokers and databases are always ready first" : hint));
  }
}

/// " -> b -> a" if `from` waits for `goal`; else empty.
std::string waiting_path(const std::vector<ProgramPlan>& programs, const std::string& from,
                         const std::string& goal, std::set<std::string>& seen) {
  for (const auto& next : std::ranges::find(programs, from, &ProgramPlan::name)->after) {
    if (next == goal) return " -> " + next;
    if (!seen.insert(next).second) continue;
    if (const auto rest = waiting_path(programs, next, goal, seen); !rest.empty())
      return format(" -> {}{}", next, rest);
  }
  return {};
}

}  // namespace

void read_program_links(std::vector<TableReader>& tables, const std::vector<Door>& doors,
                        std::vector<ProgramPlan>& programs) {
  std::vector<std::string> names;
  std::vector<std::string> targets;
  for (const auto& door : doors) targets.push_back(door.inside.host);
  if (std::ranges::count(doors, "kafka", &Door::protocol) != 0)
    targets.emplace_back(connect::registry_node);
  for (const auto& program : programs) {
    names.push_back(program.name);
    targets.push_back(program.name);
    targets.insert(targets.end(), program.machines.begin(), program.machines.end());
  }
  std::map<std::uint16_t, std::string> owners;
  for (std::size_t at = 0; at < programs.size(); ++at) {
    read_hosts(tables[at], targets, programs[at]);
    read_ports(tables[at], doors, owners, programs[at]);
    read_after(tables[at], names, programs[at]);
  }
  for (std::size_t at = 0; at < programs.size(); ++at) {
    std::set<std::string> seen;
    const auto cycle = waiting_path(programs, names[at], names[at], seen);
    if (cycle.empty()) continue;
    return tables[at].fail("after", format("the start order has a cycle: {}{}", names[at], cycle));
  }
}

const Door* door_on_localhost(const std::vector<Door>& doors, int port) {
  std::map<int, int> earlier;
  for (const auto& door : doors) {
    if (port == door.usual_port + earlier[door.usual_port]++) return &door;
  }
  return nullptr;
}

}  // namespace logquake::scenario
