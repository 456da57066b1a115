// A table's structure as a record of the schema change topic tells it. Source: C-DBZ-57.
#pragma once

#include "models/connect/cdc/table_structures.h"
#include "models/connect/data/schema.h"

namespace logquake::connect {

/// The field `tableChanges`.
SchemaAndValue table_changes_of(const StructureChange& change);

}  // namespace logquake::connect
