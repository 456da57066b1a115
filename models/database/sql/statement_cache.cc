#include "models/database/sql/statement_cache.h"

#include <algorithm>

namespace logquake::database {
namespace {

bool is_row_of_parameters(const Insert& insert, std::size_t count) {
  return insert.rows.size() == 1 && insert.rows[0].size() == count &&
         std::ranges::all_of(insert.rows[0], [](const Expression& value) {
           return value.is_literal() && value.text == "?";
         });
}

}  // namespace

SqlResult<Statement> StatementCache::parse(std::string_view sql,
                                           std::span<const Value> parameters) {
  if (sql == sql_ && is_row_of_parameters(insert_, parameters.size())) {
    Insert insert = insert_;
    for (std::size_t at = 0; at < parameters.size(); ++at)
      insert.rows[0][at].nodes[0].literal = parameters[at];
    return Statement(std::move(insert));
  }
  auto statement = parse_statement(sql, parameters);
  const auto* insert = statement ? std::get_if<Insert>(&*statement) : nullptr;
  if (insert != nullptr && is_row_of_parameters(*insert, parameters.size())) {
    sql_ = sql;
    insert_ = *insert;
  }
  return statement;
}

}  // namespace logquake::database
