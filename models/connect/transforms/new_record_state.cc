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

  Result<SchemaAndValue> in(const Struct& envelope) const {
    const auto place = envelope.schema->index_of(part);
    const SchemaRef schema = place ? envelope.schema->fields[*place].schema : envelope.schema;
    const Struct* holder = place ? envelope.values[*place].structure() : &envelope;
    const auto index = schema->index_of(field);
    if (!index)
      return Error{ErrorCode::illegal_argument, format("Unexpected field name: {}", field)};
    Schema optional = *schema->fields[*index].schema;
    optional.optional = true;
    return SchemaAndValue{std::make_shared<const Schema>(std::move(optional)),
                          holder == nullptr ? Value() : holder->values[*index]};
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

  Status operator()(ConnectRecord& record) const {
    using Event = DeleteHandling::Event;
    if (record.value.value.is_null()) return pass_tombstone(record);
    const Struct* found = record.value.value.structure();
    if (found == nullptr || !found->schema->name.ends_with(".Envelope") ||
        !found->schema->index_of("after"))
      return {};
    const Struct envelope = *found;
    const bool is_deletion = envelope.find("after")->is_null();
    const Struct* row = envelope.find(is_deletion ? "before" : "after")->structure();
    record.is_dropped = row == nullptr || (is_deletion && deletes.event == Event::drop);
    if (record.is_dropped) return {};
    for (const EnvelopeField& header : headers) {
      const auto value = header.in(envelope);
      if (!value) return value.error();
      record.headers.push_back(
          {header.name, value->value.is_null() ? std::nullopt : std::optional(value_text(*value))});
    }
    if (is_deletion && deletes.event == Event::make_null) {
      record.value = {row->schema, {}};
      return {};
    }
    std::vector<FieldValue> all = fields_of(*row);
    if (deletes.event == Event::rewrite)
      all.push_back(
          {"__deleted", {make_schema(SchemaType::string, true), is_deletion ? "true" : "false"}});
    for (const EnvelopeField& field : fields) {
      auto value = field.in(envelope);
      if (!value) return value.error();
      all.push_back({field.name, std::move(value).value()});
    }
    return replace(record.value, make_struct(basics_of(*row->schema), std::move(all)));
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
    return {*mode == "drop"        ? Event::drop
            : *mode == "tombstone" ? Event::make_null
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
                                .one_of({"drop", "tombstone", "rewrite", "rewrite-with-tombstone"}),
                            key("delete.handling.mode", ConfigType::string, "drop")
                                .one_of({"drop", "rewrite", "none"}),
                            key("drop.tombstones", ConfigType::boolean, "true"),
                            key("add.fields", ConfigType::list, ""),
                            key("add.fields.prefix", ConfigType::string, "__"),
                            key("add.headers", ConfigType::list, ""),
                            key("add.headers.prefix", ConfigType::string, "__"),
                            key("route.by.field", ConfigType::string, "").only({""})}),
          [](const ParsedConfig& config, Side) -> Result<Transformation> {
            return Transformation(NewRecordState{DeleteHandling::of(config),
                                                 envelope_fields(config, "add.fields"),
                                                 envelope_fields(config, "add.headers")});
          },
          false,
          "io.debezium.transforms."};
}

}  // namespace logquake::connect
