// What a row holds, as one text that is the same whoever says it: for runs in which no number names
// the row.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace logquake::report {

/// Of a database's row (a list of columns with their values) and of a record made of it
/// (`Struct{id=1,name=Kim}`): "id=1,name=Kim". Empty columns are left out, times count in
/// milliseconds, and 1.0 is 1, for records know no better. Nothing for any other text.
std::optional<std::string> row_content(std::string_view value);

}  // namespace logquake::report
