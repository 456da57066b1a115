#include "scenarios/connect/plan/workers_debezium.h"

#include "models/connect/data/debezium_version.h"
#include "models/connect/plugins/connector_text.h"

namespace logquake::scenario {

std::string workers_debezium(const Value& document) {
  if (const auto* workers = document.find("connect")) {
    if (const auto* stated = workers->find("debezium")) return stated->text();
  }
  const auto* tables = document.find("connector");
  if (tables == nullptr) return {};
  std::vector<connect::Properties> connectors;
  for (const auto& table : tables->elements()) {
    if (const auto* json = table.find("json"))
      connectors.push_back(connect::read_connector_text(json->text(), "unnamed").request.config);
  }
  return connect::implied_debezium(connectors);
}

}  // namespace logquake::scenario
