// Validates the connectors that commands post with curl.
#include <string>
#include <vector>

#include "harness/document/table_reader.h"
#include "models/connect/plugins/connector_request.h"
#include "models/connect/plugins/connector_validation.h"
#include "models/connect/plugins/plugin_registry.h"
#include "models/connect/plugins/unmodelled.h"
#include "models/connect/plugins/unsimulated_settings.h"
#include "scenarios/connect/plan/command_reader.h"
#include "scenarios/connect/workloads/curl.h"
#include "scenarios/platform/validate/validation.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

// A command may post an invalid connector on purpose. But a valid one that is not modelled would
// be refused only here, and the run would pass without it.
void check_posts(const PlacedText& text, const std::string& path, Problems& problems) {
  for (const auto& command : kafka::tools::read_commands(text.text).commands) {
    if (command.tool != "curl") continue;
    const auto call = read_curl(command);
    if (call.problem || !call.request.path.starts_with("/connectors")) continue;
    const auto config =
        read_connector({.text = call.request.body, .place = {}}, "posted", {}).config;
    std::vector<connect::ConfigProblem> found;
    if (const auto other = connect::unmodelled_system(config)) {
      found.push_back(*other);
    } else if (const auto plugin = connect::plugin_of(config)) {
      found = connect::validate_connector(*plugin, config, {});
    }
    for (const auto& name : connect::unsimulated_settings(config))
      problems.leave_out(format("{} of a connector in {}: not simulated", name, path));
    for (const auto& problem : found) {
      if (problem.is_limit)
        text.add_problem(problems, command.offset,
                         Phrase("{}: {}: {}", path, problem.key, problem.message));
    }
  }
}

}  // namespace

void validate_posted_connectors(const Validation& validation) {
  std::size_t at = 0;
  for (const auto& table : tables_at(validation.document, "workload")) {
    const auto path = format("workload.{}.run", at++);
    if (!text_at(table, "run").empty())
      check_posts(placed(*table.find("run")), path, validation.problems);
  }
  for (const auto& step : tables_at(validation.document, "fault")) {
    const auto* invoke = step.find("invoke");
    if (invoke != nullptr && text_at(*invoke, "action") == run_command_action &&
        !text_at(*invoke, "argument").empty())
      check_posts(placed(*invoke->find("argument")), "fault.invoke.argument", validation.problems);
  }
}

}  // namespace logquake::scenario
