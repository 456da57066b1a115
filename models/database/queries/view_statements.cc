#include "models/database/queries/view_statements.h"

#include <utility>

#include "models/database/queries/query.h"
#include "models/database/sql/parser.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

SqlResult<std::vector<Column>> view_columns(StatementContext& session, const CreateView& create) {
  auto statement = parse_statement(create.query);
  if (!statement) return statement.error();
  const auto query =
      BoundQuery::bind(session, std::get<Select>(std::move(*statement)), session.scope(nullptr));
  if (!query) return query.error();
  const std::vector<ResultColumn>& found = (*query)->columns();
  if (!create.columns.empty() && create.columns.size() != found.size()) {
    return SqlError::of(SqlErrorCode::view_column_count,
                        "View's SELECT and view's field list have different column counts");
  }
  TableSchema schema;
  for (const ResultColumn& column : found) {
    const std::string& name =
        create.columns.empty() ? column.label : create.columns[schema.columns.size()];
    if (schema.find_column(name))
      return SqlError::of(SqlErrorCode::duplicate_column_name,
                          format("Duplicate column name '{}'", name));
    schema.columns.push_back({name, column.type, column.is_nullable});
  }
  return std::move(schema.columns);
}

}  // namespace

SqlError invalid_view(const View& view) {
  return SqlError::of(SqlErrorCode::invalid_view,
                      format("View '{}' references invalid table(s) or column(s) or function(s) or "
                             "definer/invoker of view lack rights to use them",
                             view.schema.full_name()));
}

SqlStatus create_view(StatementContext& session, const CreateView& create) {
  Engine& engine = session.engine;
  const auto database = session.database_of(create.view);
  if (!database) return database.error();
  if (!engine.has_database(*database)) return unknown_database(*database);
  View view{
      {.database = *database, .name = create.view.table}, create.query, session.view.database};
  auto columns = view_columns(session, create);
  // A checkpoint makes a view again whose tables may have changed since.
  if (!columns && !session.is_replaying) return columns.error();
  if (columns) view.schema.columns = std::move(*columns);
  for (std::size_t at = view.schema.columns.size(); at < create.columns.size(); ++at)
    view.schema.columns.push_back({create.columns[at]});
  if (!session.is_replaying) session.begin_change();  // it may have waited
  const bool is_table = engine.find(*database, view.schema.name) != nullptr;
  if (is_table && create.or_replace)
    return SqlError::of(SqlErrorCode::wrong_object,
                        format("'{}' is not of type 'VIEW'", view.schema.full_name()));
  if (is_table ||
      (!create.or_replace && engine.find_view(*database, view.schema.name) != nullptr)) {
    const SqlError exists = SqlError::of(SqlErrorCode::table_exists,
                                         format("Table '{}' already exists", view.schema.name));
    if (!create.if_not_exists) return exists;
    session.note(exists);
    return {};
  }
  engine.set_view(std::move(view));
  return {};
}

SqlStatus drop_views(StatementContext& session, const DropView& drop) {
  std::vector<std::string> missing;
  for (const TableName& name : drop.views) {
    const auto database = session.database_of(name);
    if (!database) return database.error();
    if (session.engine.find_view(*database, name.table) == nullptr)
      missing.push_back(*database + "." + name.table);
    session.engine.drop_view(*database, name.table);
  }
  if (missing.empty()) return {};
  const SqlError unknown =
      SqlError::of(SqlErrorCode::unknown_view, format("Unknown VIEW: '{}'", joined(missing, ",")));
  if (!drop.if_exists) return unknown;
  session.note(unknown);
  return {};
}

}  // namespace logquake::database
