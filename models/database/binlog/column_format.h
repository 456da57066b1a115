// How a binary log packs the values of each type. Source: MariaDB, "Rows_event_v1".
#pragma once

#include <cstdint>
#include <string_view>

#include "models/database/binlog/event.h"
#include "models/database/values/byte_stream.h"
#include "models/database/values/schema.h"

namespace logquake::database {

/// `character_set` is the column's own, or its table's.
ColumnFormat format_of(const Column& column, std::string_view character_set);
/// How many bytes of ColumnFormat::details a table map has for the type.
std::size_t details_size(std::uint8_t type);

/// A stored value that is not NULL.
void pack(ByteWriter& out, const Value& value, const Column& column, const ColumnFormat& format,
          std::string_view character_set);
/// What the bytes are to one who takes `column` for their column: the log tells their length, and
/// the reader must know signs, members and character sets.
Value unpack(ByteReader& in, const Column& column, const ColumnFormat& format,
             std::string_view character_set);

}  // namespace logquake::database
