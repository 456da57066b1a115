#include "models/database/sql/statement_parts.h"

namespace logquake::database {

bool parse_table_name(TokenStream& in, TableName& name) {
  if (!in.expect_name(name.table)) return false;
  if (!in.take_symbol(".")) return true;
  name.database = std::move(name.table);
  name.table.clear();
  if (in.peek().kind != Token::Kind::word) return in.expect_name(name.table);
  name.table = in.take().text;  // after a dot even a reserved word is a name
  return true;
}

bool parse_if_exists(TokenStream& in, bool& found, bool negated) {
  found = in.take_word("IF");
  if (!found) return true;
  return (!negated || in.expect_word("NOT")) && in.expect_word("EXISTS");
}

}  // namespace logquake::database
