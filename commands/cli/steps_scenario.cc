#include "commands/cli/steps_scenario.h"

#include <map>
#include <ranges>
#include <string>
#include <utility>

#include "harness/document/document.h"
#include "harness/run/program_preflight.h"
#include "harness/scenario/program_tables.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

Error start_refusal(std::string why) { return {ErrorCode::invalid_argument, std::move(why)}; }

std::optional<Scenario> read_with_handlers(const StepProtocol::ScenarioRequest& request,
                                           const Catalog& catalog, Problems& problems) {
  auto text = request.toml;
  if (!text) {
    std::string problem;
    const auto path = find_scenario(request.name, catalog, problem);
    if (!path) problems.add({}, problem);
    if (path) problems.rename(*path);
    if (path) text = read_text_file(*path, problems);
  }
  if (!text) return std::nullopt;
  return load_scenario_text(format("{}\n{}", *text, request.handlers), request.name, catalog,
                            request.overrides, problems);
}

/// The names are those of the ready file of `serve`.
std::map<std::string, std::string> address_variables(const Setup& setup) {
  std::map<std::string, std::string> variables;
  for (const auto& door : setup.doors()) {
    const auto address = format("{}:{}", door.inside.host, door.inside.port);
    if (door.protocol == "kafka") {
      auto& servers = variables["KAFKA_BOOTSTRAP_SERVERS"];
      servers += (servers.empty() ? "" : ",") + address;
    } else if (door.protocol == "database" &&
               variables.try_emplace("PLATFORM_DATABASE", address).second) {
      for (const auto& [name, value] : door.details)
        variables["PLATFORM_DATABASE_" + upper_case(name == door.protocol ? "name" : name)] = value;
    }
  }
  return variables;
}

Value with_addresses(const Scenario& scenario, std::size_t handlers) {
  auto document = scenario.document;
  auto& programs = document.find("program")->elements();
  for (auto& handler : programs | std::views::drop(programs.size() - handlers)) {
    if (handler.find("env") == nullptr) handler.set("env", Value::of_table());
    for (const auto& [name, value] : address_variables(*scenario.setup))
      handler.find("env")->set(name, Value::of_text(value));
  }
  return document;
}

/// The inputs of `effects` are shell commands.
bool has_own_commands(Value document, std::size_t handlers) {
  if (handlers == 0) return has_programs(document);
  auto& programs = document.find("program")->elements();
  programs.resize(programs.size() - handlers);
  return has_programs(document) || document.find("effects") != nullptr;
}

}  // namespace

Result<Scenario> StepsScenarios::load(const StepProtocol::ScenarioRequest& request) {
  Problems of_handlers("handlers");
  const auto tables = parse_document(request.handlers, of_handlers);
  if (!tables) return start_refusal(of_handlers.to_text());
  const auto* list = tables->find("program");
  const auto handlers = list == nullptr ? 0 : list->elements().size();
  if (tables->entries().size() != (handlers > 0 ? 1 : 0))
    return start_refusal("handlers: expected only [[program]] tables");

  Problems problems(request.name);
  auto scenario = read_with_handlers(request, catalog_, problems);
  if (!scenario) return start_refusal(problems.to_text());
  if (program_tables(scenario->document).size() < handlers)
    return start_refusal("set: a setting has replaced the handlers");
  if (!allows_all_programs_ && has_own_commands(scenario->document, handlers))
    return start_refusal(programs_refusal(*scenario, "--allow-programs"));
  if (!has_programs(scenario->document)) return std::move(*scenario);
  if (auto why = launch_problems(*scenario); !why.empty()) {
    if (handlers > 0)
      why +=
          "\nWhere programs cannot run, a test can read with `consume` and write with `sql`: "
          "see examples/property-tests/test_portable.py.";
    return start_refusal(std::move(why));
  }
  if (handlers == 0) return std::move(*scenario);

  if (!AllowPrograms::is_active()) for_handlers_.emplace();
  scenario =
      read_scenario(with_addresses(*scenario, handlers), request.name, catalog_, {}, problems);
  if (!scenario) return start_refusal(problems.to_text());
  return std::move(*scenario);
}

}  // namespace logquake::scenario
