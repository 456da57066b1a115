// The columns that Debezium's JDBC sink makes of fields, and what it writes into them. Pure. Source:
// Debezium 2.7.0 on MariaDB, as testdata/changes.answers has it.
#pragma once

#include <string>

#include "models/connect/data/schema.h"
#include "models/database/values/value.h"

namespace logquake::connect {

/// "bigint DEFAULT 7 NULL". Errors: connect, for a struct, a list or a map.
Result<std::string> sink_column_of(const Schema& schema, bool is_key);

/// A null is its schema's default. Times are in UTC.
database::Value sink_value_of(const SchemaAndValue& data);

}  // namespace logquake::connect
