#include "models/connect/jdbc/jdbc_table_querier.h"

#include <algorithm>
#include <array>
#include <limits>

#include "models/connect/data/config_definition.h"
#include "models/connect/data/decimal.h"
#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_types.h"
#include "models/connect/jdbc/postgres_columns.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr std::array<std::string_view, 5> mode_names = {"", "bulk", "incrementing", "timestamp",
                                                        "timestamp+incrementing"};

std::string field_names(const Schema& schema) {
  std::string names;
  for (const Field& field : schema.fields) names += (names.empty() ? "" : ",") + field.name;
  return names;
}

/// C-JSO-41: the offset that a row's incrementing value is. The column's name has to be spelled as
/// the table does, though the query takes it in any case.
Result<std::int64_t> incrementing_value(const Struct& row, const std::string& column) {
  const auto index = row.schema->index_of(column);
  if (!index) {
    return Error{ErrorCode::data, format("Incrementing column {} not found in {}", column,
                                         field_names(*row.schema))};
  }
  const Schema& schema = *row.schema->fields[*index].schema;
  const Value& value = row.values[*index];
  if (value.is_null()) {
    return connect_error(
        format("Null value for incrementing column of type: {}", name_of(schema.type)));
  }
  if (value.integer() != nullptr && schema.name.empty()) return *value.integer();
  if (schema.name != logical::decimal || value.bytes() == nullptr) {
    return connect_error(format("Invalid type for incrementing column: {}", name_of(schema.type)));
  }
  const auto scale = decimal_scale(schema);
  if (!scale.ok() || scale.value() != 0)
    return connect_error("Scale of Decimal value for incrementing column must be 0");
  const auto decimal = database::Decimal::parse(decimal_text(*value.bytes(), 0));
  const auto integer = decimal ? decimal->to_integer() : std::nullopt;
  if (!integer)
    return connect_error("Decimal value for incrementing column exceeded Long.MAX_VALUE");
  return *integer;
}

/// What a column of any integral type holds, as far as an offset can hold it.
std::optional<std::int64_t> integer_of(const database::Value& value) {
  if (const auto* number = value.as<std::int64_t>()) return *number;
  if (const auto* decimal = value.as<database::Decimal>()) return decimal->to_integer();
  const auto* natural = value.as<std::uint64_t>();
  constexpr auto most = static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max());
  if (natural == nullptr || *natural > most) return std::nullopt;
  return static_cast<std::int64_t>(*natural);
}

/// Names of columns have no case in the database.
std::optional<std::size_t> place_of(const std::vector<database::ResultColumn>& columns,
                                    const std::string& name) {
  const auto at = std::find_if(columns.begin(), columns.end(), [&](const auto& column) {
    return lower_case(column.label) == lower_case(name);
  });
  if (at == columns.end()) return std::nullopt;
  return static_cast<std::size_t>(at - columns.begin());
}

database::Value date_time(std::int64_t microseconds) {
  const bool has_fraction = microseconds % 1'000'000 != 0;
  return database::Value(
      database::DateTime{microseconds, static_cast<std::int8_t>(has_fraction ? 6 : 0)});
}

// PG-JDBC-2.
void drop_unsupported_columns(database::ResultSet& result) {
  for (auto at = std::ssize(result.columns) - 1; at >= 0; --at) {
    if (is_polled_type(result.columns.begin()[at].type)) continue;
    result.columns.erase(result.columns.begin() + at);
    for (database::Row& row : result.rows) row.erase(row.begin() + at);
  }
}

/// Why a value of this type is no java.sql.Timestamp.
Error not_a_timestamp(const Schema& schema) {
  constexpr std::array<std::string_view, 9> classes = {
      "java.lang.Byte",    "java.lang.Short",  "java.lang.Integer",
      "java.lang.Long",    "java.lang.Float",  "java.lang.Double",
      "java.lang.Boolean", "java.lang.String", "[B"};
  const auto type = static_cast<std::size_t>(schema.type);
  const std::string_view found = schema.name == logical::date   ? "java.sql.Date"
                                 : schema.name == logical::time ? "java.sql.Time"
                                 : schema.name == logical::decimal
                                     ? "java.math.BigDecimal"
                                     : classes[std::min(type, classes.size() - 1)];
  return {ErrorCode::internal, format("java.lang.ClassCastException: class {} cannot be cast to "
                                      "class java.sql.Timestamp",
                                      found)};
}

}  // namespace

std::string_view name_of(SourceMode mode) { return mode_names[static_cast<std::size_t>(mode)]; }

SourceMode source_mode(std::string_view name) {
  const auto at = std::find(mode_names.begin(), mode_names.end(), name);
  return at == mode_names.end() ? SourceMode::unspecified
                                : static_cast<SourceMode>(at - mode_names.begin());
}

bool JdbcTableQuerier::Settings::has_incrementing() const {
  return mode == SourceMode::incrementing || mode == SourceMode::timestamp_incrementing;
}
bool JdbcTableQuerier::Settings::has_timestamps() const {
  return mode == SourceMode::timestamp || mode == SourceMode::timestamp_incrementing;
}

std::int64_t JdbcTableQuerier::Settings::instant_of(std::int64_t reading) const {
  return reading - zone.offset_of_reading(reading / database::one_second) * database::one_second;
}
std::int64_t JdbcTableQuerier::Settings::reading_at(std::int64_t instant) const {
  return instant + zone.offset_at(instant / database::one_second) * database::one_second;
}

database::SqlResult<std::int64_t> current_time(database::DatabaseClient& client) {
  const auto now = client.execute("SELECT CURRENT_TIMESTAMP");
  if (!now.ok()) return now.error();
  const auto* time = now->rows.front().front().as<database::DateTime>();
  LOGQUAKE_CHECK(time != nullptr, "the server's time is a date with a time");
  return time->microseconds;
}

JdbcTableQuerier::JdbcTableQuerier(TableId table, const Settings& settings)
    : table_(std::move(table)), settings_(settings) {
  bounds_.dialect = settings.dialect;
  if (settings.has_incrementing()) bounds_.incrementing = settings.incrementing_column;
  if (settings.has_timestamps()) bounds_.timestamps = settings.timestamp_columns;
}

// C-JSO-53.
Json JdbcTableQuerier::source_partition() const {
  if (!settings_.query.empty()) return Json::Object{{"query", "query"}};
  return settings_.mode == SourceMode::bulk ? bare_source_partition(table_)
                                            : incremental_source_partition(table_);
}

database::SqlStatus JdbcTableQuerier::find_incrementing_column(database::DatabaseClient& client) {
  if (!settings_.has_incrementing() || !bounds_.incrementing.empty()) return {};
  auto columns = client.columns(table_.table, table_.database());
  if (!columns.ok()) return columns.error();
  for (const auto& column : columns.value()) {
    if (column.is_auto_increment) {
      bounds_.incrementing = column.name;
      break;
    }
  }
  return {};
}

/// In the order of incremental_query_text().
database::SqlResult<std::vector<database::Value>> JdbcTableQuerier::parameters(
    database::DatabaseClient& client) {
  using Values = std::vector<database::Value>;
  const auto id = database::Value::integer(offset_.after_incrementing());
  if (bounds_.timestamps.empty()) return bounds_.incrementing.empty() ? Values{} : Values{id};
  const auto now = current_time(client);
  if (!now.ok()) return now.error();
  const auto delay =
      std::chrono::duration_cast<std::chrono::microseconds>(settings_.timestamp_delay).count();
  const auto begin = date_time(settings_.reading_at(offset_.after_microseconds()));
  // PostgreSQL's time is an instant, of which the connector keeps the milliseconds.
  const auto end =
      date_time(client.engine().has_instants ? settings_.reading_at(*now / 1000 * 1000 - delay)
                                             : *now - delay);
  if (bounds_.incrementing.empty()) return Values{begin, end};
  return Values{end, begin, id, begin};
}

database::SqlResult<QueryStarted> JdbcTableQuerier::start_query(database::DatabaseClient& client) {
  if (auto found = find_incrementing_column(client); !found.ok()) return found.error();
  const std::string text = settings_.query.empty()
                               ? incremental_query_text(table_, bounds_, settings_.suffix)
                               : own_query_text(settings_.query, bounds_, settings_.suffix);
  auto bound = parameters(client);
  if (!bound.ok()) return bound.error();
  auto result = client.execute(text, std::move(bound).value());
  if (!result.ok()) return result.error();
  if (client.engine().has_strict_types) drop_unsupported_columns(*result);
  auto schema = schema_of_columns(table_.table, result->columns, settings_.tiny_int_is_bit,
                                  settings_.numeric_mapping);
  if (!same_schema(schema, schema_)) schema_ = std::move(schema);
  result_ = std::make_shared<database::ResultSet>(std::move(result).value());
  if (settings_.reads_nothing) result_->rows.clear();
  next_row_ = 0;

  QueryStarted fact;
  fact.table = table_name_ =
      settings_.query.empty() ? settings_.dialect.full_name(table_) : std::string(own_query);
  fact.mode = name_of(settings_.mode);
  fact.after = fact.reached = offset_.after_incrementing();
  fact.rows = static_cast<std::int64_t>(result_->rows.size());
  fact.seen_commit = result_->seen_commit;
  if (result_->rows.empty()) return fact;
  if (const auto id = schema_->index_of(bounds_.incrementing)) {
    for (const database::Row& row : result_->rows)
      fact.reached = std::max(fact.reached, integer_of(row[*id]).value_or(fact.after));
  }
  const database::Row& last = result_->rows.back();
  for (const std::string& column : bounds_.timestamps) {
    const auto stamp = place_of(result_->columns, column);
    if (fact.reached_timestamp.empty() && stamp && !last[*stamp].is_null())
      fact.reached_timestamp = to_string(last[*stamp]);
  }
  return fact;
}

/// The row's time in microseconds: of several columns the first that has one.
Result<std::optional<std::int64_t>> JdbcTableQuerier::stamp_of(const database::Row& row) const {
  for (const std::string& name : bounds_.timestamps) {
    const auto column = place_of(result_->columns, name);
    if (!column) {
      return Error{ErrorCode::data,
                   format("Timestamp column {} not found in {}", name, field_names(*schema_))};
    }
    const database::Value& value = row[*column];
    if (value.is_null()) continue;
    const auto* time = value.as<database::DateTime>();
    if (time == nullptr) return not_a_timestamp(*schema_->fields[*column].schema);
    if (result_->columns[*column].type.native_name == "timestamptz")
      return std::optional(time->microseconds);
    if (!time->is_zero()) return std::optional(settings_.instant_of(time->microseconds));
  }
  return std::optional<std::int64_t>();
}

Status JdbcTableQuerier::advance(const database::Row& row, const Struct& fields) {
  const auto stamp = stamp_of(row);
  if (!stamp.ok()) return stamp.error();
  if (settings_.mode == SourceMode::timestamp) {
    // C-JSO-55: rows of one instant count as read when all of them are.
    const bool is_last = !has_row();
    const auto next = is_last ? stamp : stamp_of(result_->rows[next_row_]);
    if (!next.ok()) return next.error();
    if (is_last || !stamp.value() || !next.value() || *stamp.value() < *next.value())
      offset_ = {std::nullopt, stamp.value()};
    return {};
  }
  JdbcSourceOffset reached{std::nullopt, stamp.value()};
  if (!bounds_.incrementing.empty()) {
    const auto id = incrementing_value(fields, bounds_.incrementing);
    if (!id.ok()) return id.error();
    reached.incrementing = id.value();
  }
  // The original asserts that values grow and keeps the new one either way.
  offset_ = reached;
  return {};
}

Result<SourceRecord> JdbcTableQuerier::take_record() {
  const database::Row& row = result_->rows[next_row_++];
  auto fields = struct_of_row(schema_, row, result_->columns);
  if (!fields.ok()) return fields.error();
  read_in_zone(*fields, settings_.zone, result_->columns);
  SourceRecord record;
  record.topic = settings_.topic_prefix + table_.table;
  record.value_schema = schema_;
  const auto value_of = [result = result_, &row](const std::string& column) {
    const auto at = place_of(result->columns, column);
    return at ? std::optional(to_string(row[*at])) : std::nullopt;
  };
  record.row = std::make_shared<PolledRow>(PolledRow{table_name_, value_of});
  record.source_partition = source_partition();
  if (settings_.mode != SourceMode::bulk) {
    if (auto advanced = advance(row, fields.value()); !advanced.ok()) return advanced.error();
    record.source_offset = offset_.to_json();
  }
  record.value = std::move(fields).value();
  return record;
}

void JdbcTableQuerier::end_query(bool reset_offset) {
  result_.reset();
  next_row_ = 0;
  if (reset_offset) offset_ = committed_offset_;
}

}  // namespace logquake::connect
