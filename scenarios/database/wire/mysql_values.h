// Values in MariaDB's client protocol: as text, and in the binary form of prepared statements.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "models/database/values/byte_stream.h"
#include "models/database/wire/result_set.h"

namespace logquake::database::door {

/// What the protocol calls a type.
enum class FieldType : std::uint8_t {
  old_decimal = 0,
  int8 = 1,
  int16 = 2,
  int32 = 3,
  single = 4,
  real = 5,
  null = 6,
  timestamp = 7,
  int64 = 8,
  int24 = 9,
  date = 10,
  time = 11,
  datetime = 12,
  year = 13,
  bit = 16,
  decimal = 246,
  tiny_blob = 249,
  blob = 252,
  varchar = 253,
  character = 254,
};
FieldType field_type_of(TypeKind kind);

Bytes text_row(const Row& row);
Bytes binary_row(const Row& row, const std::vector<ResultColumn>& columns);

struct ParameterType {
  FieldType type{};
  bool is_unsigned = false;
};
/// Fails `in` where the bytes are no such value.
Value take_parameter(ByteReader& in, ParameterType type);

}  // namespace logquake::database::door
