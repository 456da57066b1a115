#include "models/database/sql/key_parser.h"

#include "models/database/sql/expression_parser.h"
#include "models/database/sql/statement_parts.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

bool parse_names(TokenStream& in, std::vector<std::string>& names) {
  if (!in.expect_symbol("(")) return false;
  do {
    if (!in.expect_name(names.emplace_back())) return false;
  } while (in.take_symbol(","));
  return in.expect_symbol(")");
}

bool parse_key(TokenStream& in, KeyDefinition& key) {
  if (in.take_word("PRIMARY")) {
    key.is_primary = key.is_unique = true;
    if (!in.expect_word("KEY")) return false;
    std::string ignored;  // a primary key's name is always PRIMARY
    if (!in.peek().is_symbol("(") && !in.peek_word("USING")) in.take_name(ignored);
    key.name = "PRIMARY";
  } else {
    if (in.peek_word("SPATIAL")) return in.refuse("SPATIAL keys");
    key.is_fulltext = in.take_word("FULLTEXT");
    key.is_unique = !key.is_fulltext && in.take_word("UNIQUE");
    const bool said = in.take_word("KEY") || in.take_word("INDEX");
    if (!said && !key.is_unique && !key.is_fulltext) return in.fail();
    if (!parse_if_exists(in, key.if_not_exists, true)) return false;
    if (!in.peek().is_symbol("(") && !in.peek_word("USING")) in.take_name(key.name);
  }
  return parse_key_options(in, key) && parse_key_columns(in, key) && parse_key_options(in, key);
}

}  // namespace

bool is_at_constraint(const TokenStream& in) {
  return in.peek_word("PRIMARY") || in.peek_word("UNIQUE") || in.peek_word("KEY") ||
         in.peek_word("INDEX") || in.peek_word("CONSTRAINT") || in.peek_word("FOREIGN") ||
         in.peek_word("CHECK") || in.peek_word("FULLTEXT") || in.peek_word("SPATIAL");
}

bool parse_constraint(TokenStream& in, Constraint& constraint) {
  std::string name;
  if (in.take_word("CONSTRAINT")) in.take_name(name);
  if (in.take_word("FOREIGN")) {
    ForeignKey& key = constraint.emplace<ForeignKey>();
    if (!in.expect_word("KEY")) return false;
    if (!in.peek().is_symbol("(")) {
      std::string index;
      if (!in.expect_name(index)) return false;
      if (name.empty()) name = index;
    }
    key.name = std::move(name);
    return parse_names(in, key.columns) && in.expect_word("REFERENCES") &&
           parse_references(in, key);
  }
  if (in.take_word("CHECK")) {
    Check& check = constraint.emplace<Check>();
    check.name = std::move(name);
    return parse_condition(in, check.condition);
  }
  KeyDefinition& key = constraint.emplace<KeyDefinition>();
  key.name = std::move(name);
  return parse_key(in, key);
}

/// How a key is kept changes nothing that a statement can see.
bool parse_key_options(TokenStream& in, KeyDefinition& key) {
  while (true) {
    if (in.take_word("USING") || in.take_word("TYPE")) {
      if (!in.peek_word("BTREE") && !in.peek_word("HASH") && !in.peek_word("RTREE"))
        return in.fail();
      key.method = upper_case(in.take().text);
    } else if (in.take_word("COMMENT")) {
      if (in.peek().kind != Token::Kind::text) return in.fail();
      key.comment = in.take().text;
    } else if (in.take_word("KEY_BLOCK_SIZE")) {
      std::uint64_t size = 0;
      in.take_symbol("=");
      if (!in.expect_unsigned(size)) return false;
    } else if (!in.take_word("VISIBLE")) {
      return true;
    }
  }
}

bool parse_key_columns(TokenStream& in, KeyDefinition& key) {
  if (!in.expect_symbol("(")) return false;
  do {
    std::string column;
    if (!in.expect_name(column)) return false;
    std::uint64_t length = 0;
    if (in.take_symbol("(")) {
      if (!in.expect_unsigned(length) || !in.expect_symbol(")")) return false;
      if (length == 0) {
        return in.fail(
            SqlError::of(SqlErrorCode{1391}, format("Key part '{}' length cannot be 0", column)));
      }
    }
    if (in.peek_word("DESC") && key.is_primary) return in.refuse("descending primary keys");
    if (!in.take_word("ASC")) in.take_word("DESC");
    key.columns.push_back(std::move(column));
    key.lengths.push_back(length);
  } while (in.take_symbol(","));
  return in.expect_symbol(")");
}

bool parse_references(TokenStream& in, ForeignKey& key) {
  TableName parent;
  if (!parse_table_name(in, parent) || !parse_names(in, key.parent_columns)) return false;
  key.parent_database = std::move(parent.database);
  key.parent = std::move(parent.table);
  if (in.take_word("MATCH")) {  // read and of no effect, as in the real server
    if (!in.take_word("FULL") && !in.take_word("PARTIAL") && !in.expect_word("SIMPLE"))
      return false;
  }
  while (in.take_word("ON")) {
    const bool is_delete = in.take_word("DELETE");
    if (!is_delete && !in.expect_word("UPDATE")) return false;
    ForeignKey::Action& action = is_delete ? key.on_delete : key.on_update;
    if (in.take_word("RESTRICT")) {
      action = ForeignKey::Action::restrict;
    } else if (in.take_word("CASCADE")) {
      action = ForeignKey::Action::cascade;
    } else if (in.take_word("NO")) {
      action = ForeignKey::Action::no_action;
      if (!in.expect_word("ACTION")) return false;
    } else {
      if (!in.expect_word("SET")) return false;
      if (in.peek_word("DEFAULT")) return in.refuse("ON ... SET DEFAULT");
      action = ForeignKey::Action::set_null;
      if (!in.expect_word("NULL")) return false;
    }
  }
  return true;
}

bool parse_condition(TokenStream& in, std::string& text) {
  Expression value;
  if (!in.expect_symbol("(") || !parse_expression(in, value)) return false;
  text = std::move(value.text);
  return in.expect_symbol(")");
}

}  // namespace logquake::database
