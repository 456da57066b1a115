#include "scenarios/platform/validate/kafka_rehearsal.h"

#include <algorithm>
#include <span>
#include <string>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/real_servers.h"
#include "models/connect/plugins/unmodelled.h"
#include "scenarios/connect/plan/planned_sinks.h"
#include "scenarios/database/validate/load_rehearsal.h"
#include "scenarios/kafka/validate/cluster_rehearsal.h"
#include "scenarios/platform/validate/validation.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// Whether a file that the document names could not be read; further errors would only mislead.
bool lacks_a_text(const Value& value) {
  const auto lacks = [](const auto& each) { return lacks_a_text(each); };
  return (value.text_source != nullptr && value.text_source->is_missing) ||
         std::any_of(value.elements().begin(), value.elements().end(), lacks) ||
         std::any_of(value.entries().begin(), value.entries().end(),
                     [&](const auto& entry) { return lacks(entry.value); });
}

}  // namespace

void rehearse(const KafkaPlan& plan, const PlannedConnectors& planned, const Value& document,
              DatabaseTrial& databases, Problems& problems, const Pipeline* pipeline) {
  if (lacks_a_text(document)) return;
  auto connectors = planned.declared;
  std::erase_if(connectors,
                [](const auto& each) { return !each.config.contains("connector.class"); });
  // Streams applications, services and programs write topics too.
  std::set<std::string> written;
  for (const auto& link : pipeline == nullptr ? std::span<const Link>() : pipeline->links) {
    for (const auto& end : link.writes) {
      if (end.store.kind == StoreId::Kind::topic) written.insert(end.store.name);
    }
  }
  auto topics = topics_beside_sources(plan);
  topics.insert(written.begin(), written.end());
  match_topics(connectors, std::move(topics), databases);
  const Validation validation{plan, document, connectors, databases, problems};

  const auto is_made_by_a_sink = [&connectors](const std::string& database, auto missing) {
    const auto* key =
        missing == database::SqlErrorCode::table_missing ? "auto.create" : "auto.evolve";
    return std::any_of(connectors.begin(), connectors.end(), [&](const auto& connector) {
      return !connector.is_source() && connector.database() == database &&
             may_change_schema(connector, key);
    });
  };
  rehearse_loads(plan, document, databases, is_made_by_a_sink, problems);
  // What real connectors read and write is not known beforehand.
  if (runs_real_code(document, "connect")) return;
  validate_posted_connectors(validation);
  // An unmodelled connector is reported already; its missing topics and tables would only add errors.
  if (std::ranges::any_of(connectors, [](const auto& each) {
        return connect::unmodelled_system(each.config).has_value();
      }))
    return;
  validate_connectors(validation);
  validate_workload_logins(validation);
  rehearse_topics(plan, document, problems);
  validate_compared_tables(validation);
  TopicForecast forecast(plan, connectors, databases);
  for (const auto& topic : written) forecast.add_written(topic);
  validate_topic_names(validation, forecast);
  validate_fault_targets(validation, forecast);
}

}  // namespace logquake::scenario
