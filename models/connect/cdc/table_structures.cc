#include "models/connect/cdc/table_structures.h"

#include <algorithm>
#include <utility>

#include "models/database/execution/session.h"
#include "models/database/sql/parser.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

/// Without the structures.
std::vector<StructureChange> changes_by(const database::Statement& statement,
                                        const std::string& session, const std::string& ddl) {
  std::vector<StructureChange> changes;
  const auto add = [&](const database::TableName& name, std::string kind) {
    changes.push_back(
        {name.database.empty() ? session : name.database, name.table, ddl, std::move(kind)});
  };
  if (const auto* create = std::get_if<database::CreateTable>(&statement))
    add(create->table, "CREATE");
  if (const auto* like = std::get_if<database::CreateTableLike>(&statement))
    add(like->table, "CREATE");
  if (const auto* alter = std::get_if<database::AlterTable>(&statement))
    add(alter->table, upper_case(ddl).starts_with("ALTER") ? "ALTER" : "");  // not CREATE INDEX
  if (const auto* rename = std::get_if<database::RenameTables>(&statement)) {
    for (const auto& [from, to] : rename->renames) add(to, "ALTER");
  }
  if (const auto* drop = std::get_if<database::DropTable>(&statement)) {
    for (const database::TableName& name : drop->tables) {
      add(name, "DROP");
      changes.back().ddl =
          format("DROP TABLE {}{}.{}", drop->if_exists ? "IF EXISTS " : "",
                 database::quoted_name(changes.back().database), database::quoted_name(name.table));
    }
  }
  if (const auto* truncate = std::get_if<database::TruncateTable>(&statement)) {
    add(truncate->table, "");
    changes.back().is_truncation = true;
  }
  if (const auto* create = std::get_if<database::CreateDatabase>(&statement))
    add({create->name, {}}, "");
  if (const auto* alter = std::get_if<database::AlterDatabase>(&statement))
    add({alter->name, {}}, "");
  if (const auto* drop = std::get_if<database::DropDatabase>(&statement)) add({drop->name, {}}, "");
  if (const auto* use = std::get_if<database::Use>(&statement)) add({use->database, {}}, "");
  return changes;
}

}  // namespace

TableStructures::TableStructures() { begin_anew("utf8mb4"); }
TableStructures::~TableStructures() = default;

void TableStructures::begin_anew(std::string character_set) {
  engine_ = std::make_unique<database::Engine>(
      database::EngineSettings{.character_set = std::move(character_set)},
      database::EngineCarrier{.now = [] { return WallTime{}; }});
}

std::vector<StructureChange> TableStructures::apply(const std::string& database,
                                                    const std::string& ddl) {
  if (constexpr std::string_view first = "SET character_set_server="; ddl.starts_with(first)) {
    begin_anew(ddl.substr(first.size(), ddl.find(',') - first.size()));
    return {{.ddl = ddl}};
  }
  const auto statement = database::parse_statement(ddl);
  if (!statement) return {};
  std::vector<StructureChange> changes = changes_by(*statement, database, ddl);
  if (changes.empty()) return changes;
  // Leniently: the server has taken it, under whatever mode.
  (void)database::Session(*engine_, {.connection = 0, .database = {}})
      .execute_as(ddl, {.database = database,
                        .start = {},
                        .time_zone = {},
                        .mode = {},
                        .checks_foreign_keys = false});
  for (StructureChange& change : changes) {
    if (const auto* structure = find(change.database, change.table)) change.structure = *structure;
  }
  return changes;
}

const database::TableSchema* TableStructures::find(const std::string& database,
                                                   const std::string& table) const {
  const database::Table* found = engine_->find(database, table);
  return found == nullptr ? nullptr : &found->schema();
}

std::vector<const database::TableSchema*> TableStructures::tables() const {
  std::vector<const database::TableSchema*> all;
  for (const std::string& database : engine_->databases()) {
    for (const std::string& table : engine_->tables_of(database))
      all.push_back(find(database, table));
  }
  return all;
}

std::string TableStructures::definition_of(const std::string& database,
                                           const std::string& table) const {
  const auto shown = database::Session(*engine_, {.connection = 0, .database = {}})
                         .execute(format("SHOW CREATE TABLE {}.{}", database::quoted_name(database),
                                         database::quoted_name(table)));
  return to_string(shown.value().rows.front()[1]);
}

}  // namespace logquake::connect
