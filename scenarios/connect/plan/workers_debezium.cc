#include "scenarios/connect/plan/workers_debezium.h"

#include <cstdlib>

#include "models/connect/data/debezium_version.h"
#include "models/connect/plugins/connector_text.h"
#include "sim/base/format.h"

namespace logquake::scenario {

std::string workers_debezium(const Value& document) {
  if (const auto* workers = document.find("connect")) {
    const auto* stated = workers->find("debezium");
    // 3.3 without quotes is a number, which the parser spells with 17 digits.
    if (stated != nullptr && stated->is(Value::Kind::real))
      return format("{:.1f}", std::strtod(stated->text().c_str(), nullptr));
    if (stated != nullptr) return stated->text();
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
