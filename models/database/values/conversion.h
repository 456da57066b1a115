// Turns values into what a column or a cast can hold.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "models/database/values/schema.h"
#include "models/database/values/sql_error.h"
#include "models/database/values/value.h"

namespace logquake::database {

/// Where a value is stored, for the texts of errors and for zones and character sets.
struct StorePlace {
  std::string_view database;
  std::string_view table;
  std::size_t row_number = 1;
  std::int64_t zone_offset_seconds = 0;  // TIMESTAMPs are kept in UTC (C-DB-57)
  std::string_view character_set = "utf8mb4";
  bool forgives = false;  // what does not fit is cut, with a warning
  bool refuses_zero_dates = false;
};

/// The value as the column keeps it, under strict mode. NULL passes: whether it may is not asked
/// here. Errors: 1264, 1265, 1292, 1366, 1406. Source: C-DB-40, 41, 57.
SqlResult<Value> stored_value(const Value& value, const Column& column, const StorePlace& place);

/// The nearest value that the column can hold, and what was lost on the way: what a session without
/// strict mode stores, and INSERT IGNORE.
struct NearestValue {
  Value value;
  std::optional<SqlWarning> warning;
};
NearestValue nearest_value(const Value& value, const Column& column, const StorePlace& place);
/// What stands for NULL in a column that has none, and fills a NOT NULL column without a default:
/// 0, '' or the zero date (C-DB-87).
Value implicit_default(const ColumnType& type);

/// A DATE, DATETIME or TIME as the number that it counts as: 20240704033358, and -10000 for an hour
/// below zero.
Decimal calendar_number(const Value& value);

/// An id of AUTO_INCREMENT's own range: nothing for 0, NULL and what is no whole number.
std::optional<std::uint64_t> positive_id(const Value& value);

/// A TIMESTAMP kept in UTC as the session sees it; others unchanged.
Value shown_value(const Value& stored, const ColumnType& type, std::int64_t zone_offset_seconds);

/// CAST: what does not fit is cut or NULL, never an error.
SqlResult<Value> cast(const Value& value, const ColumnType& type);

/// Characters of a UTF-8 text.
std::size_t character_count(std::string_view text);
/// The byte at which the character number `count` begins, or the text's size.
std::size_t character_position(std::string_view text, std::size_t count);

/// The least and the most an integer type holds.
struct IntegerRange {
  std::int64_t least = 0;
  std::uint64_t most = 0;
};
IntegerRange range_of(const ColumnType& type);

/// A BIT leaves the server as its bytes, the most significant first; all else as it is.
Value sent_value(const Value& value, const ColumnType& type);

}  // namespace logquake::database
