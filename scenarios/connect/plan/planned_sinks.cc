#include "scenarios/connect/plan/planned_sinks.h"

#include <algorithm>
#include <cstdint>

#include "models/connect/cdc_postgres/wal_capture.h"
#include "models/connect/data/config_definition.h"
#include "scenarios/connect/plan/command_reader.h"
#include "scenarios/connect/plan/mirror_reader.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

/// A consumer hears of a topic that it has not asked for by name only when its metadata is old.
Duration metadata_age(const PlacedConnector& sink, const KafkaPlan& plan) {
  constexpr std::int64_t usual = 300'000;      // Apache Kafka 3.7.0, metadata.max.age.ms
  constexpr std::int64_t longest = 3'600'000;  // chosen: who asks for more says how long to wait
  auto age = sink.value("consumer.override.metadata.max.age.ms");
  if (age.empty()) age = connect::setting_in(plan.worker_settings, "consumer.metadata.max.age.ms");
  return std::chrono::milliseconds(
      std::clamp<std::int64_t>(number_value<std::int64_t>(age).value_or(usual), 0, longest));
}

}  // namespace

std::set<std::string> topics_beside_sources(const KafkaPlan& plan) {
  std::set<std::string> topics;
  for (const auto& topic : plan.operations.topics) topics.insert(topic.name);
  for (const auto& producer : plan.produce) topics.insert(producer.topic);
  for (const auto& group : plan.consume) {
    if (!group.workload.to.empty()) topics.insert(group.workload.to);
  }
  for (const auto& terminal : plan.commands) {
    for (const auto& command : terminal.commands) {
      if (command.tool != "kafka-console-producer") continue;
      for (const auto& topic : values_of(command, "--topic")) topics.insert(topic);
    }
  }
  return topics;
}

std::vector<PlacedConnector> with_matched_topics(const KafkaPlan& plan,
                                                 const PlannedConnectors& connectors,
                                                 const DatabaseTrial& databases) {
  auto matched = connectors.declared;
  match_topics(matched, topics_beside_sources(plan), databases);
  return matched;
}

void plan_sinks(KafkaPlan& plan, const PlannedConnectors& connectors,
                const DatabaseTrial& databases) {
  plan.sinks.clear();
  for (const auto& connector : with_matched_topics(plan, connectors, databases)) {
    const bool has_pattern = !connector.value("topics.regex").empty();
    auto tables = connector.tables_written();
    if (connector.is_source() || (tables.empty() && !has_pattern)) continue;
    plan.sinks.push_back({connector.name, std::move(tables)});
    if (has_pattern)
      plan.topic_discovery = std::max(plan.topic_discovery, metadata_age(connector, plan));
  }
  for (const auto& capture : captures_of(plan, connectors)) {
    // The longest wait is that of a snapshot query whose server has lost power.
    const auto& wal = capture.settings.postgres;
    const auto reconnect =
        capture.settings.engine().has_wal
            ? connect::postgres_lock_timeout + wal.slot_retry_delay + wal.status_interval
            : capture.settings.keep_alive;
    plan.capture_delay = std::max(plan.capture_delay, reconnect + capture.settings.restart_wait +
                                                          capture.settings.snapshot_delay +
                                                          capture.settings.streaming_delay);
  }
}

}  // namespace logquake::scenario
