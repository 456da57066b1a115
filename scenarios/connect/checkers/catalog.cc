#include "scenarios/connect/checkers/catalog.h"

#include <array>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/common/key_choices.h"
#include "scenarios/common/limits.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/plan/mirror_reader.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/connect/plan/row_route_reader.h"
#include "scenarios/database/checkers/catalog.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

bool has_connect(const ConnectPlan& plan) { return plan.cluster.connect_workers > 0; }
bool has_workers(const ConnectPlan& plan) { return plan.cluster.connect_workers > 1; }
bool has_captures(const ConnectPlan& plan) { return !captures_of(plan).empty(); }

CheckerFactory watch_drops(const ConnectPlan& plan) {
  std::set<std::string> tolerant;
  auto bodies = plan.operations.connectors;
  bodies.insert(bodies.end(), plan.typed_connectors.begin(), plan.typed_connectors.end());
  for (const auto& body : bodies) {
    const auto connector = posted_connector(body);
    if (trimmed_value(connector.value("errors.tolerance")) == "all")
      tolerant.insert(connector.name);
  }
  return no_silent_drop(std::move(tolerant));
}

std::vector<KeyChoice> route_keys() {
  return {text_key("from", needed_key, "where the rows are written, `database.table`"),
          text_key("to", needed_key, "where they must arrive, `database.table`"),
          text_key("key", RowRoute{}.key, "the column by which rows are known at both ends")};
}

std::vector<KeyChoice> mirror_keys() { return {route_keys()[0], route_keys()[1]}; }

CheckerFactory read_rows_converge(TableReader& parameters, const ConnectDraft& plan) {
  plan.routes.push_back(read_row_route(parameters, plan));
  return rows_converge(plan.routes.back());
}

std::vector<KeyChoice> fold_keys() {
  return {text_key("topic", needed_key, "the topic"), table_key().front()};
}

std::vector<KeyChoice> patience_key() {
  return {duration_key("within", source_offset_patience, "how soon")};
}

constexpr auto checker_rows = std::to_array<CheckerRow<ConnectPlan, ConnectDraft>>({
    {"source-offsets-are-covered", "C-INV-20: no stored source offset runs ahead of Kafka",
     has_connect, without_arguments<source_offsets_are_covered>},
    {"sink-offsets-are-covered", "C-INV-21: no sink offset runs ahead of its database", has_connect,
     without_arguments<sink_offsets_are_covered>},
    {"no-silent-drop",
     "C-INV-65: a record is left out only as the settings say, and with its dead letter",
     has_connect, watch_drops},
    {"failures-are-explained",
     "C-TSK-1, C-INV-62: a connector that has FAILED is told, and works again in the end",
     has_connect, without_arguments<failures_are_explained>},
    {"changes-are-captured",
     "C-INV-15: every row change in a binary log reaches Kafka at least once", has_captures,
     [](const ConnectPlan& plan) { return changes_are_captured(captures_of(plan)); }},
    {"tasks-run-once",
     "C-INV-40: of several workers each runs its own tasks, and none without its group",
     has_workers, without_arguments<tasks_run_once>},
    {.name = "source-offsets-are-stored",
     .about = "C-SRC-4: what Kafka has acknowledged is soon stored as read",
     .keys = patience_key,
     .read =
         [](TableReader& parameters, const ConnectDraft&) {
           return source_offsets_are_stored(parameters.duration("within", source_offset_patience));
         }},
    {.name = "table-is-the-fold",
     .about = "C-INV-60: a table has a row for each key of a topic that was not deleted last",
     .keys = fold_keys,
     .read =
         [](TableReader& parameters, const ConnectDraft& plan) {
           plan.folded_topics.push_back(parameters.required_text("topic"));
           const auto table = parameters.required_text("table");
           return on_primary(table_is_fold(plan.folded_topics.back(), table), table, plan);
         }},
    {.name = "table-is-mirrored",
     .about = "C-INV-64: a log-based connector and an upserting sink keep a table equal to another",
     .keys = mirror_keys,
     .read =
         [](TableReader& parameters, const ConnectDraft& plan) {
           auto mirror = read_mirror(parameters, plan);
           plan.folded_topics.push_back(mirror.topic);
           return table_is_mirrored(std::move(mirror));
         }},
    {.name = "rows-converge",
     .about =
         "C-INV-12, 18, 61, 63: the rows of one table arrive in another, through the connectors",
     .keys = route_keys,
     .read = read_rows_converge},
});

}  // namespace

CheckerTable<ConnectPlan, ConnectDraft> connect_checker_table() { return {checker_rows}; }

}  // namespace logquake::scenario
