// Statements that change a PostgreSQL table's rows, derived from its definition.
#pragma once

#include "app/init/row_changes.h"
#include "models/postgres/storage/engine.h"

namespace logquake::scenario::init {

/// As row_changes().
Result<std::vector<std::string>> postgres_row_changes(postgres::Engine& engine,
                                                      const postgres::TableDefinition& table,
                                                      WantedChanges wanted);

/// `table` is "schema.table" outside the schema public.
postgres::CatalogObject postgres_table_named(const std::string& database, const std::string& table);
/// With its schema, and quotes where they are needed.
std::string postgres_table_sql(const postgres::CatalogObject& table);

}  // namespace logquake::scenario::init
