// Rows as facts show them: their columns, and whether one became another on a route.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/database/facts.h"
#include "scenarios/connect/plan/row_route.h"
#include "scenarios/connect/views/carried_value.h"

namespace logquake::scenario {

/// Null where the row has none of that name, in whatever case.
const database::ColumnImage* find_column(const database::RowImage& row, std::string_view name);

/// "id=17;name=a;", in the order of the names.
std::string image_of(const database::RowImage& row);

/// What was lost of `sent` where it became `found`; nothing where `found` is another row. The column
/// `except` is left aside.
std::optional<std::vector<Limit>> losses_on(const RowRoute& route, const database::RowImage& sent,
                                            const database::RowImage& found,
                                            std::string_view except = {});

}  // namespace logquake::scenario
