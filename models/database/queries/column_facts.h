// What DESCRIBE and information_schema both say of a column.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "models/database/values/schema.h"

namespace logquake::database {

/// PRI, UNI or MUL: the best key that the column begins, or is part of.
std::string_view key_mark(const TableSchema& schema, std::size_t column);
/// "auto_increment", "on update current_timestamp()", or nothing.
std::string extra_text(const Column& column);

}  // namespace logquake::database
