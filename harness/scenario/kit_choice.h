// Which kit a scenario file is of.
#pragma once

#include "harness/document/table_reader.h"
#include "harness/scenario/catalog.h"

namespace logquake::scenario {

/// The kit that the file names, or whose keys it uses, or the only one there is. Null after a
/// problem.
const Kit* choose_kit(TableReader& root, const Catalog& catalog);

}  // namespace logquake::scenario
