#include "models/connect/transforms/new_record_state.h"

#include <algorithm>
#include <utility>

#include "models/connect/transforms/structures.h"
#include "models/connect/transforms/transform_settings.h"
#include "models/connect/transforms/value_text.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

/// One of add.fields or add.headers: "op", "table", "source.ts_ms:at".
struct EnvelopeField {
  std::string part;  // "source", "transaction"; empty: the envelope's own
  std::string field;
  std::string name;

  static EnvelopeField of(const std::string& text, const std::string& prefix) {
    const std::vector<std::string> sides = colon_parts(text);
    const std::string path = sides.empty() ? text : sides.front();
    std::string name = sides.size() > 1 ? sides[1] : path;
    if (sides.size() < 2) std::ranges::replace(name, '.', '_');
    if (const auto dot = path.find('.'); dot != std::string::npos)
      return {path.substr(0, dot), path.substr(dot + 1), prefix + name};
    const bool is_own = path == "op" || path.starts_with("ts_");
    const bool is_of_transaction = path == "id" || path.ends_with("_order");
    return {is_own ? "" : is_of_transaction ? "transaction" : "source", path, prefix + name};
  }

  /// Without a schema where neither the part nor the envelope has the field: it is left out.
  Result<SchemaAndValue> in(const Struct& envelope) const {
    const auto place = envelope.schema->index_of(part);
    if (!place && !part.empty())
      return Error{ErrorCode::null_pointer, format("A change event has no part \"{}\"", part)};
    const bool is_in_part = place && envelope.schema->fields[*place].schema->index_of(field);
    const SchemaRef schema = is_in_part ? envelope.schema->fields[*place].schema : envelope.schema;
    const Struct* holder = is_in_part ? envelope.values[*place].structure() : &envelope;
    const auto index = schema->index_of(field);
    if (!index) return SchemaAndValue{};
    Schema optional = *schema->fields[*index].schema;
    optional.optional = true;
    Value value = holder == nullptr ? Value() : holder->values[*index];
    // The connector leaves source.snapshot unset where it has its default.
    if (std::exchange(optional.default_value, {}) == std::optional(value)) value = {};
    return SchemaAndValue{std::make_shared<const Schema>(std::move(optional)), std::move(value)};
  }
};

std::vector<EnvelopeField> envelope_fields(const ParsedConfig& config, const std::string& setting) {
  std::vector<EnvelopeField> fields;
  for (const std::string& text : config.list(setting))
    fields.push_back(EnvelopeField::of(text, config.text(setting + ".prefix")));
  return fields;
}

struct NewRecordState {
  DeleteHandling deletes;
  std::vector<EnvelopeField> fields;
  std::vector<EnvelopeField> headers;
  std::string route_field;
  bool fills_defaults;

  Status operator()(ConnectRecord& record) const {
    using Event = DeleteHandling::Event;
    if (record.value.value.is_null()) return pass_tombstone(record);
    const Struct* found = record.value.value.structure();
    if (found == nullptr || !found->schema->name.ends_with(".Envelope") ||
        !found->schema->index_of("after") || !found->schema->index_of("before"))
      return {};
    const Struct envelope = *found;
    const bool is_deletion = envelope.find("after")->is_null();
    const Struct* row = envelope.find(is_deletion ? "before" : "after")->structure();
    record.is_dropped = row == nullptr || (is_deletion && deletes.event == Event::drop);
    if (record.is_dropped) return {};
    for (const EnvelopeField& header : headers) {
      const auto value = header.in(envelope);
      if (!value) return value.error();
      if (value->schema == nullptr) continue;
      record.headers.push_back(
          {header.name, value->value.is_null() ? std::nullopt : std::optional(value_text(*value))});
    }
    if (auto routed = route(record, *row); !routed) return routed;
    if (is_deletion && deletes.event != Event::rewrite) {
      record.value = {deletes.event == Event::make_null ? row->schema : nullptr, {}};
      return {};
    }
    std::vector<FieldValue> all = fields_of(*row);
    // Only the rewriting modes copy the row in a way that replaces NULL with the default.
    if (deletes.event != Event::rewrite || !fills_defaults) {
      for (std::size_t at = 0; at < all.size(); ++at) all[at].data.value = row->values[at];
    }
    if (deletes.event == Event::rewrite)
      all.push_back(
          {"__deleted", {make_schema(SchemaType::string, true), is_deletion ? "true" : "false"}});
    for (const EnvelopeField& field : fields) {
      auto value = field.in(envelope);
      if (!value) return value.error();
      if (value->schema != nullptr) all.push_back({field.name, std::move(value).value()});
    }
    return replace(record.value, make_struct(basics_of(*row->schema), std::move(all)));
  }

  Status route(ConnectRecord& record, const Struct& row) const {
    if (route_field.empty()) return {};
    const Value* topic = row.find(route_field);
    if (topic == nullptr) return data_error(format("{} is not a valid field name", route_field));
    if (topic->is_null()) return {};
    if (topic->text() == nullptr)
      return data_error(format("Field '{}' is not of type STRING", route_field));
    if (!topic->text()->empty()) record.topic = *topic->text();
    return {};
  }

  /// It has no envelope, so that of the headers only `op` is known.
  Status pass_tombstone(ConnectRecord& record) const {
    record.is_dropped = !deletes.keeps_tombstone;
    for (const EnvelopeField& header : headers) {
      if (header.field == "op") record.headers.push_back({header.name, "d"});
    }
    return {};
  }
};

}  // namespace

DeleteHandling DeleteHandling::of(const ParsedConfig& config) {
  if (const auto mode = config.maybe("delete.tombstone.handling.mode")) {
    return {*mode == "drop"                  ? Event::drop
            : *mode == "tombstone"           ? Event::make_null
            : *mode == "delete-to-tombstone" ? Event::make_tombstone
                                             : Event::rewrite,
            *mode == "rewrite-with-tombstone"};
  }
  const std::string& older = config.text("delete.handling.mode");
  return {older == "drop"   ? Event::drop
          : older == "none" ? Event::make_null
                            : Event::rewrite,
          !config.flag("drop.tombstones")};
}

TransformationClass new_record_state() {
  return {"ExtractNewRecordState",
          false,
          ConfigDefinition({key("delete.tombstone.handling.mode", ConfigType::string, std::nullopt)
                                .any_case_of({"drop", "tombstone", "rewrite",
                                              "rewrite-with-tombstone", "delete-to-tombstone"}),
                            key("delete.handling.mode", ConfigType::string, "drop")
                                .any_case_of({"drop", "rewrite", "none"}),
                            key("drop.tombstones", ConfigType::boolean, "true"),
                            key("add.fields", ConfigType::list, ""),
                            key("add.fields.prefix", ConfigType::string, "__"),
                            key("add.headers", ConfigType::list, ""),
                            key("add.headers.prefix", ConfigType::string, "__"),
                            key("route.by.field", ConfigType::string, ""),
                            key("replace.null.with.default", ConfigType::boolean, "true"),
                            key("drop.fields.header.name", ConfigType::string, "")}),
          [](const ParsedConfig& config, Side) -> Result<Transformation> {
            return Transformation(NewRecordState{
                DeleteHandling::of(config), envelope_fields(config, "add.fields"),
                envelope_fields(config, "add.headers"), config.text("route.by.field"),
                config.flag("replace.null.with.default")});
          },
          false,
          "io.debezium.transforms."};
}

}  // namespace logquake::connect
