#include "scenarios/connect/plan/workers_debezium.h"

#include <cstdlib>

#include "harness/scenario/default_platform.h"
#include "harness/scenario/stored_defaults.h"
#include "models/connect/data/debezium_version.h"
#include "models/connect/plugins/connector_text.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

std::vector<connect::Properties> connectors_of(const Value& document) {
  std::vector<connect::Properties> connectors;
  const auto* tables = document.find("connector");
  if (tables == nullptr) return connectors;
  for (const auto& table : tables->elements()) {
    if (const auto* json = table.find("json"))
      connectors.push_back(connect::read_connector_text(json->text(), "unnamed").request.config);
  }
  return connectors;
}

// Debezium 2.7 is the release that was built on Kafka 3.7.
bool is_current(const Value& document) {
  return !has_former_defaults(document) && kafka_version_of(document) != zookeeper_kafka_version;
}

std::string first_outdated(const std::vector<connect::Properties>& connectors) {
  for (const auto& connector : connectors) {
    if (auto name = connect::outdated_setting(connector); !name.empty()) return name;
  }
  return {};
}

}  // namespace

std::string workers_debezium(const Value& document) {
  if (const auto* workers = document.find("connect")) {
    const auto* stated = workers->find("debezium");
    // 3.3 without quotes is a number, which the parser spells with 17 digits.
    if (stated != nullptr && stated->is(Value::Kind::real))
      return format("{:.1f}", std::strtod(stated->text().c_str(), nullptr));
    if (stated != nullptr) return stated->text();
  }
  const auto connectors = connectors_of(document);
  const auto implied = connect::implied_debezium(connectors);
  const bool gets_newest =
      implied.empty() && is_current(document) && first_outdated(connectors).empty();
  return gets_newest ? connect::newest_debezium : implied;
}

std::string setting_of_debezium_2(const Value& document) {
  return is_current(document) && workers_debezium(document).empty()
             ? first_outdated(connectors_of(document))
             : "";
}

}  // namespace logquake::scenario
