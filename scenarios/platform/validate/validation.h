// The steps of validating a scenario before a run. rehearse() calls them in order.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/document/problems.h"
#include "harness/document/value.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/connect/validate/topic_forecast.h"
#include "scenarios/database/plan/database_trial.h"

namespace logquake::scenario {

/// What every step reads, and where it reports.
struct Validation {
  const KafkaPlan& plan;
  const Value& document;  // the plan's source, for the positions of problems
  const std::vector<PlacedConnector>& connectors;
  DatabaseTrial& databases;
  Problems& problems;
};

/// Connectors that `curl` commands post use nothing that is not modelled.
void validate_posted_connectors(const Validation& validation);
/// Names, logins, tables and columns of the [[connector]] entries.
void validate_connectors(const Validation& validation);
void validate_connector_login(const Validation& validation, const PlacedConnector& connector);
void validate_workload_logins(const Validation& validation);
/// The tables of [[expect]] entries are real tables that connectors read or write.
void validate_compared_tables(const Validation& validation);
/// The topics that sinks and workloads name will exist.
void validate_topic_names(const Validation& validation, const TopicForecast& forecast);
/// The partitions and action arguments of [[fault]] entries and [healing].
void validate_fault_targets(const Validation& validation, const TopicForecast& forecast);

/// Whether a sink does what `key` ("auto.create" or "auto.evolve") asks for.
bool may_change_schema(const PlacedConnector& sink, const std::string& key);

/// Empty if the key is missing or has another type, which the plan's reader reports.
inline const std::vector<Value>& tables_at(const Value& document, std::string_view key) {
  static const std::vector<Value> none;
  const auto* list = document.find(key);
  return list != nullptr && list->is(Value::Kind::list) ? list->elements() : none;
}

inline std::string text_at(const Value& table, std::string_view key) {
  const auto* value = table.find(key);
  return value != nullptr && value->is(Value::Kind::text) ? value->text() : std::string();
}

}  // namespace logquake::scenario
