#include "models/database/sql/definition_parser.h"

#include <algorithm>
#include <array>

#include "models/database/sql/account_parser.h"
#include "models/database/sql/alter_parser.h"
#include "models/database/sql/column_parser.h"
#include "models/database/sql/key_parser.h"
#include "models/database/sql/select_parser.h"
#include "models/database/sql/sequence_parser.h"
#include "models/database/sql/statement_parts.h"
#include "models/database/sql/table_options.h"
#include "models/database/sql/text_options.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

/// The columns and keys in their brackets.
bool parse_elements(TokenStream& in, CreateTable& create) {
  in.take();
  if (in.peek_word("LIKE")) return in.refuse("CREATE TABLE (LIKE ...)");
  do {
    const bool understood = is_at_constraint(in)
                                ? parse_constraint(in, create.constraints.emplace_back())
                                : parse_column(in, create.columns.emplace_back());
    if (!understood) return false;
  } while (in.take_symbol(","));
  return in.expect_symbol(")");
}

bool parse_create_table(TokenStream& in, Statement& statement, bool if_not_exists) {
  CreateTable create{.if_not_exists = if_not_exists};
  if (!parse_table_name(in, create.table)) return false;
  if (in.take_word("LIKE")) {
    CreateTableLike like{.table = create.table, .if_not_exists = if_not_exists};
    return parse_table_name(in, like.like) && give(statement, std::move(like));
  }
  if (in.peek().is_symbol("(") && !is_at_query(in) && !parse_elements(in, create)) return false;
  TextOptions text;
  while (!in.at_end() && !create.select) {
    in.take_symbol(",");
    bool found = false;
    if (!parse_table_option(in, create.options, text, found)) return false;
    if (found) continue;
    if (!in.take_word("AS") && !is_at_query(in)) return in.fail();
    if (!parse_query(in, create.select)) return false;
  }
  if (create.columns.empty() && create.constraints.empty() && !create.select) return in.fail();
  return parse_collation(in, text, create.options.collation) && give(statement, std::move(create));
}

/// ALGORITHM, DEFINER and SQL SECURITY, as dumps have them; they change no answer.
void skip_view_options(TokenStream& in) {
  if (!in.peek_word("ALGORITHM") && !in.peek_word("DEFINER") && !in.peek_word("SQL")) return;
  const auto is_at_kind = [&in] {
    return std::ranges::any_of(std::array{"VIEW", "TRIGGER", "PROCEDURE", "FUNCTION", "EVENT"},
                               [&in](const char* word) { return in.peek_word(word); });
  };
  while (!in.at_end() && !is_at_kind()) in.take();
}

bool parse_create_view(TokenStream& in, Statement& statement, bool or_replace) {
  CreateView create{.or_replace = or_replace};
  if (!parse_if_exists(in, create.if_not_exists, true) || !parse_table_name(in, create.view))
    return false;
  if (in.take_symbol("(")) {
    do {
      if (!in.expect_name(create.columns.emplace_back())) return false;
    } while (in.take_symbol(","));
    if (!in.expect_symbol(")")) return false;
  }
  if (!in.expect_word("AS")) return false;
  const std::size_t begin = in.peek().begin;
  std::shared_ptr<const Select> query;
  if (!parse_query(in, query)) return false;
  create.query = in.text_since(begin);
  return give(statement, std::move(create));
}

bool parse_table_names(TokenStream& in, std::vector<TableName>& names) {
  do {
    if (!parse_table_name(in, names.emplace_back())) return false;
  } while (in.take_symbol(","));
  if (!in.take_word("RESTRICT")) in.take_word("CASCADE");
  return true;
}

}  // namespace

bool parse_create(TokenStream& in, Statement& statement) {
  if (in.take_word("DATABASE") || in.take_word("SCHEMA")) {
    CreateDatabase create;
    if (!parse_if_exists(in, create.if_not_exists, true) || !in.expect_name(create.name))
      return false;
    TextOptions options;
    for (bool found = true; found;) {
      if (!parse_text_option(in, options, found)) return false;
    }
    return parse_collation(in, options, create.collation) && give(statement, std::move(create));
  }
  if (in.take_word("USER")) return parse_create_user(in, statement, false);
  if (in.take_word("SEQUENCE")) return parse_create_sequence(in, statement);
  if (in.take_word("TABLE")) {
    bool if_not_exists = false;
    return parse_if_exists(in, if_not_exists, true) &&
           parse_create_table(in, statement, if_not_exists);
  }
  if (in.peek_word("INDEX") || in.peek_word("UNIQUE") || in.peek_word("FULLTEXT"))
    return parse_create_index(in, statement);
  const bool or_replace = in.take_word("OR");
  if (or_replace && !in.expect_word("REPLACE")) return false;
  skip_view_options(in);
  if (in.take_word("VIEW")) return parse_create_view(in, statement, or_replace);
  if (or_replace) {
    if (in.take_word("USER")) return parse_create_user(in, statement, true);
    return in.refuse(format("CREATE OR REPLACE {}", in.peek().text));
  }
  if (in.peek_word("TEMPORARY") || in.peek_word("TRIGGER") || in.peek_word("PROCEDURE") ||
      in.peek_word("FUNCTION") || in.peek_word("EVENT") || in.peek_word("ROLE") ||
      in.peek_word("SPATIAL")) {
    return in.refuse(format("CREATE {}{}", upper_case(in.peek().text),
                            in.peek_word("TEMPORARY") ? " TABLE" : ""));
  }
  return in.fail();
}

bool parse_drop(TokenStream& in, Statement& statement) {
  if (in.take_word("DATABASE") || in.take_word("SCHEMA")) {
    DropDatabase drop;
    return parse_if_exists(in, drop.if_exists, false) && in.expect_name(drop.name) &&
           give(statement, std::move(drop));
  }
  if (in.take_word("INDEX")) return parse_drop_index(in, statement);
  if (in.take_word("VIEW")) {
    DropView drop;
    return parse_if_exists(in, drop.if_exists, false) && parse_table_names(in, drop.views) &&
           give(statement, std::move(drop));
  }
  if (in.peek_word("TEMPORARY") || in.peek_word("TRIGGER") || in.peek_word("PROCEDURE") ||
      in.peek_word("ROLE") || in.peek_word("FUNCTION") || in.peek_word("EVENT")) {
    return in.refuse(
        format("DROP {}{}", upper_case(in.peek().text), in.peek_word("TEMPORARY") ? " TABLE" : ""));
  }
  if (in.take_word("USER")) return parse_drop_user(in, statement);
  DropTable drop{.only_sequences = in.take_word("SEQUENCE")};
  if (!drop.only_sequences && !in.take_word("TABLES") && !in.expect_word("TABLE")) return false;
  return parse_if_exists(in, drop.if_exists, false) && parse_table_names(in, drop.tables) &&
         give(statement, std::move(drop));
}

bool parse_rename(TokenStream& in, Statement& statement) {
  if (in.peek_word("USER")) return in.refuse("RENAME USER");
  if (!in.take_word("TABLES") && !in.expect_word("TABLE")) return false;
  RenameTables rename;
  do {
    auto& [from, to] = rename.renames.emplace_back();
    if (!parse_table_name(in, from) || !in.expect_word("TO") || !parse_table_name(in, to))
      return false;
  } while (in.take_symbol(","));
  return give(statement, std::move(rename));
}

bool parse_truncate(TokenStream& in, Statement& statement) {
  in.take_word("TABLE");
  TruncateTable truncate;
  return parse_table_name(in, truncate.table) && give(statement, std::move(truncate));
}

}  // namespace logquake::database
