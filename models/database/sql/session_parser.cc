#include "models/database/sql/session_parser.h"

#include <algorithm>
#include <cstdint>
#include <limits>

#include "models/database/sql/account_parser.h"
#include "models/database/sql/binlog_parser.h"
#include "models/database/sql/expression_parser.h"
#include "models/database/sql/replica_parser.h"
#include "models/database/sql/statement_parts.h"
#include "models/database/sql/text_options.h"
#include "models/database/values/character_sets.h"

namespace logquake::database {
namespace {

bool parse_set_transaction(TokenStream& in, Statement& statement, SetTransaction::Scope scope) {
  in.take();  // TRANSACTION
  SetTransaction set{.scope = scope};
  do {
    if (in.take_word("ISOLATION")) {
      if (!in.expect_word("LEVEL")) return false;
      if (in.take_word("READ")) {
        const bool committed = in.take_word("COMMITTED");
        if (!committed && !in.expect_word("UNCOMMITTED")) return false;
        set.isolation = committed ? Isolation::read_committed : Isolation::read_uncommitted;
      } else if (in.take_word("REPEATABLE")) {
        if (!in.expect_word("READ")) return false;
        set.isolation = Isolation::repeatable_read;
      } else {
        if (!in.expect_word("SERIALIZABLE")) return false;
        set.isolation = Isolation::serializable;
      }
    } else {
      if (!in.expect_word("READ")) return false;
      set.read_only = in.take_word("ONLY");
      if (!*set.read_only && !in.expect_word("WRITE")) return false;
    }
  } while (in.take_symbol(","));
  return give(statement, std::move(set));
}

bool parse_set_names(TokenStream& in, Statement& statement, bool keeps_connection) {
  SetNames names{.keeps_connection = keeps_connection};
  const Token::Kind kind = in.peek().kind;
  if (kind != Token::Kind::word && kind != Token::Kind::text && kind != Token::Kind::name)
    return in.fail();
  if (in.take_word("DEFAULT")) return give(statement, std::move(names));
  auto character_set = character_set_named(in.peek().text);
  if (!character_set) return in.fail_here(character_set.error());
  in.take();
  TextOptions options{.character_set = std::move(*character_set), .collation = {}};
  bool found = false;
  if (in.peek_word("COLLATE") && !parse_text_option(in, options, found)) return false;
  names.character_set = options.character_set;
  return parse_collation(in, options, names.collation) && give(statement, std::move(names));
}

/// "FROM t", "IN t FROM db".
bool parse_shown_table(TokenStream& in, TableName& name) {
  if ((!in.take_word("FROM") && !in.expect_word("IN")) || !parse_table_name(in, name)) return false;
  return (!in.take_word("FROM") && !in.take_word("IN")) || in.expect_name(name.database);
}

}  // namespace

bool parse_begin(TokenStream& in, Statement& statement) {
  in.take();  // START
  if (is_at_replica(in)) return parse_replica_command(in, statement, ReplicaCommand::What::start);
  if (!in.expect_word("TRANSACTION")) return false;
  Begin begin;
  if (in.at_end()) return give(statement, begin);
  do {
    if (in.take_word("WITH")) {
      begin.consistent_snapshot = true;
      if (!in.expect_word("CONSISTENT") || !in.expect_word("SNAPSHOT")) return false;
    } else {
      if (!in.expect_word("READ")) return false;
      begin.read_only = in.take_word("ONLY");
      if (!begin.read_only && !in.expect_word("WRITE")) return false;
    }
  } while (in.take_symbol(","));
  return give(statement, begin);
}

bool parse_rollback(TokenStream& in, Statement& statement) {
  Rollback rollback;
  in.take_word("WORK");
  if (in.take_word("TO")) {
    in.take_word("SAVEPOINT");
    if (!in.expect_name(rollback.savepoint)) return false;
  }
  return give(statement, std::move(rollback));
}

bool parse_set(TokenStream& in, Statement& statement) {
  using Scope = SetTransaction::Scope;

  if (in.take_word("CHARSET")) return parse_set_names(in, statement, true);
  if (in.take_word("CHARACTER"))
    return in.expect_word("SET") && parse_set_names(in, statement, true);
  if (in.peek_word("TRANSACTION")) return parse_set_transaction(in, statement, Scope::next);
  if (in.take_word("PASSWORD")) return parse_set_password(in, statement);
  if (in.peek_word("ROLE") || in.peek_word("DEFAULT")) return in.refuse("roles");
  SetVariables set;
  do {
    if (in.take_word("NAMES")) {
      if (!parse_set_names(in, statement, false)) return false;
      if (set.variables.empty() && in.at_end()) return true;
      set.names = std::get<SetNames>(statement);
      continue;
    }
    SetVariable variable;
    bool scoped = false;
    if (in.take_word("GLOBAL")) {
      variable.global = scoped = true;
    } else if (in.take_word("SESSION") || in.take_word("LOCAL")) {
      scoped = true;
    }
    if (scoped && set.variables.empty() && in.peek_word("TRANSACTION")) {
      return parse_set_transaction(in, statement, variable.global ? Scope::global : Scope::session);
    }
    if (!scoped && in.peek().kind == Token::Kind::variable) {
      std::string name = in.peek().text;
      in.take();
      if (name.starts_with("@@")) {
        name = name.substr(2);
        if (const auto point = name.find('.'); point != std::string::npos) {
          variable.global = same_name(name.substr(0, point), "global");
          name = name.substr(point + 1);
        }
      }
      variable.name = std::move(name);
    } else if (!scoped && in.take_symbol("@")) {
      variable.name = "@" + in.take().text;  // @'a name', @`a name`
    } else if (!in.expect_name(variable.name)) {
      return false;
    }
    if (!in.take_symbol("=") && !in.expect_symbol(":=")) return false;
    if (in.take_word("DEFAULT")) {
      // stays empty
    } else if (in.peek_word("ON") || in.peek_word("ALL") || in.peek_word("BINARY")) {
      variable.value = Expression::of(Value(in.take().text));  // reserved words that are values
    } else if (!parse_expression(in, variable.value)) {
      return false;
    }
    set.variables.push_back(std::move(variable));
  } while (in.take_symbol(","));
  return give(statement, std::move(set));
}

bool parse_describe(TokenStream& in, Statement& statement) {
  if (in.peek_word("SELECT") || in.peek_word("INSERT") || in.peek_word("UPDATE") ||
      in.peek_word("DELETE") || in.peek_word("EXTENDED") || in.peek_word("FORMAT")) {
    return in.refuse("EXPLAIN of a statement");
  }
  Show show{.what = Show::What::columns};
  if (!parse_table_name(in, show.table)) return false;
  show.has_like = in.peek().kind == Token::Kind::text;
  if (show.has_like) {
    show.like = in.take().text;
  } else {
    show.has_like = in.take_name(show.like);
  }
  return give(statement, std::move(show));
}

bool parse_flush(TokenStream& in, Statement& statement) {
  in.take_word("LOCAL");
  in.take_word("NO_WRITE_TO_BINLOG");
  if (in.take_word("BINARY") || in.peek_word("LOGS"))
    return in.expect_word("LOGS") && give(statement, BinlogCommand{BinlogCommand::What::flush});
  if (in.take_word("PRIVILEGES")) return give(statement, Nothing{.commits = true});
  if (!in.take_word("TABLES") && !in.take_word("TABLE"))
    return in.refuse("FLUSH " + in.peek().text);
  LockTables lock;
  while (!in.at_end() && !in.peek_word("WITH")) {
    if (!lock.to_read.empty() && !in.expect_symbol(",")) return false;
    if (!parse_table_name(in, lock.to_read.emplace_back())) return false;
  }
  if (!in.take_word("WITH")) return give(statement, Nothing{.commits = true});
  if (!in.expect_word("READ") || !in.expect_word("LOCK")) return false;
  return lock.to_read.empty() ? give(statement, LockEverything{})
                              : give(statement, std::move(lock));
}

bool parse_lock_tables(TokenStream& in, Statement& statement) {
  LockTables lock;
  if (!in.take_word("TABLES") && !in.expect_word("TABLE")) return false;
  do {
    TableName table;
    if (!parse_table_name(in, table)) return false;
    if (in.peek_word("AS")) return in.refuse("LOCK TABLES with an alias");
    if (in.take_word("READ")) {
      in.take_word("LOCAL");
      lock.to_read.push_back(std::move(table));
      continue;
    }
    in.take_word("LOW_PRIORITY");
    if (in.peek_word("CONCURRENT")) return in.refuse("WRITE CONCURRENT");
    if (!in.expect_word("WRITE")) return false;
    lock.tables.push_back(std::move(table));
  } while (in.take_symbol(","));
  return give(statement, std::move(lock));
}

bool parse_kill(TokenStream& in, Statement& statement) {
  Kill kill;
  if (!in.take_word("HARD")) in.take_word("SOFT");
  if (!in.take_word("CONNECTION")) kill.only_query = in.take_word("QUERY");
  if (in.peek_word("USER") || (kill.only_query && in.peek_word("ID")))
    return in.refuse("KILL USER and KILL QUERY ID");
  std::uint64_t connection = 0;
  if (!in.expect_unsigned(connection)) return false;
  kill.connection = static_cast<std::uint32_t>(
      std::min<std::uint64_t>(connection, std::numeric_limits<std::uint32_t>::max()));
  return give(statement, kill);
}

bool parse_show(TokenStream& in, Statement& statement) {
  using What = Show::What;
  if (in.peek_word("MASTER") || in.peek_word("BINARY") || in.peek_word("BINLOG"))
    return parse_show_binlog(in, statement);
  if (is_at_replica(in)) return parse_replica_command(in, statement, ReplicaCommand::What::status);
  Show show;
  const bool full = in.take_word("FULL");
  if (!full && (in.take_word("SESSION") || in.take_word("GLOBAL") || in.take_word("LOCAL"))) {
    if (!in.peek_word("VARIABLES") && !in.peek_word("STATUS")) return in.fail();
  }
  if (in.take_word("TABLES")) {
    show.what = full ? What::full_tables : What::tables;
    if ((in.take_word("FROM") || in.take_word("IN")) && !in.expect_name(show.table.database))
      return false;
  } else if (in.take_word("COLUMNS") || in.take_word("FIELDS")) {
    show.what = full ? What::full_columns : What::columns;
    if (!parse_shown_table(in, show.table)) return false;
  } else if (!full && (in.take_word("INDEX") || in.take_word("INDEXES") || in.take_word("KEYS"))) {
    show.what = What::indexes;
    if (!parse_shown_table(in, show.table)) return false;
  } else if (full) {
    return in.refuse("SHOW FULL " + in.peek().text);
  } else if (in.take_word("DATABASES") || in.take_word("SCHEMAS")) {
    show.what = What::databases;
  } else if (in.take_word("CREATE")) {
    show.what = What::create_table;
    if (in.take_word("DATABASE") || in.take_word("SCHEMA")) {
      show.what = What::create_database;
      return in.expect_name(show.table.database) && give(statement, std::move(show));
    }
    if (!in.take_word("TABLE")) return in.refuse("SHOW CREATE " + in.peek().text);
    return parse_table_name(in, show.table) && give(statement, std::move(show));
  } else if (in.take_word("TABLE")) {
    show.what = What::table_status;
    if (!in.expect_word("STATUS")) return false;
    if ((in.take_word("FROM") || in.take_word("IN")) && !in.expect_name(show.table.database))
      return false;
  } else if (in.take_word("GRANTS")) {
    show.what = What::grants;
    if (in.take_word("FOR") && !in.take_word("CURRENT_USER"))
      return in.refuse("SHOW GRANTS FOR another");
    return (!in.take_symbol("(") || in.expect_symbol(")")) && give(statement, std::move(show));
  } else if (in.take_word("VARIABLES")) {
    show.what = What::variables;
  } else if (in.take_word("STATUS")) {
    show.what = What::status;
  } else if (in.take_word("WARNINGS")) {
    show.what = What::warnings;
    return give(statement, std::move(show));
  } else {
    return in.at_end() ? in.fail() : in.refuse("SHOW " + in.peek().text);
  }
  if (in.take_word("LIKE")) {
    if (in.peek().kind != Token::Kind::text) return in.fail();
    show.has_like = true;
    show.like = in.take().text;
  } else if (in.take_word("WHERE") && !parse_expression(in, show.where)) {
    return false;
  }
  return give(statement, std::move(show));
}

}  // namespace logquake::database
