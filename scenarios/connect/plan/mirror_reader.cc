#include "scenarios/connect/plan/mirror_reader.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>

#include "models/connect/data/debezium_version.h"
#include "models/connect/transforms/new_record_state.h"
#include "scenarios/common/database_users.h"
#include "scenarios/connect/plan/connect_reader.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/connect/plan/row_route.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

std::optional<PlannedCapture> capture_by(const PlacedConnector& connector, const KafkaPlan& plan) {
  if (!connector.is_log_based() || !connector.is_started) return std::nullopt;
  auto settings = connect::CdcSettings::of(connector.config);
  if (!settings) return std::nullopt;  // that is told
  const auto server = Cluster(plan.cluster).resolve_database(settings->host_and_port);
  if (!server) return std::nullopt;
  return PlannedCapture{connector.name, server->host, std::move(settings).value()};
}

/// The connector as the last command that configures it leaves it.
const PlacedConnector& as_last_configured(const PlacedConnector& connector, const KafkaPlan& plan,
                                          const PlannedConnectors& connectors) {
  const auto* last = &connector;
  for (const auto& typed : connectors.typed) {
    if (typed.name == connector.name && capture_by(typed, plan)) last = &typed;
  }
  return *last;
}

/// Whether shape() knows what the transformation does to a row.
bool is_followed(std::string_view type) {
  constexpr auto types = std::to_array<std::string_view>(
      {".ReplaceField$Value", ".MaskField$Value", ".InsertField$Value", ".Cast$Value",
       ".TimestampConverter$Value", ".HeaderFrom$Value", ".InsertHeader", ".DropHeaders"});
  return std::ranges::any_of(types, [type](std::string_view each) { return type.ends_with(each); });
}

/// What the transformations of a source and its sink do to change events.
struct Unwrapping {
  std::optional<connect::DeleteHandling> deletes;  // nothing: the envelope stays
  std::string obstacle;

  void pass(const PlacedConnector& connector) {
    if (trimmed_value(connector.value("errors.tolerance")) == "all")
      obstacle = format("{} has errors.tolerance=all", connector.name);
    for (const auto& alias : list_value(connector.value("transforms"))) {
      const auto prefix = format("transforms.{}.", alias);
      const auto type = connector.value(prefix + "type");
      if (type.ends_with("RegexRouter") ||
          (type.ends_with("ByLogicalTableRouter") &&
           boolean_value(connector.value(prefix + "key.enforce.uniqueness")) == false) ||
          (deletes && is_followed(type) && connector.value(prefix + "predicate").empty()))
        continue;
      if (!type.ends_with("ExtractNewRecordState") ||
          !connector.value(prefix + "predicate").empty()) {
        obstacle = format("{} has the transformation {}", connector.name, alias);
        continue;
      }
      const auto own = connect::transform_settings_of(connector.config, prefix);
      const auto parsed = connect::new_record_state().settings.parse(own);
      if (parsed && !deletes) deletes = connect::DeleteHandling::of(*parsed);
    }
  }
};

/// Why the copy need not equal its source even without a fault; empty where it must.
std::string complete(Mirror& mirror, const PlacedConnector& source, const PlacedConnector& sink) {
  const auto& settings = mirror.capture.settings;
  Unwrapping unwrapping;
  unwrapping.pass(source);
  unwrapping.pass(sink);
  if (!unwrapping.obstacle.empty()) return unwrapping.obstacle;
  if (!unwrapping.deletes && !sink.is_cdc_sink())
    return format("neither connector has the transformation {}", connect::new_record_state_class);
  const auto& mode = settings.snapshot_mode;
  if (mode != "initial" && mode != "always" && mode != "when_needed" &&
      settings.signal_table.empty())
    return format("{} has snapshot.mode={}", source.name, mode);
  if (settings.skips("c") || settings.skips("u") || settings.skips("d"))
    return format("{} has skipped.operations", source.name);
  const auto has = [&sink](const std::string& key, std::string_view value) {
    return lower_case(trimmed_value(sink.value(key))) == value;
  };
  const auto key_mode = sink.description().key_prefix + "mode";
  mirror.only_updates = has("insert.mode", "update");
  const auto fields = list_value(sink.value(sink.description().key_prefix + "fields"));
  const bool upserts = mirror.only_updates || has("insert.mode", "upsert");
  mirror.is_by_key = upserts && has(key_mode, "record_key");
  if (mirror.is_by_key && !settings.key_columns.empty())
    return format("{} has message.key.columns", source.name);
  mirror.upserted_fields =
      upserts && has(key_mode, "record_value") ? fields : std::vector<std::string>();
  mirror.columns = {.from = mirror.from, .to = mirror.to, .key = "(known from the log)"};
  const auto dot = mirror.from.find('.');
  shape(mirror.columns, source,
        settings.topic_of(mirror.from.substr(0, dot), mirror.from.substr(dot + 1)));
  shape(mirror.columns, sink, mirror.topic);
  const bool takes_tombstones = !sink.is_cdc_sink() || connect::deletes_on_tombstone(sink.config);
  mirror.carries_deletes =
      has("delete.enabled", "true") &&
      (!unwrapping.deletes ||
       unwrapping.deletes->event == connect::DeleteHandling::Event::make_null ||
       (takes_tombstones &&
        (unwrapping.deletes->event == connect::DeleteHandling::Event::make_tombstone ||
         (unwrapping.deletes->keeps_tombstone && settings.has_tombstones))));
  return {};
}

}  // namespace

std::vector<PlannedCapture> captures_of(const KafkaPlan& plan,
                                        const PlannedConnectors& connectors) {
  std::vector<PlannedCapture> captures;
  for (const auto& connector : connectors.declared) {
    auto capture = capture_by(connector, plan);
    if (capture && !plan.operations.steered.contains(capture->connector))
      captures.push_back(std::move(*capture));
  }
  return captures;
}

Mirror read_mirror(TableReader& parameters, const KafkaPlan& plan,
                   const PlannedConnectors& connectors) {
  Mirror mirror{parameters.required_text("from"), parameters.required_text("to")};
  const auto dot = mirror.from.find('.');
  const auto database = without_server(mirror.from.substr(0, dot));
  const auto table = mirror.from.substr(dot + 1);
  auto why = format("no CDC connector captures \"{}\" (expected \"database.table\")", mirror.from);
  for (const auto& posted : connectors.declared) {
    const auto first = capture_by(posted, plan);
    const auto& source = as_last_configured(posted, plan, connectors);
    const auto capture = source.body == posted.body ? first : capture_by(source, plan);
    if (!capture || dot == std::string::npos || !capture->settings.captures(database, table) ||
        source.with_server(without_server(mirror.from)) != mirror.from)
      continue;
    mirror.capture = *capture;
    mirror.is_steered = plan.operations.steered.contains(source.name);
    mirror.former_server = first && first->server != capture->server ? first->server : "";
    mirror.topic = source.routed(capture->settings.topic_of(database, table)).value_or("");
    why = format("no sink writes the topic \"{}\" to \"{}\"", mirror.topic, mirror.to);
    for (const auto& sink : connectors.declared) {
      if (sink.is_source() || !sink.reads(mirror.topic) || sink.table_of(mirror.topic) != mirror.to)
        continue;
      mirror.sink = sink.name;
      mirror.to_server = server_of_connector(plan, sink);
      why = complete(mirror, source, sink);
      if (why.empty()) return mirror;
    }
  }
  parameters.fail("checker",
                  Phrase("{} cannot be compared with {}: {}", mirror.from, mirror.to, why));
  return mirror;
}

}  // namespace logquake::scenario
