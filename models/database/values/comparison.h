// How SQL compares and orders values. Source: C-DB-82.
#pragma once

#include <optional>

#include "models/database/values/value.h"

namespace logquake::database {

/// Whether a value counts as true; nothing for NULL.
std::optional<bool> truth_of(const Value& value);
/// SQL's comparison: text without regard to case and trailing blanks, numbers by value, text with a
/// number as floating numbers; nothing where one is NULL.
std::optional<int> compare(const Value& a, const Value& b);
/// The order of ORDER BY: NULL first.
int order_of(const Value& a, const Value& b);
/// The value as a floating number, text by its leading digits.
double number_of(const Value& value);
/// The reading that a calendar value is, or a text that spells one.
std::optional<DateTime> reading_of(const Value& value);

/// Text as bytes that compare as a `_bin` collation does; other values unchanged.
Value with_binary_collation(Value value);

}  // namespace logquake::database
