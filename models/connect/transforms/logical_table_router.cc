#include "models/connect/transforms/logical_table_router.h"

#include <utility>

#include "models/connect/data/debezium_version.h"
#include "models/connect/transforms/adjusted_names.h"
#include "models/connect/transforms/routers.h"
#include "models/connect/transforms/structures.h"
#include "models/connect/transforms/transform_settings.h"

namespace logquake::connect {
namespace {

struct LogicalTableRouter {
  ParsedConfig config;
  Regex topics;
  Regex identifiers;
  bool keeps_nulls =
      parse_debezium_version(config.text("plugin.version")) >= DebeziumVersion{3, 6, 0};

  Status operator()(ConnectRecord& record) const {
    if (!topics.matches(record.topic)) return {};
    std::string topic = record.topic;
    if (auto routed = route_by_regex(topic, topics, config.text("topic.replacement")); !routed)
      return routed;
    if (topic.empty()) return {};
    const std::string name =
        config.text("schema.name.adjustment.mode") == "avro" ? adjusted_schema_name(topic) : topic;
    if (auto changed = change_key(record, name); !changed) return changed;
    record.topic = std::move(topic);
    const Struct* envelope = record.value.value.structure();
    if (envelope == nullptr || !envelope->schema->name.ends_with(".Envelope")) return {};
    std::vector<FieldValue> parts = fields_of(*envelope);
    for (auto& [part, data] : parts) {
      if (part == "before" || part == "after") data = renamed_row(data, name + ".Value");
    }
    Schema shell = *envelope->schema;
    shell.name = name + ".Envelope";
    return replace(record.value, make_struct(std::move(shell), std::move(parts)));
  }

  Status change_key(ConnectRecord& record, const std::string& name) const {
    if (record.key.value.is_null()) {
      record.key = {};
      return {};
    }
    const auto old = require_struct(record.key, "Updating schema");
    if (!old) return old.error();
    std::vector<FieldValue> fields = fields_of(**old);
    if (config.flag("key.enforce.uniqueness")) {
      std::string table = record.topic;
      if (auto named = route_by_regex(table, identifiers, config.text("key.field.replacement"));
          !named)
        return named;
      fields.push_back({config.text("key.field.name"), {make_schema(SchemaType::string), table}});
    }
    Schema shell = *(*old)->schema;
    shell.name = name + ".Key";
    return replace(record.key, make_struct(std::move(shell), std::move(fields)));
  }

  SchemaAndValue renamed_row(const SchemaAndValue& row, std::string name) const {
    const auto schema = std::make_shared<Schema>(*row.schema);
    schema->name = std::move(name);
    if (row.value.structure() == nullptr) return {schema, row.value};
    if (keeps_nulls) return {schema, Struct{schema, row.value.structure()->values}};
    Struct copy{schema, {}};
    for (FieldValue& field : fields_of(*row.value.structure()))
      copy.values.push_back(std::move(field.data.value));
    return {schema, std::move(copy)};
  }
};

Result<Transformation> make_logical_table_router(const ParsedConfig& config, Side /*side*/) {
  if (!config.text("key.field.regex").empty() && config.text("key.field.replacement").empty())
    return Error{ErrorCode::config,
                 "key.field.replacement must be non-empty if key.field.regex is set."};
  return Transformation(LogicalTableRouter{config, Regex::parse(config.text("topic.regex")).value(),
                                           Regex::parse(config.text("key.field.regex")).value()});
}

}  // namespace

TransformationClass logical_table_router() {
  using enum ConfigType;
  return {
      .name = "ByLogicalTableRouter",
      .settings = ConfigDefinition(
          {regex_key("topic.regex"), required_key("topic.replacement", string),
           key("key.enforce.uniqueness", boolean, "true"),
           key("key.field.name", string, "__dbz__physicalTableIdentifier"),
           key("key.field.regex", string, "").regex(), key("key.field.replacement", string, ""),
           key("logical.table.cache.size", int32, "16"),
           key("schema.name.adjustment.mode", string, "none")
               .any_case_of({"none", "avro", "avro_unicode"})
               .only({"none", "avro"})}),
      .make = make_logical_table_router,
      .only_routes = true,  // the topic follows from the old topic alone, and rows stay as they are
      .package = "io.debezium.transforms."};
}

}  // namespace logquake::connect
