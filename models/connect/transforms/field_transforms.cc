#include "models/connect/transforms/field_transforms.h"

#include <algorithm>
#include <map>
#include <utility>

#include "models/connect/transforms/structures.h"
#include "models/connect/transforms/transform_settings.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

Status value_to_key(ConnectRecord& record, const std::vector<std::string>& names) {
  constexpr std::string_view purpose = "copying fields from value to key";
  if (record.value.schema == nullptr) {
    const auto entries = require_map(record.value, purpose);
    if (!entries) return entries.error();
    Entries key;
    for (const auto& name : names) set_entry(key, name, entry_of(*entries, name));
    record.key = {nullptr, std::move(key)};
    return {};
  }
  const auto structure = require_struct(record.value, purpose);
  if (!structure) return structure.error();
  auto fields = fields_of(**structure);
  std::vector<FieldValue> key;
  for (const auto& name : names) {
    const FieldValue* field = field_named(fields, name);
    if (field == nullptr) return data_error("Field does not exist: " + name);
    key.push_back(*field);
  }
  return replace(record.key, make_struct({}, std::move(key)));
}

Result<SchemaAndValue> extracted(const SchemaAndValue& data, const std::string& name) {
  constexpr std::string_view purpose = "field extraction";
  if (data.schema == nullptr) {
    if (data.value.is_null()) return data;
    const auto entries = require_map(data, purpose);
    if (!entries) return entries.error();
    return SchemaAndValue{nullptr, entry_of(*entries, name)};
  }
  const auto structure = require_struct(data, purpose);
  if (!structure && !data.value.is_null()) return structure.error();
  if (data.schema->type != SchemaType::structure)
    return data_error("Cannot look up fields on non-struct type");
  const auto index = data.schema->index_of(name);
  if (!index) return Error{ErrorCode::illegal_argument, "Unknown field: " + name};
  if (!structure) return SchemaAndValue{data.schema->fields[*index].schema, {}};
  return fields_of(**structure)[*index].data;
}

Result<SchemaAndValue> hoisted(const SchemaAndValue& data, const std::string& name) {
  if (data.schema == nullptr) return SchemaAndValue{nullptr, Entries{{name, data.value}}};
  return make_struct({}, {{name, data}});
}

// ---- InsertField ----

struct Insertion {
  enum class What : std::uint8_t { topic, partition, offset, timestamp, literal };
  What what{};
  std::string name;
  bool is_optional = true;
  std::string literal;

  Result<SchemaAndValue> data_in(const ConnectRecord& record) const {
    const auto number = [](const auto& maybe) { return maybe ? Value(*maybe) : Value(); };
    switch (what) {
      case What::topic:
        return SchemaAndValue{make_schema(SchemaType::string, is_optional), record.topic};
      case What::partition:
        return SchemaAndValue{make_schema(SchemaType::int32, is_optional),
                              number(record.partition)};
      case What::offset:
        if (!record.offset) {
          return data_error(
              "Only SinkRecord supported for [field insertion], found: "
              "org.apache.kafka.connect.source.SourceRecord");
        }
        return SchemaAndValue{make_schema(SchemaType::int64, is_optional), *record.offset};
      case What::timestamp:
        return SchemaAndValue{timestamp_schema(is_optional), number(record.timestamp)};
      case What::literal:
        break;
    }
    return SchemaAndValue{make_schema(SchemaType::string, is_optional), literal};
  }
};

Status insert_fields(ConnectRecord& record, Side side, const std::vector<Insertion>& insertions) {
  constexpr std::string_view purpose = "field insertion";
  SchemaAndValue& data = record.half(side);
  if (data.value.is_null()) return {};
  std::vector<FieldValue> added;
  for (const Insertion& insertion : insertions) {
    auto inserted = insertion.data_in(record);
    if (!inserted) return inserted.error();
    added.push_back({insertion.name, std::move(inserted).value()});
  }
  if (data.schema == nullptr) {
    auto entries = require_map(data, purpose);
    if (!entries) return entries.error();
    for (const FieldValue& field : added) {
      if (!field.data.value.is_null()) set_entry(*entries, field.name, field.data.value);
    }
    data.value = std::move(entries).value();
    return {};
  }
  const auto structure = require_struct(data, purpose);
  if (!structure) return structure.error();
  auto fields = fields_of(**structure);
  fields.insert(fields.end(), added.begin(), added.end());
  return replace(data, make_struct(basics_of(*data.schema), std::move(fields)));
}

Result<Transformation> make_insert_field(const ParsedConfig& config, Side side) {
  using What = Insertion::What;
  std::vector<Insertion> insertions;
  for (const auto& [what, setting] : {std::pair{What::topic, "topic.field"},
                                      {What::partition, "partition.field"},
                                      {What::offset, "offset.field"},
                                      {What::timestamp, "timestamp.field"},
                                      {What::literal, "static.field"}}) {
    auto name = config.maybe(setting);
    if (!name) continue;
    const bool is_required = name->ends_with('!');
    if (is_required || name->ends_with('?')) name->pop_back();
    insertions.push_back({what, *name, !is_required, config.text("static.value")});
  }
  if (insertions.empty()) return Error{ErrorCode::config, "No field insertion configured"};
  if (config.maybe("static.field") && !config.maybe("static.value")) {
    return Error{
        ErrorCode::config,
        "Invalid value null for configuration static.value: No value specified for field: " +
            insertions.back().name};
  }
  return Transformation(
      [=](ConnectRecord& record) { return insert_fields(record, side, insertions); });
}

// ---- ReplaceField ----

struct Replacement {
  std::vector<std::string> included;  // empty: all
  std::vector<std::string> excluded;
  std::map<std::string, std::string> renames;

  /// What the field is called from here on; nothing where it is left out.
  std::optional<std::string> name_for(const std::string& name) const {
    const auto has = [&name](const auto& list) { return std::ranges::count(list, name) > 0; };
    if (has(excluded) || (!included.empty() && !has(included))) return std::nullopt;
    const auto other = renames.find(name);
    return other == renames.end() ? name : other->second;
  }

  Result<SchemaAndValue> operator()(const SchemaAndValue& data) const {
    constexpr std::string_view purpose = "field replacement";
    if (data.value.is_null()) return data;
    if (data.schema == nullptr) {
      const auto entries = require_map(data, purpose);
      if (!entries) return entries.error();
      Entries kept;
      for (const auto& [key, value] : *entries) {
        if (const auto name = name_for(to_text(nullptr, key))) set_entry(kept, *name, value);
      }
      return SchemaAndValue{nullptr, std::move(kept)};
    }
    const auto structure = require_struct(data, purpose);
    if (!structure) return structure.error();
    std::vector<FieldValue> kept;
    for (FieldValue& field : fields_of(**structure)) {
      if (const auto name = name_for(field.name)) kept.push_back({*name, std::move(field.data)});
    }
    return make_struct(basics_of(*data.schema), std::move(kept));
  }
};

std::optional<std::string> renames_complaint(const std::string& list) {
  for (const auto& pair : split_list(list)) {
    if (colon_parts(pair).size() != 2) return "Invalid rename mapping: " + pair;
  }
  return std::nullopt;
}

Result<Transformation> make_replace_field(const ParsedConfig& config, Side side) {
  const auto list = [&config](const char* name, const char* older) {
    return config.list(config.maybe(name) ? name : older);
  };
  Replacement replacement{list("include", "whitelist"), list("exclude", "blacklist"), {}};
  for (const auto& pair : config.list("renames")) {
    const auto parts = colon_parts(pair);
    replacement.renames[parts[0]] = parts[1];
  }
  return Transformation([=](ConnectRecord& record) {
    return replace(record.half(side), replacement(record.half(side)));
  });
}

// ---- Flatten ----

/// Recurses as deep as the value is, which its JSON bounds.
class Flattening {
 public:
  explicit Flattening(std::string delimiter) : delimiter_(std::move(delimiter)) {}

  Result<SchemaAndValue> operator()(const SchemaAndValue& data) const {
    constexpr std::string_view purpose = "flattening";
    if (data.value.is_null()) return data;
    if (data.schema == nullptr) {
      const auto entries = require_map(data, purpose);
      if (!entries) return entries.error();
      Entries flat;
      add(*entries, {}, flat);
      return SchemaAndValue{nullptr, std::move(flat)};
    }
    if (const auto structure = require_struct(data, purpose); !structure) return structure.error();
    std::vector<FieldValue> flat;
    if (auto added = add(data, {}, false, flat); !added) return added.error();
    return make_struct(basics_of(*data.schema), std::move(flat));
  }

 private:
  std::string path(const std::string& prefix, const std::string& name) const {
    return prefix.empty() ? name : prefix + delimiter_ + name;
  }

  void add(const Entries& entries, const std::string& prefix, Entries& flat) const {
    for (const auto& [key, value] : entries) {
      const auto name = path(prefix, to_text(nullptr, key));
      if (const Entries* inner = value.entries()) {
        add(*inner, name, flat);
      } else {
        set_entry(flat, name, value);
      }
    }
  }

  Status add(const SchemaAndValue& data, const std::string& name, bool may_be_absent,
             std::vector<FieldValue>& flat) const {
    const Schema& schema = *data.schema;
    may_be_absent = may_be_absent || schema.optional;
    if (schema.type == SchemaType::map) {
      return data_error(format(
          "Flatten transformation does not support MAP for record with schemas (for field {}).",
          name));
    }
    if (schema.type != SchemaType::structure) {
      Schema own = schema;
      own.optional = may_be_absent;
      flat.push_back({name, {std::make_shared<const Schema>(std::move(own)), data.value}});
      return {};
    }
    const Struct absent{data.schema, std::vector<Value>(schema.fields.size())};
    for (const auto& field : fields_of(data.value.is_null() ? absent : *data.value.structure())) {
      if (auto added = add(field.data, path(name, field.name), may_be_absent, flat); !added)
        return added;
    }
    return {};
  }

  std::string delimiter_;
};

// ---- SetSchemaMetadata ----

Result<Transformation> make_set_schema_metadata(const ParsedConfig& config, Side side) {
  const auto name = config.maybe("schema.name");
  std::optional<int> version;
  if (config.maybe("schema.version")) version = static_cast<int>(config.integer("schema.version"));
  if (!name && !version)
    return Error{ErrorCode::config, "Neither schema name nor version configured"};
  return Transformation([=](ConnectRecord& record) -> Status {
    SchemaAndValue& data = record.half(side);
    if (data.schema == nullptr && data.value.is_null()) return {};
    if (data.schema == nullptr) return data_error("Schema required for [updating schema metadata]");
    if (data.schema->type != SchemaType::structure) return no_fields();
    Schema schema = *data.schema;
    schema.name = name.value_or(schema.name);
    if (version) schema.version = version;
    if (const Struct* structure = data.value.structure())
      return replace(data, make_struct(std::move(schema), fields_of(*structure)));
    data.schema = std::make_shared<const Schema>(std::move(schema));
    return {};
  });
}

/// Of a class that makes a new key or value out of the old one and its setting `field`.
auto by_field(Result<SchemaAndValue> (*change)(const SchemaAndValue&, const std::string&)) {
  return [change](const ParsedConfig& config, Side side) -> Result<Transformation> {
    return Transformation([change, side, name = config.text("field")](ConnectRecord& record) {
      return replace(record.half(side), change(record.half(side), name));
    });
  };
}

}  // namespace

std::vector<TransformationClass> field_transformations() {
  const auto text = [](const char* name) { return key(name, ConfigType::string, std::nullopt); };
  const auto list = [](const char* name) { return key(name, ConfigType::list, std::nullopt); };
  const ConfigDefinition one_field({required_key("field", ConfigType::string)});
  return {{"ValueToKey", false, ConfigDefinition({names_key("fields")}),
           [](const ParsedConfig& config, Side) -> Result<Transformation> {
             return Transformation([names = config.list("fields")](ConnectRecord& record) {
               return value_to_key(record, names);
             });
           }},
          {"ExtractField", true, one_field, by_field(extracted)},
          {"HoistField", true, one_field, by_field(hoisted)},
          {"InsertField", true,
           ConfigDefinition({text("topic.field"), text("partition.field"), text("offset.field"),
                             text("timestamp.field"), text("static.field"), text("static.value")}),
           make_insert_field},
          {"ReplaceField", true,
           ConfigDefinition({list("exclude"), list("blacklist"), list("include"), list("whitelist"),
                             list("renames").valid(renames_complaint, "pairs such as old:new")}),
           make_replace_field},
          {"Flatten", true, ConfigDefinition({key("delimiter", ConfigType::string, ".")}),
           [](const ParsedConfig& config, Side side) -> Result<Transformation> {
             return Transformation(
                 [side, flatten = Flattening(config.text("delimiter"))](ConnectRecord& record) {
                   return replace(record.half(side), flatten(record.half(side)));
                 });
           }},
          {"SetSchemaMetadata", true,
           ConfigDefinition(
               {text("schema.name"), key("schema.version", ConfigType::int32, std::nullopt)}),
           make_set_schema_metadata}};
}

}  // namespace logquake::connect
