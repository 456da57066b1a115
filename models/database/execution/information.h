// SHOW, and what drivers ask about databases and tables without SQL.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "models/database/rows/statement_context.h"
#include "models/database/sql/statement.h"
#include "models/database/wire/result_set.h"

namespace logquake::database {

/// Errors: 1046, 1049, 1146; 1235 for variables that this model has no value of.
SqlResult<ResultSet> show(StatementContext& session, const Show& show);

// Source: C-DB-89.
std::vector<std::string> database_names(const Engine& engine);
/// In name order. Errors: 1046, 1049.
SqlResult<std::vector<std::string>> table_names(const StatementContext& session,
                                                const std::string& database);
/// Of the tables whose names match the LIKE pattern.
std::vector<ColumnInfo> column_infos(Engine& engine, const std::string& database,
                                     std::string_view pattern);
/// The columns of the primary key; empty without one. Errors: 1146.
SqlResult<std::vector<std::string>> primary_key(Engine& engine, const std::string& database,
                                                const std::string& table);

}  // namespace logquake::database
