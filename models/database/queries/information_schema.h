// The tables of information_schema that say what there is, with those of their columns that do not
// depend on how InnoDB stores it. Source: C-DB-84.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "models/database/storage/engine.h"
#include "models/database/wire/result_set.h"

namespace logquake::database {

/// The table of that name, in any case. Errors: 1235 for those that are not modelled.
SqlResult<ResultSet> information_table(Engine& engine, const std::string& name);
/// USER_VARIABLES, from the values by "@name".
ResultSet user_variables_table(const std::map<std::string, Value>& variables);
/// SHOW INDEX.
ResultSet show_indexes(const Table& table);
/// Of a database's tables and views, by their names; valid until the next definition.
std::vector<const TableSchema*> schemas_of(Engine& engine, const std::string& database);

/// SHOW TABLE STATUS.
ResultSet table_status(Engine& engine, const std::string& database);

}  // namespace logquake::database
