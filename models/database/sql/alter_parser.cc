#include "models/database/sql/alter_parser.h"

#include "models/database/sql/account_parser.h"
#include "models/database/sql/column_parser.h"
#include "models/database/sql/key_parser.h"
#include "models/database/sql/statement_parts.h"
#include "models/database/sql/table_options.h"
#include "models/database/sql/text_options.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

using Change = TableChange::Kind;

bool keep(AlterTable& alter, TableChange change) {
  alter.changes.push_back(std::move(change));
  return true;
}

bool parse_place(TokenStream& in, TableChange& change) {
  change.is_first = in.take_word("FIRST");
  return change.is_first || !in.take_word("AFTER") || in.expect_name(change.after);
}

bool parse_added(TokenStream& in, AlterTable& alter) {
  const bool says_column = in.take_word("COLUMN");
  if (!says_column && is_at_constraint(in)) {
    Constraint given;
    if (!parse_constraint(in, given)) return false;
    alter.changes.push_back({.kind = Change::add_constraint, .constraint = std::move(given)});
    return true;
  }
  TableChange change{.kind = Change::add_column};
  if (!parse_if_exists(in, change.if_exists, true)) return false;
  if (!in.take_symbol("(")) {
    return parse_column(in, change.column) && parse_place(in, change) &&
           keep(alter, std::move(change));
  }
  do {
    TableChange next{.kind = Change::add_column, .if_exists = change.if_exists};
    if (!parse_column(in, next.column)) return false;
    alter.changes.push_back(std::move(next));
  } while (in.take_symbol(","));
  return in.expect_symbol(")");
}

bool parse_dropped(TokenStream& in, AlterTable& alter) {
  TableChange change{.kind = Change::drop_column};
  if (in.take_word("PRIMARY")) {
    change.kind = Change::drop_key;
    change.name = "PRIMARY";
    return in.expect_word("KEY") && keep(alter, std::move(change));
  }
  if (in.take_word("KEY") || in.take_word("INDEX")) {
    change.kind = Change::drop_key;
  } else if (in.take_word("FOREIGN")) {
    change.kind = Change::drop_foreign_key;
    if (!in.expect_word("KEY")) return false;
  } else if (in.take_word("CONSTRAINT")) {
    change.kind = Change::drop_constraint;
  } else {
    in.take_word("COLUMN");
  }
  if (!parse_if_exists(in, change.if_exists, false) || !in.expect_name(change.name)) return false;
  if (!in.take_word("RESTRICT")) in.take_word("CASCADE");
  return keep(alter, std::move(change));
}

bool parse_change(TokenStream& in, AlterTable& alter) {
  if (in.take_word("ADD")) return parse_added(in, alter);
  if (in.take_word("DROP")) return parse_dropped(in, alter);
  TableChange change{.kind = Change::change_column};
  if (in.take_word("MODIFY")) {
    in.take_word("COLUMN");
    if (!parse_if_exists(in, change.if_exists, false) || !parse_column(in, change.column))
      return false;
    change.name = change.column.column.name;
    return parse_place(in, change) && keep(alter, std::move(change));
  }
  if (in.take_word("CHANGE")) {
    in.take_word("COLUMN");
    return parse_if_exists(in, change.if_exists, false) && in.expect_name(change.name) &&
           parse_column(in, change.column) && parse_place(in, change) &&
           keep(alter, std::move(change));
  }
  if (in.take_word("ALTER")) {
    in.take_word("COLUMN");
    change.kind = Change::set_default;
    if (!in.expect_name(change.name)) return false;
    change.column.column.name = change.name;
    if (in.take_word("DROP")) return in.expect_word("DEFAULT") && keep(alter, std::move(change));
    if (!in.expect_word("SET") || !in.expect_word("DEFAULT")) return false;
    // The type that the value must fit is known to the table alone.
    change.column.column.type = {.kind = TypeKind::longtext, .length = INT32_MAX};
    return parse_column_default(in, change.column) && keep(alter, std::move(change));
  }
  if (in.take_word("RENAME")) {
    if (in.take_word("INDEX") || in.take_word("KEY")) {
      change.kind = Change::rename_key;
      return in.expect_name(change.name) && in.expect_word("TO") &&
             in.expect_name(std::get<KeyDefinition>(change.constraint).name) &&
             keep(alter, std::move(change));
    }
    if (!in.take_word("COLUMN")) return in.refuse("RENAME TO beside other changes");
    change.kind = Change::rename_column;
    return in.expect_name(change.name) && in.expect_word("TO") &&
           in.expect_name(change.column.column.name) && keep(alter, std::move(change));
  }
  if (in.take_word("DISABLE") || in.take_word("ENABLE"))
    return in.expect_word("KEYS");  // InnoDB has no such option and does nothing
  if (in.take_word("FORCE")) return true;
  if (in.take_word("ALGORITHM") || in.take_word("LOCK")) {
    std::string way;
    in.take_symbol("=");
    return in.take_word("DEFAULT") || in.expect_name(way);
  }
  if (in.second().is_word("TO") && in.take_word("CONVERT"))
    alter.converts_columns = in.take_word("TO");
  if (in.peek_word("CONVERT") || in.peek_word("ORDER") || in.peek_word("PARTITION"))
    return in.refuse(format("ALTER TABLE ... {}", in.peek().text));
  bool found = false;
  do {
    if (in.peek_word("SEQUENCE")) return in.refuse("ALTER TABLE ... SEQUENCE");
    if (!parse_table_option(in, alter.options, alter.text, found) || !found) return in.fail();
  } while (!in.at_end() && !in.peek().is_symbol(","));
  return true;
}

bool parse_alter_database(TokenStream& in, Statement& statement) {
  AlterDatabase alter;
  if (!in.peek_word("CHARACTER") && !in.peek_word("CHARSET") && !in.peek_word("COLLATE") &&
      !in.peek_word("DEFAULT"))
    in.take_name(alter.name);
  TextOptions options;
  for (bool found = true; found;) {
    if (!parse_text_option(in, options, found)) return false;
  }
  return parse_collation(in, options, alter.collation) && give(statement, std::move(alter));
}

}  // namespace

bool parse_alter(TokenStream& in, Statement& statement) {
  if (in.take_word("USER")) return parse_alter_user(in, statement);
  if (in.take_word("DATABASE") || in.take_word("SCHEMA"))
    return parse_alter_database(in, statement);
  in.take_word("IGNORE");
  if (!in.take_word("TABLE")) {
    if (in.peek().kind == Token::Kind::word && !in.at_end())
      return in.refuse(format("ALTER {}", in.peek().text));
    return in.fail();
  }
  AlterTable alter;
  if (!parse_if_exists(in, alter.if_exists, false) || !parse_table_name(in, alter.table))
    return false;
  if (in.at_end()) return give(statement, std::move(alter));
  const Token what = in.second();
  if (!what.is_word("COLUMN") && !what.is_word("INDEX") && !what.is_word("KEY") &&
      in.take_word("RENAME")) {
    if (!in.take_word("TO")) in.take_word("AS");
    TableName to;
    if (!parse_table_name(in, to)) return false;
    if (!in.at_end()) return in.refuse("RENAME TO beside other changes");
    return give(statement, RenameTables{{{alter.table, to}}, alter.if_exists});
  }
  do {
    if (!parse_change(in, alter)) return false;
  } while (in.take_symbol(","));
  return parse_collation(in, alter.text, alter.options.collation) &&
         give(statement, std::move(alter));
}

bool parse_create_index(TokenStream& in, Statement& statement) {
  AlterTable alter;
  KeyDefinition key;
  key.is_fulltext = in.take_word("FULLTEXT");
  key.is_unique = !key.is_fulltext && in.take_word("UNIQUE");
  if (!in.expect_word("INDEX") || !parse_if_exists(in, key.if_not_exists, true) ||
      !in.expect_name(key.name) || !parse_key_options(in, key) || !in.expect_word("ON") ||
      !parse_table_name(in, alter.table) || !parse_key_columns(in, key) ||
      !parse_key_options(in, key)) {
    return false;
  }
  alter.changes.push_back({.kind = Change::add_constraint, .constraint = std::move(key)});
  return give(statement, std::move(alter));
}

bool parse_drop_index(TokenStream& in, Statement& statement) {
  AlterTable alter;
  TableChange change{.kind = Change::drop_key};
  return parse_if_exists(in, change.if_exists, false) && in.expect_name(change.name) &&
         in.expect_word("ON") && parse_table_name(in, alter.table) &&
         keep(alter, std::move(change)) && give(statement, std::move(alter));
}

}  // namespace logquake::database
