#include "models/connect/transforms/event_router.h"

#include <algorithm>
#include <utility>

#include "models/connect/transforms/expanded_json.h"
#include "models/connect/transforms/routers.h"
#include "models/connect/transforms/structures.h"
#include "models/connect/transforms/transform_settings.h"
#include "models/connect/transforms/value_text.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr auto placement_key = "table.fields.additional.placement";

/// "type:header:eventType".
struct Placement {
  std::string column;
  std::string place;
  std::string name;
};

Result<std::vector<Placement>> placements_in(const std::vector<std::string>& texts) {
  std::vector<Placement> placements;
  for (const std::string& text : texts) {
    std::vector<std::string> parts = colon_parts(text);
    if (parts.size() > 1) parts[1] = lower_case(parts[1]);
    if (parts.size() < 2 ||
        (parts[1] != "header" && parts[1] != "envelope" && parts[1] != "partition"))
      return Error{ErrorCode::config, format("Invalid field configuration: {}", text)};
    placements.push_back({parts[0], parts[1], parts.size() > 2 ? parts[2] : parts[0]});
  }
  return placements;
}

struct EventRouter {
  ParsedConfig config;
  Regex regex;
  std::vector<Placement> placements;

  Status operator()(ConnectRecord& record) const {
    const Struct* envelope = record.value.value.structure();
    record.is_dropped = record.value.value.is_null();
    if (envelope == nullptr || !envelope->schema->name.ends_with(".Envelope")) return {};
    const std::string operation = *envelope->find("op")->text();
    if (operation == "u" && config.text("table.op.invalid.behavior") == "fatal")
      return connect_error(format("Unexpected update message received {}, fail.",
                                  to_text(record.key.schema, record.key.value)));
    if (operation == "t") return data_error("A truncate event has no row to route");
    record.is_dropped = operation != "c" && operation != "r";
    if (record.is_dropped) return {};
    if (const auto* time = envelope->find("ts_ms")->integer()) record.timestamp = *time;
    const Struct row = *envelope->find("after")->structure();
    return route(record, row);
  }

  Status route(ConnectRecord& record, const Struct& row) const {
    std::vector<FieldValue> fields = fields_of(row);
    std::string missing;
    const auto column = [&](const std::string& name) {
      const FieldValue* field = field_named(fields, name);
      if (field == nullptr && missing.empty()) missing = name;
      return field == nullptr ? SchemaAndValue{} : field->data;
    };
    const auto add_header = [&record](std::string name, const SchemaAndValue& data) {
      record.headers.push_back(
          {std::move(name), data.value.is_null() ? std::nullopt : std::optional(value_text(data))});
    };
    add_header("id", column(config.text("table.field.event.id")));
    record.key = column(config.text("table.field.event.key"));
    const SchemaAndValue by = column(config.text("route.by.field"));
    SchemaAndValue payload = column(config.text("table.field.event.payload"));
    if (const auto name = config.maybe("table.field.event.timestamp")) {
      const SchemaAndValue time = column(*name);
      const bool is_finer = time.schema && time.schema->name.ends_with("MicroTimestamp");
      if (const auto* since = time.value.integer())
        record.timestamp = *since / (is_finer ? 1000 : 1);
    }
    const bool is_empty = payload.value.is_null() || payload.value == Value("");
    if (config.flag("table.expand.json.payload") && payload.value.text() != nullptr)
      payload = expanded_json(*payload.value.text(), "payload").value_or(payload);
    std::vector<FieldValue> parts{{"payload", payload}};
    for (const auto& [from, place, name] : placements) {
      if (field_named(fields, from) == nullptr &&
          !config.flag("table.fields.additional.error.on.missing"))
        continue;
      const SchemaAndValue data = column(from);
      if (place == "header") add_header(name, data);
      if (place == "envelope") parts.push_back({name, data});
      if (place == "partition" && data.value.integer() != nullptr)
        record.partition = static_cast<std::int32_t>(*data.value.integer());
    }
    if (!missing.empty()) return data_error(format("{} is not a valid field name", missing));
    if (by.value.text() == nullptr)
      return data_error(format("Field '{}' is not of type STRING", config.text("route.by.field")));
    record.topic = *by.value.text();
    record.value = std::move(payload);
    if (is_empty && config.flag("route.tombstone.on.empty.payload")) {
      record.value = {};
    } else if (parts.size() > 1) {
      const std::string& table = row.schema->name;
      Schema shell{.type = SchemaType::structure,
                   .name = format("{}.{}.Value", table.substr(0, table.rfind('.')), record.topic)};
      if (auto made = replace(record.value, make_struct(std::move(shell), std::move(parts))); !made)
        return made;
    }
    return route_by_regex(record.topic, regex, config.text("route.topic.replacement"));
  }
};

}  // namespace

TransformationClass event_router() {
  using enum ConfigType;
  return {
      .name = "EventRouter",
      .settings = ConfigDefinition(
          {key("table.field.event.id", string, "id"),
           key("table.field.event.key", string, "aggregateid"),
           key("table.field.event.type", string, "type"),
           key("table.field.event.timestamp", string, std::nullopt),
           key("table.field.event.payload", string, "payload"),
           key("table.field.event.schema.version", string, ""), key(placement_key, list, ""),
           key("table.fields.additional.error.on.missing", boolean, "true"),
           key("table.expand.json.payload", boolean, "false"),
           key("table.json.payload.null.behavior", string, "ignore"),
           key("table.op.invalid.behavior", string, "warn").any_case_of({"warn", "error", "fatal"}),
           key("route.by.field", string, "aggregatetype"),
           key("route.topic.regex", string, "(?<routedByValue>.*)").regex(),
           key("route.topic.replacement", string, "outbox.event.${routedByValue}"),
           key("route.tombstone.on.empty.payload", boolean, "false")}),
      .make = [](const ParsedConfig& config, Side) -> Result<Transformation> {
        auto placements = placements_in(config.list(placement_key));
        if (!placements) return placements.error();
        return Transformation(EventRouter{config,
                                          Regex::parse(config.text("route.topic.regex")).value(),
                                          std::move(placements).value()});
      },
      .package = "io.debezium.transforms.outbox.",
      .routes_by_content = true};
}

}  // namespace logquake::connect
