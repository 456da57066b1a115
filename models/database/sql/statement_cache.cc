#include "models/database/sql/statement_cache.h"

#include <algorithm>

#include "sim/base/hot.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

bool is_row_of_parameters(const Insert& insert, std::size_t count) {
  return insert.rows.size() == 1 && insert.rows[0].size() == count &&
         std::ranges::all_of(insert.rows[0], [](const Expression& value) {
           return value.is_literal() && value.text == "?";
         });
}

// Reads "'u1', 1)": strings without escapes and unsigned integers, up to the end of the statement.
LOGQUAKE_HOT std::optional<InsertRow> plain_row_of(std::string_view text) {
  InsertRow row;
  row.reserve(4);
  while (true) {
    const bool is_string = text.starts_with('\'');
    const auto end = is_string ? text.find('\'', 1) + 1 : text.find_first_not_of("0123456789");
    if (end == 0 || end >= text.size()) return std::nullopt;
    const auto spelling = text.substr(0, end);
    auto& value = row.emplace_back();
    value.text = spelling;
    auto& literal = value.nodes.emplace_back().literal;
    if (is_string && spelling.find('\\') == std::string_view::npos) {
      literal = Value(std::string(spelling.substr(1, end - 2)));
    } else if (const auto number = parse_number<std::int64_t>(spelling)) {
      literal = Value(*number);
    } else {
      return std::nullopt;
    }
    text.remove_prefix(end);
    if (text == ")") return row;
    if (!text.starts_with(',')) return std::nullopt;
    text.remove_prefix(text.starts_with(", ") ? 2 : 1);
  }
}

LOGQUAKE_HOT SqlResult<Statement> with_parameters(const Insert& insert,
                                                  std::span<const Value> parameters) {
  SqlResult<Statement> statement(std::in_place, insert);
  auto& row = std::get<Insert>(*statement).rows[0];
  for (std::size_t at = 0; at < parameters.size(); ++at) row[at].nodes[0].literal = parameters[at];
  return statement;
}

SqlResult<Statement> with_row(const Insert& insert, InsertRow row) {
  SqlResult<Statement> statement(std::in_place, insert);
  std::get<Insert>(*statement).rows.push_back(std::move(row));
  return statement;
}

}  // namespace

void StatementCache::remember_literals(std::string_view sql, const Insert& insert) {
  if (insert.rows.size() != 1 || !insert.on_duplicate.empty() || !insert.returning.empty()) return;
  const auto head = sql.substr(0, sql.rfind('(') + 1);
  // After these characters, the parenthesis may be in a string or a comment, or belong to SET.
  if (head.find_first_of("'\"#-/=?") != std::string_view::npos) return;
  const auto row = plain_row_of(sql.substr(head.size()));
  if (!row || !std::ranges::equal(*row, insert.rows[0], {}, &Expression::text, &Expression::text))
    return;
  head_ = head;
  without_row_ = insert;
  without_row_.rows.clear();
}

SqlResult<Statement> StatementCache::parse(std::string_view sql,
                                           std::span<const Value> parameters) {
  if (sql == sql_ && is_row_of_parameters(insert_, parameters.size())) {
    return with_parameters(insert_, parameters);
  }
  if (!head_.empty() && sql.starts_with(head_)) {
    if (auto row = plain_row_of(sql.substr(head_.size())))
      return with_row(without_row_, *std::move(row));
  }
  auto statement = parse_statement(sql, parameters);
  const auto* insert = statement ? std::get_if<Insert>(&*statement) : nullptr;
  if (insert != nullptr && is_row_of_parameters(*insert, parameters.size())) {
    sql_ = sql;
    insert_ = *insert;
  } else if (insert != nullptr) {
    remember_literals(sql, *insert);
  }
  return statement;
}

}  // namespace logquake::database
