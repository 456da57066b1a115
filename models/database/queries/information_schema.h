// The tables of information_schema that say what there is, with those of their columns that do not
// depend on how InnoDB stores it. Source: C-DB-84.
#pragma once

#include <string>
#include <vector>

#include "models/database/storage/engine.h"
#include "models/database/wire/result_set.h"

namespace logquake::database {

/// SCHEMATA, TABLES, COLUMNS, STATISTICS, TRIGGERS, TABLE_CONSTRAINTS or KEY_COLUMN_USAGE, in any case.
/// Errors: 1235 for all others.
SqlResult<ResultSet> information_table(Engine& engine, const std::string& name);
/// SHOW INDEX.
ResultSet show_indexes(const Table& table);
/// Of a database's tables and views, by their names; valid until the next definition.
std::vector<const TableSchema*> schemas_of(Engine& engine, const std::string& database);

/// SHOW TABLE STATUS.
ResultSet table_status(Engine& engine, const std::string& database);

}  // namespace logquake::database
