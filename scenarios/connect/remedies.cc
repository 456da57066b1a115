#include "scenarios/connect/remedies.h"

#include <algorithm>
#include <set>

#include "models/cluster.h"
#include "models/connect/data/debezium_version.h"
#include "models/connect/generic_sink/sink_delivery.h"
#include "models/database/values/engine_kind.h"
#include "scenarios/common/section.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/connect/plan/workers_debezium.h"
#include "scenarios/connect/postgres_excuses.h"
#include "scenarios/database/excuses.h"
#include "scenarios/database/plan/database_trial.h"
#include "scenarios/kafka/excuses.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario::remedies {
namespace {

PlacedConnector connector_of(const Section& section) {
  return read_connector(placed(*section.table->find("json")), section.path, section.path);
}

/// Whether the sink reads or writes one of the symptom's topics and tables.
bool is_sink_of(const PlacedConnector& sink, const Symptom& symptom) {
  if (sink.is_source()) return false;
  const auto tables = scoped_names(symptom, "table");
  return std::ranges::any_of(scoped_names(symptom, "topic"),
                             [&](const auto& each) { return sink.reads(each); }) ||
         std::ranges::any_of(sink.tables_written(),
                             [&](const auto& each) { return contains(tables, each.second); });
}

/// Those on the way of the harmed data come first, because the first remedy is the one that is named.
std::vector<Section> in_order_of_concern(std::vector<Section> sections, const Symptom& symptom) {
  std::vector<PlacedConnector> sinks;
  for (const auto& each : sections) {
    if (auto connector = connector_of(each); is_sink_of(connector, symptom))
      sinks.push_back(std::move(connector));
  }
  std::stable_partition(sections.begin(), sections.end(), [&](const Section& each) {
    const auto own = connector_of(each);
    if (!own.is_source()) return is_sink_of(own, symptom);
    return std::ranges::any_of(scoped_names(symptom, "table"), [&](const std::string& table) {
      const auto topic = own.selects(table) ? own.topic_of(table) : std::nullopt;
      return topic &&
             (contains(scoped_names(symptom, "topic"), *topic) ||
              std::ranges::any_of(sinks, [&](const auto& sink) { return sink.reads(*topic); }));
    });
  });
  return sections;
}

class ConnectRemedies {
 public:
  ConnectRemedies(const Value& document, const Pipeline& pipeline, const Symptom& symptom)
      : document_(document),
        postgres_(pipeline.postgres),
        symptom_(symptom),
        connectors_(in_order_of_concern(sections(document, "connector"), symptom)) {}

  std::vector<Remedy> all() && {
    for (const auto& each : connectors_) {
      if (connector_of(each).is_generic_sink()) {
        fix_generic_sink(each);
        continue;
      }
      if (connector_of(each).is_source()) {
        fix_source(each);
      } else {
        fix_sink(each);
      }
      bound_socket_waits(each);
    }
    for (const auto& worker : sections(document_, "connect")) {
      if (is({excuses::default_for_null})) {
        auto& remedy = next();
        for (const auto& each : connectors_)
          (each.has("value.converter") ? each : worker)
              .set(remedy, "value.converter.replace.null.with.default", "false");
      }
      if (is({excuses::between_snapshots, causes::repeated_snapshot, excuses::invisible_commit}))
        shorten(worker, "offset.flush.interval.ms", 1000,
                Phrase("This narrows the window, but does not close it."));
      if (is({excuses::long_timeout}) && worker.key("workers", "1") != "1")
        shorten(worker, "scheduled.rebalance.max.delay.ms", 10000,
                Phrase("Tasks then also move during a worker's restart."));
    }
    for (const auto& server : sections(document_, "database")) {
      if (has_lost_position(symptom_) &&
          server.number("binlog_expire_logs_seconds", 604800) < 604800)
        server.set(next(), "binlog_expire_logs_seconds", "604800");
    }
    return std::move(remedies_);
  }

 private:
  bool is(std::initializer_list<CauseEntry> entries) const { return has_cause(symptom_, entries); }
  Remedy& next(const Phrase& note = "") { return remedies_.emplace_back(Remedy{{}, note}); }

  void shorten(const Section& section, const std::string& name, std::int64_t wanted,
               const Phrase& note) {
    if (section.number(name, wanted + 1) <= wanted) return;
    section.set(next(note), name, std::to_string(wanted));
    remedies_.back().is_last_resort = true;
  }

  // Data that never arrives has no more exact cause, so there this is only a guess.
  void bound_socket_waits(const Section& connector) {
    const bool is_named = is({excuses::no_socket_timeout});
    const auto url = connector.settings.value("connection.url");
    if (url.empty() || url.find("socketTimeout") != std::string::npos ||
        !(is_named || is({causes::run_ended}) || symptom_.kind == report::HarmKind::violation))
      return;
    // pgjdbc counts seconds.
    const auto* timeout = &connector_of(connector).engine() == &database::postgres_engine
                              ? "socketTimeout=30"
                              : "socketTimeout=30000";
    connector.set(next(), "connection.url",
                  url + (url.find('?') != std::string::npos ? "&" : "?") + timeout);
    remedies_.back().is_last_resort = !is_named;
  }

  using ColumnOf = std::string (DatabaseTrial::*)(const std::string&, const std::string&) const;

  /// The column that all source tables of this source or sink agree on, or "".
  std::string common_column(const Section& section, ColumnOf column_of) {
    for (const auto& database : sections(document_, "database")) {
      const auto node = database.key("server", "database-1");
      if (database.text_key == "postgresql_conf" && postgres_servers_.insert(node).second)
        databases_.add_server({.node = node, .engine = &database::postgres_engine}, postgres_);
      if (!databases_.has_database(database.key("name")))
        databases_.create(node, database.key("name"), database.key("sql"));
    }
    const auto own = connector_of(section);
    std::set<std::string> columns;
    for (const auto& each : connectors_) {
      const auto source = connector_of(each);
      if (!source.is_source()) continue;
      for (const auto& table : source.tables_read(databases_)) {
        if (each.path == section.path || own.reads(source.topic_of(table).value_or("")))
          columns.insert((databases_.*column_of)(source.database(), table));
      }
    }
    return columns.size() == 1 ? *columns.begin() : "";
  }

  void fix_source(const Section& source) {
    if (is({excuses::unseen_update, excuses::late_id}) && source.value("mode") == "incrementing") {
      const auto column = common_column(source, &DatabaseTrial::update_time_column);
      if (column.empty()) return;
      auto& remedy = next(Phrase("Index that column. Polling still cannot see deletes."));
      source.set(remedy, "mode", "timestamp+incrementing");
      source.set(remedy, "timestamp.column.name", column);
    }
    if (is({excuses::late_timestamp, causes::timestamp_mode}) &&
        source.value("mode").starts_with("timestamp") &&
        source.number("timestamp.delay.interval.ms", 0) < 10000)
      source.set(next(Phrase("The delay must be longer than your longest transaction.")),
                 "timestamp.delay.interval.ms", "10000");
    if (source.has("schema.history.internal.kafka.topic")) fix_capture(source);
    const auto history = source.settings.value("schema.history.internal.kafka.topic");
    if (!history.empty() && (is({excuses::lost_schema_history}) ||
                             (is({excuses::acks_1}) && concerns(symptom_, "topic", history))))
      source.set(next(), "schema.history.internal.producer.acks", "all");
  }

  void fix_capture(const Section& source) {
    const bool skips_changes = source.has("predicates") || source.has("table.include.list") ||
                               source.has("table.exclude.list");
    if (has_lost_position(symptom_) && skips_changes &&
        source.number("heartbeat.interval.ms", 0) == 0)
      source.set(next(Phrase("Heartbeats advance the stored position while no change is sent.")),
                 "heartbeat.interval.ms", "1000");
    if (has_lost_position(symptom_) && symptom_.kind == report::HarmKind::outage)
      source.set(next(Phrase("A new snapshot sends every row again, but not the deletes and "
                             "intermediate versions of the gap.")),
                 "snapshot.mode", "when_needed");
    if (is({causes::snapshot_mode})) source.set(next(), "snapshot.mode", "initial");
  }

  void fix_generic_sink(const Section& sink) {
    const auto delivery = connect::delivery_of(connector_of(sink).config);
    using Identity = connect::SinkDelivery::Identity;
    auto& remedy = next(Phrase("The sink is approximated: confirm this in its documentation."));
    if (symptom_.kind == report::HarmKind::duplicates &&
        symptom_.stage == report::PipelineStage::sink && delivery.identity == Identity::none) {
      if (delivery.deduplicating.contains("rotate.schedule.interval.ms"))
        remedy.limit =
            "A partition's last records then stay unwritten until there are flush.size of them.";
      for (const auto& [name, value] : delivery.deduplicating) sink.set(remedy, name, value);
    } else if (symptom_.kind == report::HarmKind::divergence &&
               delivery.identity == Identity::key && !delivery.delete_setting.empty() &&
               is({excuses::dropped_delete, excuses::source_filter, excuses::sink_filter})) {
      sink.set(remedy, delivery.delete_setting, delivery.delete_value);
      for (const auto& each : connectors_) keep_tombstones(remedy, each);
    }
  }

  void fix_sink(const Section& sink) {
    const std::string key = connector_of(sink).description().key_prefix;
    const bool repeats = symptom_.kind == report::HarmKind::duplicates &&
                         (symptom_.stage == report::PipelineStage::copy ||
                          symptom_.stage == report::PipelineStage::sink ||
                          is({excuses::at_least_once, excuses::update_only, excuses::row_per_update,
                              excuses::unordered_versions}));
    const bool has_wrong_key = is({causes::sink_key});
    if (repeats || has_wrong_key || is({excuses::update_only})) {
      auto& remedy = next(Phrase("A target table that already exists needs that primary key too."));
      sink.set(remedy, "insert.mode", "upsert");
      if (has_wrong_key || !sink.value(key + "mode").starts_with("record_")) {
        const auto column = common_column(sink, &DatabaseTrial::key_column);
        sink.set(remedy, key + "mode", column.empty() ? "record_key" : "record_value");
        if (!column.empty()) sink.set(remedy, key + "fields", column);
      }
    }
    if (is({excuses::dropped_delete, causes::no_deletes, causes::no_tombstone}) ||
        (symptom_.kind == report::HarmKind::divergence &&
         is({excuses::source_filter, excuses::sink_filter}))) {
      auto& remedy = next();
      sink.set(remedy, "delete.enabled", "true");
      sink.set(remedy, key + "mode", "record_key");
      for (const auto& each : connectors_) keep_tombstones(remedy, each);
    }
    if (is({excuses::tolerated_error, excuses::tolerated_send}) &&
        sink.value("errors.tolerance") == "all" && !sink.has("errors.deadletterqueue.topic.name"))
      sink.set(next(Phrase("The records are kept there, but still do not reach the table.")),
               "errors.deadletterqueue.topic.name", "dead-letters");
  }

  void keep_tombstones(Remedy& remedy, const Section& connector) const {
    if (connector.has("tombstones.on.delete"))
      connector.set(remedy, "tombstones.on.delete", "true");
    const auto config =
        connect::with_debezium(connector_of(connector).config, workers_debezium(document_));
    for (const auto& prefix : connect::unwrap_prefixes(config)) {
      // The newer setting, or its default since 3.2, overrides drop.tombstones.
      const auto mode = lower_case(connect::setting_in(
          connect::transform_settings_of(config, prefix), connect::delete_mode_setting));
      if (mode.empty()) connector.set(remedy, prefix + "drop.tombstones", "false");
      if (mode == "drop" || mode == "rewrite")
        connector.set(remedy, prefix + connect::delete_mode_setting,
                      mode == "drop" ? "tombstone" : "rewrite-with-tombstone");
    }
  }

  const Value& document_;
  const PostgresSupport* postgres_;
  const Symptom& symptom_;
  std::vector<Section> connectors_;
  DatabaseTrial databases_;
  std::set<std::string> postgres_servers_;  // in databases_
  std::vector<Remedy> remedies_;
};

}  // namespace

bool has_lost_position(const Symptom& symptom) {
  return has_cause(symptom, {excuses::lost_position, excuses::purged_binary_log}) ||
         symptom.cause == excuses::lost_position.allowed_by;  // of a failed task
}

std::vector<Remedy> of_connect(const Value& document, const Pipeline& pipeline,
                               const Symptom& symptom) {
  auto all = of_postgres_cdc(document, symptom);
  std::ranges::move(ConnectRemedies(document, pipeline, symptom).all(), std::back_inserter(all));
  return all;
}

}  // namespace logquake::scenario::remedies
