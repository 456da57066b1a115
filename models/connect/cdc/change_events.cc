#include "models/connect/cdc/change_events.h"

#include <algorithm>
#include <utility>

#include "models/connect/cdc/cdc_types.h"
#include "models/connect/cdc/struct_builder.h"
#include "models/connect/cdc/table_changes.h"
#include "models/connect/transforms/adjusted_names.h"
#include "models/connect/transforms/value_text.h"
#include "models/database/values/key.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

std::int64_t records_in(const CdcOffset& offset) {
  std::int64_t total = 0;
  for (const auto& [table, count] : offset.counts) total += count;
  return total;
}

/// Counts the record, too.
SchemaAndValue place_in_transaction(CdcOffset& offset, const std::string& table, bool is_told) {
  std::int64_t own = 0;
  if (is_told) {
    auto count =
        std::ranges::find(offset.counts, table, &std::pair<std::string, std::int64_t>::first);
    if (count == offset.counts.end()) count = offset.counts.emplace(count, table, 0);
    own = ++count->second;
  }
  return StructBuilder("event.block", 1, true)
      .required("id", SchemaType::string, offset.transaction)
      .required("total_order", SchemaType::int64, records_in(offset))
      .required("data_collection_order", SchemaType::int64, own)
      .build(is_told);
}

std::vector<std::size_t> message_key_of(const database::TableSchema& table,
                                        const CdcSettings& settings) {
  std::vector<std::size_t> columns;
  for (const Regex& pattern : settings.key_columns) {
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
      if (pattern.matches(format("{}.{}", table.full_name(), table.columns[i].name)) &&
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
    return rule.masks || type.length == 0 || std::cmp_greater(type.length, rule.length) ? &rule
                                                                                        : nullptr;
  }
  return nullptr;
}

/// Java counts UTF-16 code units.
Value truncated_value(const Value& value, std::int64_t length) {
  if (const Bytes* bytes = value.bytes())
    return Bytes(bytes->begin(), bytes->begin() + std::min(length, std::ssize(*bytes)));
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

}  // namespace

std::vector<std::size_t> key_columns_of(const database::TableSchema& table) {
  const auto may_be_null = [&table](std::size_t column) {
    return table.columns[column].is_nullable;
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
  const auto field_name = [this](const database::Column& column) {
    return settings_.adjusts_field_names ? adjusted_field_name(column.name) : column.name;
  };
  StructBuilder key(shape.name + ".Key");
  for (const std::size_t i : shape.key_columns)
    key.add(field_name(table.columns[i]), {event_schema_of(table.columns[i], settings_), {}});
  if (!shape.key_columns.empty()) shape.key = key.build(false).schema;
  StructBuilder value(shape.name + ".Value", {}, true);
  for (std::size_t i = 0; i < table.columns.size(); ++i) {
    const database::Column& column = table.columns[i];
    const auto name = format("{}.{}", table.full_name(), column.name);
    const ColumnRule* rule = rule_for(name, column.type, settings_);
    if (!settings_.columns.lists_pass(name)) continue;
    Schema schema = *event_schema_of(column, settings_);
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
  for (const std::size_t i : columns)
    image.values.push_back(
        event_value_of((*row)[i], table.columns[i], settings_, origin.snapshot != "false"));
  return image;
}

SchemaAndValue ChangeEvents::source_of(const std::string& database, Value table) const {
  const Schema stage{.type = SchemaType::string,
                     .optional = true,
                     .name = "io.debezium.data.Enum",
                     .version = 1,
                     .parameters = {{"allowed", "true,last,false,incremental"}},
                     .default_value = Value("false")};
  return StructBuilder(format("io.debezium.connector.{}.Source", settings_.flavour))
      .reusing(source_schema_)
      .required("version", SchemaType::string, "2.7.0.Final")
      .required("connector", SchemaType::string, settings_.flavour)
      .required("name", SchemaType::string, settings_.prefix)
      .required("ts_ms", SchemaType::int64, offset.seconds * 1'000)
      .add("snapshot", {std::make_shared<const Schema>(stage), origin.snapshot})
      .required("db", SchemaType::string, database)
      .optional("sequence", SchemaType::string)
      .optional("ts_us", SchemaType::int64, offset.seconds * 1'000'000)
      .optional("ts_ns", SchemaType::int64, offset.seconds * 1'000'000'000)
      .optional("table", SchemaType::string, std::move(table))
      .required("server_id", SchemaType::int64, std::int64_t{offset.server})
      .optional("gtid", SchemaType::string, text_or_null(origin.gtid))
      .required("file", SchemaType::string, origin.position.file)
      .required("pos", SchemaType::int64, origin.position.offset)
      .required("row", SchemaType::int32, origin.row)
      .optional("thread", SchemaType::int64)
      .optional("query", SchemaType::string, text_or_null(origin.query))
      .build();
}

void ChangeEvents::add(std::string topic, SchemaAndValue key, SchemaAndValue value,
                       std::vector<Header> headers) {
  records.push_back({.source_partition = partition(),
                     .source_offset = offset.json(),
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
  SchemaAndValue envelope =
      StructBuilder(shape.name + ".Envelope", 2)
          .reusing(shape.envelope)
          .add("before", {shape.value, value_of(shape, table, before)})
          .add("after", {shape.value, value_of(shape, table, after)})
          .add("source", source_of(table.database, table.name))
          .add("transaction", place_in_transaction(offset, table.full_name(), is_in_transaction_))
          .required("op", SchemaType::string, operation)
          .optional("ts_ms", SchemaType::int64, std::int64_t{time / 1ms})
          .optional("ts_us", SchemaType::int64, std::int64_t{time / 1us})
          .optional("ts_ns", SchemaType::int64, std::int64_t{time / 1ns})
          .build();
  // One schema for all of a table's records: converters know it again by its address.
  if (shape.envelope == nullptr) shape.envelope = envelope.schema;
  if (source_schema_ == nullptr) source_schema_ = source_of(table.database, table.name).schema;
  const database::Row* row = after != nullptr ? after : before;
  SchemaAndValue key{operation == "t" ? nullptr : shape.key,
                     image_of(shape.key, shape.key_columns, table, row)};
  const std::size_t first = records.size();
  add(shape.topic, key, std::move(envelope), headers);
  if (operation == "d" && settings_.has_tombstones)
    add(shape.topic, std::move(key), {}, std::move(headers));
  if (row == nullptr || table.primary_key() == nullptr) return;
  for (std::size_t at = first; at < records.size(); ++at) {
    records[at].table = table.full_name();
    records[at].row_key = database::key_text(*row, table.primary_key()->columns);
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

void ChangeEvents::add_schema_change(const StructureChange& change) {
  shapes_.clear();
  if (!settings_.tells_schema_changes) return;
  const bool is_of_index = change.kind.empty() && !change.table.empty() && !change.is_truncation;
  const std::string name = format("io.debezium.connector.{}.SchemaChange", settings_.flavour);
  add(settings_.prefix,
      StructBuilder(name + "Key", 1)
          .required("databaseName", SchemaType::string, change.database)
          .build(),
      StructBuilder(name + "Value", 1)
          .add("source",
               source_of(change.database, is_of_index ? Value("") : text_or_null(change.table)))
          .required("ts_ms", SchemaType::int64, std::int64_t{now.time_since_epoch() / 1ms})
          .optional("databaseName", SchemaType::string, change.database)
          .optional("schemaName", SchemaType::string)
          .optional("ddl", SchemaType::string, change.ddl)
          .add("tableChanges", table_changes_of(change))
          .build());
  records.back().kafka_partition = 0;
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
  if (offset.transaction == id) return;  // it goes on after a restart
  offset.transaction = id;
  offset.counts.clear();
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
  for (const auto& [table, count] : offset.counts)
    collections.push_back(collection(table, count).value);
  const std::string name = "io.debezium.connector.common.TransactionMetadata";
  add(settings_.transaction_topic,
      StructBuilder(name + "Key", 1).required("id", SchemaType::string, offset.transaction).build(),
      StructBuilder(name + "Value", 1)
          .required("status", SchemaType::string, is_end ? "END" : "BEGIN")
          .required("id", SchemaType::string, offset.transaction)
          .optional("event_count", SchemaType::int64, is_end ? Value(records_in(offset)) : Value())
          .array("data_collections", collection({}, 0).schema,
                 is_end ? Value(std::move(collections)) : Value(), true)
          .required("ts_ms", SchemaType::int64, offset.seconds * 1'000)
          .build());
}

}  // namespace logquake::connect
