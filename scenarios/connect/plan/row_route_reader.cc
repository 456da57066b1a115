#include "scenarios/connect/plan/row_route_reader.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "scenarios/connect/plan/connect_reader.h"
#include "scenarios/connect/plan/mirror_reader.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/connect/plan/row_route.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

/// "; did you mean shop.items or copy.items?"
std::string in_a_database(const std::string& table, const KafkaPlan& plan) {
  std::string names;
  for (const auto& server : plan.cluster.databases) {
    for (const auto& database : server.databases)
      names += format("{}{}.{}", names.empty() ? "" : " or ", database.name, table);
  }
  return names.empty() ? names : format("; did you mean {}?", names);
}

}  // namespace

RowRoute read_row_route(TableReader& parameters, const KafkaPlan& plan,
                        const PlannedConnectors& connectors) {
  RowRoute route;
  route.from = parameters.required_text("from");
  route.to = parameters.required_text("to");
  route.key = parameters.text("key", route.key);
  for (const auto* key : {"from", "to"}) {
    const std::string& table = key == std::string_view("from") ? route.from : route.to;
    const auto dot = table.find('.');
    const bool is_known = std::any_of(
        plan.cluster.databases.begin(), plan.cluster.databases.end(), [&](const auto& server) {
          return std::any_of(
              server.databases.begin(), server.databases.end(),
              [&](const auto& database) { return database.name == table.substr(0, dot); });
        });
    if (dot == std::string::npos || !is_known) {
      parameters.fail(
          key,
          Phrase("expected \"database.table\" of a [[database]] of this scenario, found \"{}\"{}",
                 table, dot == std::string::npos ? in_a_database(table, plan) : ""));
    }
  }
  // Without them the promise is broken by the scenario itself, and shrinking would end there.
  constexpr std::size_t source_and_sink = 2;
  if (const auto found = plan.operations.connectors.size(); found < source_and_sink) {
    parameters.fail(
        "checker",
        Phrase("rows need a source and a sink to get from {} to {}: expected at least {} "
               "[[connector]]s, found {}",
               route.from, route.to, source_and_sink, found));
  }
  route = with_servers(shaped_by(std::move(route), connectors.declared), plan, connectors);
  const auto is_polled =
      std::ranges::any_of(connectors.declared, [&](const PlacedConnector& connector) {
        return connector.is_source() && !connector.is_log_based() &&
               (route.carriers.empty() || route.carriers.contains(connector.name));
      });
  if (!is_polled && !captures_of(plan, connectors).empty()) {
    parameters.fail("checker", Phrase("\"rows-converge\" is for a JDBC source; for a CDC connector "
                                      "use \"table-is-mirrored\""));
  }
  if (has_twin_databases(plan.cluster))
    route.obscured = Phrase("two servers have a database of the same name");
  if (!route.obscured.empty()) {
    parameters.fail("checker",
                    Phrase("rows of {} cannot be compared with those of {}: {}; without this "
                           "[[expect]] the run reports how many records each sink has written",
                           route.from, route.to, route.obscured));
  }
  return route;
}

}  // namespace logquake::scenario
