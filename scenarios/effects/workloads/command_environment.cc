#include "scenarios/effects/workloads/command_environment.h"

#include <algorithm>

#include "models/connect/registry/schema_registry.h"
#include "models/database/values/engine_kind.h"
#include "scenarios/common/nodes.h"
#include "scenarios/user_programs/workloads/start_up_facts.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::scenario::effects {
namespace {

std::string as_part_of_url(const std::string& text) {
  std::string result;
  for (const char c : text) {
    const bool is_plain = is_letter(c) || is_digit(c) || c == '-' || c == '_' || c == '.';
    result += is_plain ? std::string(1, c) : format("%{:02X}", static_cast<unsigned char>(c));
  }
  return result;
}

void add_database_variables(const Door& door, Fields& variables) {
  auto details = door.details;
  const auto* named = database::engine_named(details["engine"]);
  const auto& engine = named != nullptr ? *named : database::mariadb_engine;
  const auto& host = door.inside.host;
  const auto port = std::to_string(door.inside.port);
  const auto& user = details["user"];
  const auto& password = details["password"];
  const auto& name = details["database"];
  variables.emplace("DATABASE_URL",
                    format("{}://{}{}{}@{}:{}/{}", engine.url_scheme, as_part_of_url(user),
                           password.empty() ? "" : ":", as_part_of_url(password), host, port,
                           as_part_of_url(name)));
  if (&engine == &database::postgres_engine) {
    // The simulated server may ask for a password where it takes any.
    variables.insert({{"PGHOST", host},
                      {"PGPORT", port},
                      {"PGUSER", user},
                      {"PGPASSWORD", password.empty() ? "any-password" : password},
                      {"PGDATABASE", name}});
  } else {
    variables.insert({{"MYSQL_HOST", host},
                      {"MYSQL_TCP_PORT", port},
                      {"MYSQL_USER", user},
                      {"MYSQL_PWD", password},
                      {"MYSQL_DATABASE", name}});
  }
}

}  // namespace

Fields server_variables(const std::vector<Door>& doors) {
  Fields variables;
  for (const auto& door : doors) {
    if (door.protocol == "database") add_database_variables(door, variables);
    if (door.protocol != "kafka") continue;
    auto& brokers = variables["KAFKA_BOOTSTRAP_SERVERS"];
    brokers += format("{}{}:{}", brokers.empty() ? "" : ",", door.inside.host, door.inside.port);
    variables["SCHEMA_REGISTRY_URL"] =
        format("http://{}:{}", connect::registry_node, connect::registry_port);
  }
  return variables;
}

ProgramPlan command_plan(const std::vector<ProgramPlan>& programs,
                         const std::map<std::string, std::vector<std::uint16_t>>& ports) {
  ProgramPlan plan;
  plan.name = without_number(test_client_node);
  plan.machines = {test_client_node};
  plan.stop_grace = 2s;
  for (const auto& program : programs) {
    plan.hosts.insert(program.hosts.begin(), program.hosts.end());
    plan.tolerate.insert(plan.tolerate.end(), program.tolerate.begin(), program.tolerate.end());
  }
  for (const auto& [name, own] : ports) {
    if (own.empty()) continue;
    for (const auto port : own) {
      const auto publishes = [port](const ProgramPlan& each) { return each.ports.contains(port); };
      if (std::ranges::none_of(programs, publishes))
        plan.hosts.emplace(format("localhost:{}", port), name);
    }
    auto prefix = upper_case(name);
    std::ranges::replace(prefix, '-', '_');
    plan.environment.insert({{prefix + "_HOST", name},
                             {prefix + "_PORT", std::to_string(own.front())},
                             {prefix + "_URL", format("http://{}:{}", name, own.front())}});
  }
  return plan;
}

}  // namespace logquake::scenario::effects
