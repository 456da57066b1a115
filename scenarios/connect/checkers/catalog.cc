#include "scenarios/connect/checkers/catalog.h"

#include <array>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/common/checker_factory.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/common/limits.h"
#include "scenarios/connect/checkers/cdc/wal_checkers.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/checkers/steps/step_checkers.h"
#include "scenarios/connect/plan/connect_reader.h"
#include "scenarios/connect/plan/mirror_reader.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/connect/plan/row_route_reader.h"
#include "scenarios/database/checkers/catalog.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

bool has_connect(const KafkaPlan& plan, const PlannedConnectors&) {
  return plan.cluster.connect_workers > 0;
}
bool has_workers(const KafkaPlan& plan, const PlannedConnectors&) {
  return plan.cluster.connect_workers > 0 && !plan.cluster.standalone_connectors;
}
bool has_captures(const KafkaPlan& plan, const PlannedConnectors& connectors) {
  return !captures_of(plan, connectors).empty();
}

bool has_wal_captures(const KafkaPlan&, const PlannedConnectors& connectors) {
  return std::ranges::any_of(connectors.declared, [](const PlacedConnector& each) {
    return connect::reads_wal(each.config);
  });
}

/// Several checkers that report under one name.
class CheckerGroup : public Checker {
 public:
  explicit CheckerGroup(const std::vector<CheckerFactory>& factories) {
    for (const auto& each : factories) members_.push_back(each.make());
  }
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    for (const auto& each : members_) each->on_fact(event, findings);
  }
  void at_end(const Ending& ending, Findings& findings) override {
    for (const auto& each : members_) each->at_end(ending, findings);
  }

 private:
  std::vector<std::unique_ptr<Checker>> members_;
};

CheckerFactory watch_captures(const KafkaPlan& plan, const PlannedConnectors& connectors) {
  auto captures = captures_of(plan, connectors);
  std::vector<PlacedConnector> of_wal;
  std::set<std::string> databases;
  for (const auto& connector : connectors.declared) {
    const auto is_it = [&](const PlannedCapture& each) {
      return each.connector == connector.name && each.settings.engine().has_wal;
    };
    if (std::erase_if(captures, is_it) == 0) continue;
    databases.insert(connector.database());
    of_wal.push_back(connector);
  }
  std::vector all{changes_are_captured(std::move(captures))};
  if (of_wal.empty()) return all.front();
  all.push_back(wal_is_captured(plan.cluster, std::move(of_wal)));
  for (const auto& name : databases) all.push_back(captures_are_explained(name));
  return factory_of<CheckerGroup>(all.front().name, all);
}

bool has_exactly_once(const KafkaPlan& plan, const PlannedConnectors&) {
  return has_exactly_once_sources(plan);
}

CheckerFactory watch_drops(const KafkaPlan&, const PlannedConnectors& connectors) {
  std::set<std::string> tolerant;
  for (const auto* list : {&connectors.declared, &connectors.typed}) {
    for (const auto& connector : *list) {
      if (trimmed_value(connector.value("errors.tolerance")) == "all")
        tolerant.insert(connector.name);
    }
  }
  return no_silent_drop(std::move(tolerant));
}

CheckerFactory watch_restarts(const KafkaPlan& plan, const PlannedConnectors&) {
  auto settings = plan.worker_settings;
  settings.try_emplace("offset.storage.topic", "connect-offsets");
  settings.try_emplace("config.storage.topic", "connect-configs");
  return tasks_resume_from_offsets(settings["offset.storage.topic"],
                                   settings["config.storage.topic"]);
}

// Clients of `serve` may use the workers' topics, groups and client ids.
bool has_closed_workers(const KafkaPlan& plan, const PlannedConnectors& connectors) {
  return has_connect(plan, connectors) && plan.worker && !plan.is_served;
}
bool has_config_topic(const KafkaPlan& plan, const PlannedConnectors& connectors) {
  return has_closed_workers(plan, connectors) && !plan.cluster.standalone_connectors;
}
bool has_worker_group(const KafkaPlan& plan, const PlannedConnectors& connectors) {
  return has_config_topic(plan, connectors) && has_workers(plan, connectors);
}

template <CheckerFactory (*make)(const connect::WorkerConfig&)>
CheckerFactory with_worker(const KafkaPlan& plan, const PlannedConnectors&) {
  return make(plan.worker.value());
}

CheckerFactory watch_source_commits(const KafkaPlan& plan, const PlannedConnectors&) {
  return sources_commit_in_order(plan.worker.value(),
                                 plan.cluster.standalone_connectors.has_value());
}

std::vector<KeyChoice> route_keys() {
  return {text_key("from", needed_key, "the source table, `database.table`"),
          text_key("to", needed_key, "the target table, `database.table`"),
          text_key("key", RowRoute{}.key, "the column that identifies a row in both tables")};
}

std::vector<KeyChoice> mirror_keys() { return {route_keys()[0], route_keys()[1]}; }

CheckerFactory read_rows_converge(TableReader& parameters, KafkaPlan& plan,
                                  const PlannedConnectors& connectors) {
  plan.routes.push_back(read_row_route(parameters, plan, connectors));
  return rows_converge(plan.routes.back());
}

std::vector<KeyChoice> fold_keys() {
  return {text_key("topic", needed_key, "the topic"), table_key().front()};
}

std::vector<KeyChoice> patience_key() {
  return {
      duration_key("within", source_offset_patience,
                   "the longest allowed time from Kafka's acknowledgement to the offset commit")};
}

constexpr auto checker_rows = std::to_array<CheckerRowWith<PlannedConnectors>>({
    {"source-offsets-are-covered",
     "C-INV-20: a source offset is stored only after Kafka has acknowledged its records",
     has_connect, without_arguments<source_offsets_are_covered>},
    {"sink-offsets-are-covered",
     "C-INV-21: a sink commits an offset only after its records are in the database", has_connect,
     without_arguments<sink_offsets_are_covered>},
    {"no-silent-drop",
     "C-INV-65: a record is skipped only if the configuration allows it, and reaches the dead "
     "letter queue if there is one",
     has_connect, watch_drops},
    {"failures-are-explained",
     "C-TSK-1, C-INV-62: every FAILED connector or task is reported, and eventually runs again",
     has_connect, without_arguments<failures_are_explained>},
    {"changes-are-captured",
     "C-INV-15, PG-INV-9, 10, 11: every row change in a binary log or WAL reaches Kafka at least "
     "once",
     has_captures, watch_captures},
    {"slots-follow-offsets",
     "PG-INV-8, 12: Debezium confirms only stored offsets, and its heartbeats advance the slot",
     has_wal_captures,
     [](const KafkaPlan& plan, const PlannedConnectors&) {
       return slots_follow_offsets(plan.cluster,
                                   plan.worker ? plan.worker->offset_flush_interval : Duration{});
     }},
    {"tasks-run-once",
     "C-INV-40: each worker runs only its assigned tasks, and stops them when it loses its group",
     has_workers, without_arguments<tasks_run_once>},
    {"tasks-resume-from-offsets",
     "C-INV-26: a worker or source task starts with the configuration and offset that were last "
     "stored",
     has_connect, watch_restarts},
    {"sources-write-once",
     "C-INV-70, C-INV-86: an exactly-once source commits each record once, together with its "
     "offset",
     has_exactly_once, without_arguments<sources_write_once>},
    {"workers-follow-configs",
     "C-INV-30, 32: a worker's connectors, tasks and statuses follow from the config records that "
     "it has read",
     has_config_topic, with_worker<workers_follow_configs>},
    {"config-writes-are-allowed",
     "C-CFG-9, C-INV-35, C-EOS-3: config records are written by the leader, in order, and before "
     "what depends on them",
     has_config_topic, with_worker<config_writes_are_allowed>},
    {"rebalances-follow-protocol",
     "C-GRP-4, 5, 11, 12: each Connect assignment fits the members' work and the configuration",
     has_worker_group, with_worker<rebalances_follow_protocol>},
    {"sources-commit-in-order",
     "C-SRC-3, 4, 5: a running source task commits acknowledged offsets in order, and once more "
     "when it stops",
     has_closed_workers, watch_source_commits},
    {"source-offsets-are-exact",
     "C-JSO-55, C-DBZ-46, PG-DBZ-8: a record's offset covers its row and no later one",
     has_closed_workers, without_arguments<source_offsets_are_exact>},
    {"sinks-put-what-they-poll",
     "C-SNK-2, 3, 5: a sink task puts exactly the records that it polled, and commits what it put",
     has_closed_workers, with_worker<sinks_put_what_they_poll>},
    {.name = "source-offsets-are-stored",
     .about = "C-SRC-4: a source offset is stored soon after Kafka acknowledges its record",
     .keys = patience_key,
     .read =
         [](TableReader& parameters, KafkaPlan&, const PlannedConnectors&) {
           return source_offsets_are_stored(parameters.duration("within", source_offset_patience));
         }},
    {.name = "table-is-the-fold",
     .about = "C-INV-60: a table has one row for each key of a topic whose latest record is not a "
              "tombstone",
     .keys = fold_keys,
     .read =
         [](TableReader& parameters, KafkaPlan& plan, const PlannedConnectors&) {
           plan.folded_topics.push_back(parameters.required_text("topic"));
           const auto table = parameters.required_text("table");
           return on_primary(table_is_fold(plan.folded_topics.back(), table), table, plan);
         }},
    {.name = "table-is-mirrored",
     .about = "C-INV-64: a CDC connector and an upserting sink keep the target table equal to the "
              "source table",
     .keys = mirror_keys,
     .read =
         [](TableReader& parameters, KafkaPlan& plan, const PlannedConnectors& connectors) {
           auto mirror = read_mirror(parameters, plan, connectors);
           plan.folded_topics.push_back(mirror.topic);
           return table_is_mirrored(std::move(mirror));
         }},
    {.name = "rows-converge",
     .about = "C-INV-12, 18, 61, 63: the connectors deliver the rows of the source table to the "
              "target table",
     .keys = route_keys,
     .read = read_rows_converge},
});

}  // namespace

CheckerTableWith<PlannedConnectors> connect_checker_table() { return {checker_rows}; }

}  // namespace logquake::scenario
