#include "models/connect/cdc/change_events.h"

#include <algorithm>
#include <utility>

#include "models/connect/transforms/adjusted_names.h"
#include "models/connect/transforms/value_text.h"
#include "models/database/values/key.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

std::int64_t records_in(const CaptureProgress& offset) {
  std::int64_t total = 0;
  for (const auto& [table, count] : offset.counts) total += count;
  return total;
}

std::vector<std::size_t> message_key_of(const database::TableSchema& table,
                                        const CdcSettings& settings) {
  std::vector<std::size_t> columns;
  for (const Regex& pattern : settings.key_columns) {
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
      if (pattern.matches(
              format("{}.{}", settings.id_of(table.full_name()), table.columns[i].name)) &&
          !contains(columns, i))
        columns.push_back(i);
    }
  }
  return columns.empty() ? key_columns_of(table) : columns;
}

/// Null where the column is neither masked nor long enough to be truncated.
const ColumnRule* rule_for(const std::string& name, const database::ColumnType& type,
                           const CdcSettings& settings) {
  for (const ColumnRule& rule : settings.column_rules) {
    if (std::ranges::none_of(rule.columns,
                             [&name](const Regex& each) { return each.matches(name); }))
      continue;
    return rule.masks || type.length <= 0 || std::cmp_greater(type.length, rule.length) ? &rule
                                                                                        : nullptr;
  }
  return nullptr;
}

/// Java counts UTF-16 code units.
Value truncated_value(const Value& value, std::int64_t length) {
  if (const Bytes* bytes = value.bytes())
    return Bytes(bytes->begin(),
                 bytes->begin() + std::min<std::int64_t>(length, std::ssize(*bytes)));
  if (value.text() == nullptr) return value;
  std::string kept;
  for (const char letter : *value.text()) {
    const auto byte = static_cast<unsigned char>(letter);
    if ((byte & 0xc0U) != 0x80) length -= byte >= 0xf0 ? 2 : 1;
    if (length < 0) break;
    kept += letter;
  }
  return kept;
}

SchemaRef stage_schema() {
  const Schema stage{.type = SchemaType::string,
                     .optional = true,
                     .name = "io.debezium.data.Enum",
                     .version = 1,
                     .parameters = {{"allowed", "true,last,false,incremental"}},
                     .default_value = Value("false")};
  return std::make_shared<const Schema>(stage);
}

}  // namespace

const char* snapshot_stage(std::int64_t number, std::int64_t total, bool begins_table,
                           bool ends_table) {
  if (number == total) return "last";
  if (number == 1) return "first";
  if (ends_table) return "last_in_data_collection";
  return begins_table ? "first_in_data_collection" : "true";
}

std::vector<std::size_t> key_columns_of(const database::TableSchema& table) {
  const auto may_be_null = [&table](std::size_t column) {
    // The PostgreSQL connector takes any unique index.
    return table.columns[column].is_nullable && table.columns[column].type.native_name.empty();
  };
  for (const database::Index& index : table.indexes) {
    if (index.is_unique && std::ranges::none_of(index.columns, may_be_null)) return index.columns;
  }
  return {};
}

ChangeEvents::Shape& ChangeEvents::shape_of(const database::TableSchema& table) {
  const auto [known, is_new] = shapes_.try_emplace(table.full_name());
  Shape& shape = known->second;
  if (!is_new) return shape;
  shape.topic = settings_.topic_of(table.database, table.name);
  shape.name = settings_.adjusts_schema_names ? adjusted_schema_name(shape.topic) : shape.topic;
  shape.key_columns = message_key_of(table, settings_);
  std::erase_if(shape.key_columns,
                [&](std::size_t i) { return column_schema(table.columns[i]) == nullptr; });
  const auto field_name = [this](const database::Column& column) {
    return settings_.adjusts_field_names ? adjusted_field_name(column.name) : column.name;
  };
  StructBuilder key(shape.name + ".Key");
  for (const std::size_t i : shape.key_columns)
    key.add(field_name(table.columns[i]), {column_schema(table.columns[i]), {}});
  if (!shape.key_columns.empty()) shape.key = key.build(false).schema;
  StructBuilder value(shape.name + ".Value", {}, true);
  for (std::size_t i = 0; i < table.columns.size(); ++i) {
    const database::Column& column = table.columns[i];
    const auto name = format("{}.{}", settings_.id_of(table.full_name()), column.name);
    const ColumnRule* rule = rule_for(name, column.type, settings_);
    const SchemaRef plain = column_schema(column);
    if (plain == nullptr || !settings_.columns.lists_pass(name)) continue;
    Schema schema = *plain;
    if (rule != nullptr) {
      schema.parameters.emplace_back(rule->masks ? "masked" : "truncateLength",
                                     rule->masks ? "true" : std::to_string(rule->length));
      const auto kind = column.type.kind;
      const bool is_text = schema.type == SchemaType::string && !database::is_binary(kind) &&
                           !database::is_temporal(kind);
      if (kind != database::TypeKind::decimal &&
          (is_text || (!rule->masks && database::is_binary(kind))))
        shape.rules[shape.value_columns.size()] = rule;
    }
    shape.value_columns.push_back(i);
    value.add(field_name(column), {std::make_shared<const Schema>(std::move(schema)), {}});
  }
  shape.value = value.build(false).schema;
  return shape;
}

Value ChangeEvents::value_of(const Shape& shape, const database::TableSchema& table,
                             const database::Row* row) const {
  Value image = image_of(shape.value, shape.value_columns, table, row);
  if (image.is_null() || shape.rules.empty()) return image;
  Struct changed = *image.structure();
  for (const auto& [at, rule] : shape.rules) {
    changed.values[at] = rule->masks
                             ? Value(std::string(static_cast<std::size_t>(rule->length), '*'))
                             : truncated_value(changed.values[at], rule->length);
  }
  return changed;
}

Value ChangeEvents::image_of(const SchemaRef& schema, const std::vector<std::size_t>& columns,
                             const database::TableSchema& table, const database::Row* row) const {
  if (schema == nullptr || row == nullptr) return {};
  Struct image{schema, {}};
  image.values.reserve(columns.size());
  for (const std::size_t i : columns)
    image.values.push_back(column_value((*row)[i], table.columns[i]));
  return image;
}

StructBuilder ChangeEvents::begin_source(const SchemaRef& known,
                                         const std::string& database) const {
  StructBuilder source(known ? "" : format("io.debezium.connector.{}.Source", settings_.flavour));
  source.reusing(known)
      .required("version", SchemaType::string, "2.7.0.Final")
      .required("connector", SchemaType::string, settings_.flavour)
      .required("name", SchemaType::string, settings_.prefix)
      .required("ts_ms", SchemaType::int64, commit_milliseconds())
      .add("snapshot", {known ? nullptr : stage_schema(), stage})
      .required("db", SchemaType::string, database);
  return source;
}

// Counts the record, too.
SchemaAndValue ChangeEvents::place_in_transaction(const std::string& table) {
  if (!is_in_transaction_ && place_schema_) return {place_schema_, {}};
  std::int64_t own = 0;
  if (is_in_transaction_) {
    auto& counts = progress().counts;
    const std::string id = settings_.id_of(table);
    auto count = std::ranges::find(counts, id, &std::pair<std::string, std::int64_t>::first);
    if (count == counts.end()) count = counts.emplace(count, id, 0);
    own = ++count->second;
  }
  SchemaAndValue place = StructBuilder("event.block", 1, true)
                             .reusing(place_schema_)
                             .required("id", SchemaType::string, transaction_id())
                             .required("total_order", SchemaType::int64, records_in(progress()))
                             .required("data_collection_order", SchemaType::int64, own)
                             .build(is_in_transaction_);
  place_schema_ = place.schema;
  return place;
}

void ChangeEvents::add(std::string topic, SchemaAndValue key, SchemaAndValue value,
                       std::vector<Header> headers) {
  records.push_back({.source_partition = partition(),
                     .source_offset = offset_json(),
                     .topic = std::move(topic),
                     .kafka_partition = {},
                     .key_schema = std::move(key.schema),
                     .key = std::move(key.value),
                     .value_schema = std::move(value.schema),
                     .value = std::move(value.value),
                     .timestamp = {},
                     .headers = std::move(headers)});
}

void ChangeEvents::add_event(const database::TableSchema& table, const std::string& operation,
                             const database::Row* before, const database::Row* after,
                             std::vector<Header> headers) {
  if (operation != "r" && settings_.skips(operation)) return;
  Shape& shape = shape_of(table);
  const Duration time = now.time_since_epoch();
  SchemaAndValue envelope = StructBuilder(shape.name + ".Envelope", 2)
                                .reusing(shape.envelope)
                                .add("before", {shape.value, value_of(shape, table, before)})
                                .add("after", {shape.value, value_of(shape, table, after)})
                                .add("source", source_of(table))
                                .add("transaction", place_in_transaction(table.full_name()))
                                .required("op", SchemaType::string, operation)
                                .optional("ts_ms", SchemaType::int64, std::int64_t{time / 1ms})
                                .optional("ts_us", SchemaType::int64, std::int64_t{time / 1us})
                                .optional("ts_ns", SchemaType::int64, std::int64_t{time / 1ns})
                                .build();
  // One schema for all of a table's records: converters know it again by its address.
  if (shape.envelope == nullptr) shape.envelope = envelope.schema;
  const database::Row* row = after != nullptr ? after : before;
  SchemaAndValue key{operation == "t" ? nullptr : shape.key,
                     image_of(shape.key, shape.key_columns, table, row)};
  const std::size_t first = records.size();
  add(shape.topic, key, std::move(envelope), headers);
  if (operation == "d" && settings_.has_tombstones)
    add(shape.topic, std::move(key), {}, std::move(headers));
  const bool has_key = row != nullptr && table.primary_key() != nullptr;
  // A binary log position identifies a change by itself; an LSN does not (PG-OUT-2).
  if (!has_key && !settings_.engine().has_wal) return;
  for (std::size_t at = first; at < records.size(); ++at) {
    records[at].table = table.full_name();
    if (has_key) records[at].row_key = database::key_text(*row, table.primary_key()->columns);
  }
}

void ChangeEvents::add_read(const database::TableSchema& table, const database::Row& row) {
  add_event(table, "r", nullptr, &row);
}

void ChangeEvents::add_change(const database::TableSchema& table, const database::LoggedRow& row) {
  if (!row.before) return add_event(table, "c", nullptr, &row.after.value());
  if (!row.after) return add_event(table, "d", &*row.before, nullptr);
  const Shape& shape = shape_of(table);
  const Value old_key = image_of(shape.key, shape.key_columns, table, &*row.before);
  const Value new_key = image_of(shape.key, shape.key_columns, table, &*row.after);
  if (old_key == new_key || settings_.skips("u"))
    return add_event(table, "u", &*row.before, &*row.after);
  add_event(table, "d", &*row.before, nullptr,
            {{"__debezium.newkey", value_text({shape.key, new_key})}});
  add_event(table, "c", nullptr, &*row.after,
            {{"__debezium.oldkey", value_text({shape.key, old_key})}});
}

void ChangeEvents::add_truncation(const database::TableSchema& table) {
  add_event(table, "t", nullptr, nullptr);
}

void ChangeEvents::add_heartbeat() {
  add(settings_.heartbeat_topic,
      StructBuilder("io.debezium.connector.common.ServerNameKey", 1)
          .required("serverName", SchemaType::string, settings_.prefix)
          .build(),
      StructBuilder("io.debezium.connector.common.Heartbeat", 1)
          .required("ts_ms", SchemaType::int64, std::int64_t{now.time_since_epoch() / 1ms})
          .build());
}

void ChangeEvents::begin_transaction(const std::string& id) {
  if (!settings_.tells_transactions) return;
  end_transaction();  // a definition has no end of its own
  is_in_transaction_ = true;
  if (progress().transaction == id) return;  // it goes on after a restart
  progress().transaction = id;
  progress().counts.clear();
  add_boundary(false);
}

void ChangeEvents::end_transaction() {
  if (std::exchange(is_in_transaction_, false)) add_boundary(true);
}

void ChangeEvents::add_boundary(bool is_end) {
  const auto collection = [](const std::string& table, std::int64_t count) {
    return StructBuilder("event.collection", 1, true)
        .required("data_collection", SchemaType::string, table)
        .required("event_count", SchemaType::int64, count)
        .build();
  };
  List collections;
  for (const auto& [table, count] : progress().counts)
    collections.push_back(collection(table, count).value);
  const std::string name = "io.debezium.connector.common.TransactionMetadata";
  add(settings_.transaction_topic,
      StructBuilder(name + "Key", 1).required("id", SchemaType::string, transaction_id()).build(),
      StructBuilder(name + "Value", 1)
          .required("status", SchemaType::string, is_end ? "END" : "BEGIN")
          .required("id", SchemaType::string, transaction_id())
          .optional("event_count", SchemaType::int64,
                    is_end ? Value(records_in(progress())) : Value())
          .array("data_collections", collection({}, 0).schema,
                 is_end ? Value(std::move(collections)) : Value(), true)
          .required("ts_ms", SchemaType::int64, commit_milliseconds())
          .build());
}

}  // namespace logquake::connect
