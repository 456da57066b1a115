#include "models/database/execution/table_from_query.h"

#include <algorithm>
#include <utility>

#include "models/database/definitions/definitions.h"
#include "models/database/execution/insert_statement.h"
#include "models/database/queries/query.h"
#include "models/database/sql/table_definition.h"
#include "models/database/values/conversion.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

/// A stored column keeps its default, but neither its keys nor AUTO_INCREMENT.
ColumnDefinition definition_for(Engine& engine, const ResultColumn& selected) {
  Column column{selected.label, selected.type, selected.is_nullable};
  if (column.type.kind == TypeKind::null) column.type = {.kind = TypeKind::binary};
  const Table* table = engine.find(selected.database, selected.table);
  if (const auto place =
          table == nullptr ? std::nullopt : table->schema().find_column(selected.name)) {
    const Column& stored = table->schema().columns[*place];
    column.default_value = stored.is_auto_increment
                               ? ColumnDefault{ColumnDefault::Kind::literal, Value::integer(0)}
                               : stored.default_value;
    column.on_update_current_timestamp = stored.on_update_current_timestamp;
    column.comment = stored.comment;
    if (stored.is_generated()) column.default_value = {};
  }
  const bool has_default = column.default_value.kind != ColumnDefault::Kind::none;
  return {.column = std::move(column), .has_default = has_default};
}

/// The columns that only the statement defines come first.
CreateTable with_columns(Engine& engine, CreateTable create,
                         const std::vector<ResultColumn>& selected) {
  create.select = nullptr;
  std::vector<ColumnDefinition> following;
  for (const ResultColumn& column : selected) {
    const auto own = std::ranges::find_if(create.columns, [&column](const ColumnDefinition& each) {
      return same_name(each.column.name, column.label);
    });
    following.push_back(own == create.columns.end() ? definition_for(engine, column) : *own);
    if (own != create.columns.end()) create.columns.erase(own);
  }
  create.columns.insert(create.columns.end(), following.begin(), following.end());
  return create;
}

}  // namespace

SqlResult<ResultSet> create_table_from_query(StatementContext& session, const CreateTable& create) {
  Engine& engine = session.engine;
  session.transaction.commit();
  const auto database = session.database_of(create.table);
  if (!database) return database.error();
  auto found = select_rows(session, *create.select);
  session.transaction.commit();
  if (!found) return found;
  if (auto status = check_copy_size(session, found->rows.size()); !status.ok())
    return status.error();
  CreateTable plain = with_columns(engine, create, found->columns);
  if (plain.options.collation.empty()) plain.options.collation = engine.collation_of(*database);
  std::vector<SqlError> notes;
  const auto schema = schema_of(plain, *database, notes);
  if (!schema) return schema.error();
  const std::string name = format("{}.{}", quoted_name(*database), quoted_name(schema->name));
  const bool was_there = engine.find(*database, schema->name) != nullptr;
  // What is logged must make the same table again, whatever the query would find then.
  const std::string text =
      create_text(*schema, plain.options.auto_increment, engine.settings().character_set);
  session.sql = format("CREATE TABLE IF NOT EXISTS {}{}", name, text.substr(text.find(" (\n")));
  if (auto made = define(session, plain); !made || was_there) return made;

  Insert insert{.table = create.table, .has_column_list = true};
  for (const ResultColumn& column : found->columns) insert.columns.push_back(column.label);
  for (Row& row : found->rows) {
    InsertRow& values = insert.rows.emplace_back();
    for (Value& value : row) values.push_back(Expression::of(std::move(value)));
  }
  auto inserted = InsertStatement(session, std::move(insert)).execute();
  session.transaction.commit();
  if (inserted) return create.options.is_sequence ? ResultSet{} : *inserted;
  session.sql = "DROP TABLE IF EXISTS " + name;
  if (auto dropped = define(session, DropTable{{create.table}, true}); !dropped) return dropped;
  return inserted;
}

}  // namespace logquake::database
