#include "models/database/values/casts.h"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "models/database/values/comparison.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

std::optional<SqlWarning> truncation_if(bool is_truncated, std::string_view type,
                                        std::string_view text) {
  constexpr std::size_t most_quoted = 128;
  if (!is_truncated) return std::nullopt;
  return SqlWarning{"Warning", SqlErrorCode::incorrect_value,
                    format("Truncated incorrect {} value: '{}'", type,
                           text.substr(0, character_position(text, most_quoted)))};
}

Value integer_of_bits(std::uint64_t bits, bool is_unsigned) {
  return is_unsigned ? Value(bits) : Value(static_cast<std::int64_t>(bits));
}

/// Its leading digits are read exactly, and wrap around between signed and unsigned.
NearestValue text_as_integer(const std::string& text, bool is_unsigned) {
  std::string_view digits = trimmed_value(text);
  const bool is_negative = digits.starts_with('-');
  if (is_negative || digits.starts_with('+')) digits.remove_prefix(1);
  std::uint64_t magnitude = 0;
  const char* const end = digits.data() + digits.size();
  const auto read = std::from_chars(digits.data(), end, magnitude);
  const std::uint64_t most = is_negative ? std::uint64_t{1} << 63 : UINT64_MAX;
  const bool overflows = read.ec == std::errc::result_out_of_range || magnitude > most;
  if (overflows) magnitude = most;
  return {integer_of_bits(is_negative ? 0 - magnitude : magnitude, is_unsigned),
          truncation_if(overflows || read.ec != std::errc() || read.ptr != end, "INTEGER", text)};
}

Value number_as_integer(const Value& value, bool is_unsigned) {
  if (const auto* whole = value.as<std::int64_t>())
    return integer_of_bits(static_cast<std::uint64_t>(*whole), is_unsigned);
  if (const auto* whole = value.as<std::uint64_t>()) return integer_of_bits(*whole, is_unsigned);
  const Decimal exact =
      value.kind() == Value::Kind::decimal
          ? *value.as<Decimal>()
          : *Decimal::parse(format("{:.0f}", std::rint(std::clamp(number_of(value), -1e20, 1e20))));
  if (is_unsigned) return Value(exact.to_unsigned().value_or(exact.is_negative() ? 0 : UINT64_MAX));
  return Value(exact.to_integer().value_or(exact.is_negative() ? INT64_MIN : INT64_MAX));
}

NearestValue cast_to_string(const std::string& text, const ColumnType& type) {
  const bool is_bytes = is_binary(type.kind);
  const auto length = type.length < 0 ? text.size() : static_cast<std::size_t>(type.length);
  if (is_bytes && length > longest_value) return {};
  std::string cut = text;
  cut.resize(is_bytes ? length : character_position(text, length));
  auto warning = truncation_if(cut.size() < text.size(),
                               format("{}({})", is_bytes ? "BINARY" : "CHAR", length), text);
  return {is_bytes ? Value(Binary{std::move(cut)}) : Value(std::move(cut)), std::move(warning)};
}

}  // namespace

NearestValue cast_with_warning(const Value& value, const ColumnType& type) {
  if (value.is_null()) return {};
  const std::string text = to_string(value);
  if ((is_text(type.kind) && !type.is_uuid) || is_binary(type.kind))
    return cast_to_string(text, type);
  if (type.kind == TypeKind::bigint) {
    if (value.kind() == Value::Kind::text || value.kind() == Value::Kind::binary)
      return text_as_integer(text, type.is_unsigned);
    return {number_as_integer(value, type.is_unsigned), {}};
  }
  NearestValue nearest = nearest_value(value, {.name = "cast", .type = type}, {});
  if (!nearest.warning || nearest.warning->code == SqlErrorCode::out_of_range) return nearest;
  if (!is_temporal(type.kind) && !type.is_uuid)
    return {nearest.value,
            truncation_if(true, type.kind == TypeKind::decimal ? "DECIMAL" : "DOUBLE", text)};
  const std::string_view what = type.is_uuid                  ? "uuid"
                                : type.kind == TypeKind::time ? "time"
                                                              : "datetime";
  return {{},
          SqlWarning{"Warning", SqlErrorCode::incorrect_value,
                     format("Incorrect {} value: '{}'", what, text)}};
}

}  // namespace logquake::database
