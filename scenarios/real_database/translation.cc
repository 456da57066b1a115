#include "scenarios/real_database/translation.h"

#include <algorithm>

#include "harness/run/database_servers.h"
#include "scenarios/database/system.h"
#include "scenarios/postgres/system.h"
#include "scenarios/real_database/model_needs.h"
#include "sim/base/format.h"

namespace logquake::scenario::real_database {
namespace {

/// Empty if they can be real.
std::string why_databases_are_modelled(const Value& document, const PlannedConnectors& connectors) {
  if (const auto need = first_model_need(document, connectors))
    return need->what + " needs the model";
  for (const auto& table : document.find("database")->elements()) {
    if (const auto* runtime = table.find("runtime");
        runtime != nullptr && runtime->text() == "model")
      return R"(runtime = "model")";
  }
  const auto needs_plugin = [](const PlacedConnector& each) {
    return each.value("connector.class").ends_with("PostgresConnector") &&
           each.value("plugin.name") != "pgoutput";
  };
  for (const auto& [node, server] : database_software(document)) {
    if (auto missing = server.missing_package(); !missing.empty()) return missing;
    if (server.programs == &postgres_programs && server.image.empty() &&
        std::ranges::any_of(connectors.declared, needs_plugin))
      return "a plugin other than pgoutput needs an `image`";
  }
  return {};
}

void drop_model_checkers(Value& document) {
  auto* expected = document.find("expect");
  if (expected == nullptr) return;
  const auto own = list_of(database_system().checkers, postgres_system().checkers);
  std::erase_if(expected->elements(), [&own](const Value& table) {
    const auto* name = table.find("checker");
    return name != nullptr && std::ranges::count(own, name->text(), &Choice::name) > 0;
  });
  if (expected->elements().empty()) document.remove("expect");
}

}  // namespace

void translate_databases(const PlannedConnectors& connectors,
                         const std::set<std::string>& struck_nodes, RealTranslation& result) {
  auto& document = result.document;
  const auto servers = database_software(document);
  if (servers.empty()) return;
  auto why = why_databases_are_modelled(document, connectors);
  // Then the model is the better witness: it shows every change of a row, and not only the net ones.
  if (why.empty() && std::ranges::none_of(servers, [&](const auto& each) {
        return struck_nodes.contains(each.first);
      }))
    why = "no fault strikes a database";
  for (const auto& [node, server] : servers)
    (why.empty() ? result.real : result.modelled)
        .push_back(format("{} server {}", server.title(), node));
  if (!why.empty()) {
    result.modelled.back() += format(" ({})", why);
    return;
  }
  auto& tables = *document.find("database");
  (tables.is(Value::Kind::table) ? tables : tables.elements().front())
      .set("runtime", Value::of_text("real"));
  drop_model_checkers(document);
}

}  // namespace logquake::scenario::real_database
