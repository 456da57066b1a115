// The names that `list` and `schema` print, which shell completion offers too.
#pragma once

#include <string>
#include <vector>

#include "commands/cli/item_list.h"
#include "harness/scenario/catalog.h"

namespace logquake::scenario {

/// Empty for an unknown kind.
std::vector<Item> listed_items(const std::string& what, const Catalog& catalog);

std::vector<std::string> all_schema_names();

}  // namespace logquake::scenario
