#include "models/database/sql/query_parser.h"

#include "models/database/sql/expression_parser.h"
#include "models/database/sql/select_parser.h"
#include "models/database/sql/statement_parts.h"
#include "sim/base/ascii.h"

namespace logquake::database {
namespace {

bool parse_assignments(TokenStream& in, std::vector<Assignment>& list) {
  do {
    Assignment assignment;
    if (!in.expect_name(assignment.column)) return false;
    while (in.take_symbol(".")) {
      assignment.qualifier += (assignment.qualifier.empty() ? "" : ".") + assignment.column;
      if (!in.expect_name(assignment.column)) return false;
    }
    if (!in.take_symbol(":=") && !in.expect_symbol("=")) return false;
    if (!in.take_word("DEFAULT") && !parse_expression(in, assignment.value)) return false;
    list.push_back(std::move(assignment));
  } while (in.take_symbol(","));
  return true;
}

bool parse_rows(TokenStream& in, Insert& insert) {
  do {
    if (!in.expect_symbol("(")) return false;
    InsertRow& row = insert.rows.emplace_back();
    if (in.take_symbol(")")) continue;
    do {
      Expression value;
      if (!in.take_word("DEFAULT") && !parse_expression(in, value)) return false;
      row.push_back(std::move(value));
    } while (in.take_symbol(","));
    if (!in.expect_symbol(")")) return false;
  } while (in.take_symbol(","));
  return true;
}

bool parse_filter(TokenStream& in, RowFilter& filter, bool is_of_a_join) {
  if (in.take_word("WHERE") && !parse_expression(in, filter.where)) return false;
  if (is_of_a_join && (in.peek_word("ORDER") || in.peek_word("LIMIT")))
    return in.refuse("ORDER BY and LIMIT in changes of joined tables");
  return parse_order_and_limit(in, filter, nullptr, false);
}

bool parse_column_list(TokenStream& in, Insert& insert) {
  insert.has_column_list = true;
  if (in.take_symbol(")")) return true;
  do {
    std::string column;
    if (!in.expect_name(column)) return false;
    if (in.take_symbol(".") && !in.expect_name(column)) return false;
    insert.columns.push_back(std::move(column));
  } while (in.take_symbol(","));
  return in.expect_symbol(")");
}

bool parse_returning(TokenStream& in, std::vector<SelectItem>& items) {
  if (!in.take_word("RETURNING")) return true;
  Select select;
  if (!parse_select_items(in, select)) return false;
  items = std::move(select.items);
  return select.aggregates.empty() ||
         in.fail(SqlError::of(SqlErrorCode::invalid_use_of_group_function,
                              "Invalid use of group function"));
}

/// "a, b.*" of a DELETE.
bool parse_targets(TokenStream& in, std::vector<TableName>& targets) {
  do {
    TableName& name = targets.emplace_back();
    if (!in.expect_name(name.table)) return false;
    while (in.take_symbol(".") && !in.take_symbol("*")) {
      name.database = std::move(name.table);
      if (!in.expect_name(name.table)) return false;
    }
  } while (in.take_symbol(","));
  return true;
}

}  // namespace

bool parse_select(TokenStream& in, Statement& statement) {
  std::shared_ptr<const Select> query;
  return parse_query(in, query) && give(statement, *query);
}

bool parse_insert(TokenStream& in, Statement& statement, bool replace) {
  Insert insert{.replace = replace};
  if (in.peek_word("LOW_PRIORITY") || in.peek_word("DELAYED") || in.peek_word("HIGH_PRIORITY"))
    return in.refuse("INSERT " + upper_case(in.peek().text));
  if (!replace) insert.ignore = in.take_word("IGNORE");
  in.take_word("INTO");
  if (!parse_table_name(in, insert.table)) return false;
  if (in.take_word("SET")) {
    std::vector<Assignment> list;
    if (!parse_assignments(in, list)) return false;
    insert.has_column_list = true;
    insert.rows.emplace_back();
    for (Assignment& assignment : list) {
      insert.columns.push_back(std::move(assignment.column));
      insert.rows.back().push_back(std::move(assignment.value));
    }
  } else {
    if (!is_at_query(in) && in.take_symbol("(") && !parse_column_list(in, insert)) return false;
    if (is_at_query(in)) {
      if (!parse_query(in, insert.select)) return false;
    } else if ((!in.take_word("VALUES") && !in.expect_word("VALUE")) || !parse_rows(in, insert)) {
      return false;
    }
  }
  if (in.take_word("ON")) {
    if (!in.expect_word("DUPLICATE") || !in.expect_word("KEY") || !in.expect_word("UPDATE"))
      return false;
    if (!parse_assignments(in, insert.on_duplicate)) return false;
  }
  if (!parse_returning(in, insert.returning)) return false;
  return give(statement, std::move(insert));
}

bool parse_update(TokenStream& in, Statement& statement) {
  Update update;
  if (in.peek_word("IGNORE") || in.peek_word("LOW_PRIORITY"))
    return in.refuse("UPDATE " + upper_case(in.peek().text));
  if (!parse_tables(in, update.from)) return false;
  if (update.from.size() == 1 && update.from.front().parts.empty()) {
    update.table = std::move(update.from.front().table);
    update.alias = std::move(update.from.front().alias);
    update.from.clear();
  }
  return in.expect_word("SET") && parse_assignments(in, update.assignments) &&
         parse_filter(in, update.filter, !update.from.empty()) &&
         give(statement, std::move(update));
}

bool parse_delete(TokenStream& in, Statement& statement) {
  Delete remove;
  if (in.peek_word("IGNORE") || in.peek_word("QUICK") || in.peek_word("LOW_PRIORITY"))
    return in.refuse("DELETE " + upper_case(in.peek().text));
  if (in.peek_word("HISTORY") && in.second().is_word("FROM")) return in.refuse("DELETE HISTORY");
  const bool begins_with_from = in.take_word("FROM");
  if (!parse_targets(in, remove.targets)) return false;
  if (begins_with_from && remove.targets.size() == 1 && !in.peek_word("USING")) {
    remove.table = std::move(remove.targets.front());
    remove.targets.clear();
  } else if (!in.expect_word(begins_with_from ? "USING" : "FROM") ||
             !parse_tables(in, remove.from)) {
    return false;
  }
  if (!parse_filter(in, remove.filter, !remove.from.empty())) return false;
  if (remove.from.empty() && !parse_returning(in, remove.returning)) return false;
  return give(statement, std::move(remove));
}

}  // namespace logquake::database
