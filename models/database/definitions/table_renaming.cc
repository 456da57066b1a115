#include "models/database/definitions/table_renaming.h"

#include <map>
#include <utility>
#include <vector>

#include "sim/base/format.h"

namespace logquake::database {

SqlStatus rename_tables(StatementContext& session, const RenameTables& rename) {
  using Name = LockedTables::Name;
  Engine& engine = session.engine;
  std::vector<std::pair<Name, Name>> steps;
  for (const auto& [from, to] : rename.renames) {
    const auto old_database = session.database_of(from);
    if (!old_database) return old_database.error();
    const auto new_database = session.database_of(to);
    if (!new_database) return new_database.error();
    if (engine.find_view(*old_database, from.table) != nullptr)
      return not_modelled("this statement on a view");
    steps.push_back({{*old_database, from.table}, {*new_database, to.table}});
    Table* table = engine.find(*old_database, from.table);
    if (table == nullptr) continue;  // an earlier step may give a table that name
    if (const auto claimed = session.claim_table(*table); !claimed) return claimed.error();
  }
  std::map<Name, bool> changed;  // whether a name is taken after the steps so far
  const auto is_taken = [&](const Name& name) {
    if (const auto found = changed.find(name); found != changed.end()) return found->second;
    return engine.find(name.first, name.second) != nullptr ||
           engine.find_view(name.first, name.second) != nullptr;
  };
  for (const auto& [from, to] : steps) {
    if (!is_taken(from))
      return SqlError::of(SqlErrorCode::table_missing,
                          format("Table '{}.{}' doesn't exist", from.first, from.second));
    if (is_taken(to))
      return SqlError::of(SqlErrorCode::table_exists,
                          format("Table '{}' already exists", to.second));
    if (!engine.has_database(to.first)) return unknown_database(to.first);
    changed[from] = false;
    changed[to] = true;
  }
  for (const auto& [from, to] : steps)
    engine.rename(*engine.find(from.first, from.second), to.first, to.second);
  return {};
}

}  // namespace logquake::database
