#include "models/database/sql/parser.h"

#include <algorithm>

#include "models/database/sql/account_parser.h"
#include "models/database/sql/alter_parser.h"
#include "models/database/sql/binlog_parser.h"
#include "models/database/sql/definition_parser.h"
#include "models/database/sql/expression_parser.h"
#include "models/database/sql/query_parser.h"
#include "models/database/sql/replica_parser.h"
#include "models/database/sql/select_parser.h"
#include "models/database/sql/session_parser.h"
#include "models/database/sql/statement_parser.h"
#include "models/database/sql/statement_parts.h"
#include "models/database/sql/unmodelled_syntax.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

bool parse_do(TokenStream& in, Statement& statement) {
  Select select{.discards_rows = true};
  return parse_select_items(in, select) && give(statement, std::move(select));
}

}  // namespace

SqlResult<Statement> parse_statement(std::string_view sql, std::span<const Value> parameters) {
  return StatementParser(sql, parameters).parse();
}

SqlResult<Expression> parse_expression(std::string_view text) {
  TokenStream in(text, {});
  Expression expression;
  if (!ExpressionParser(in, nullptr).parse(expression) || in.failed()) return in.error();
  if (in.peek().kind != Token::Kind::end) return in.lexer().syntax_error(in.peek().begin);
  return expression;
}

SqlResult<Statement> StatementParser::parse() {
  if (in_.at_end()) {
    if (in_.lexer().has_comment()) return Statement(Nothing{});
    return SqlError::of(SqlErrorCode::empty_query, "Query was empty");
  }
  bool understood = statement();
  if (understood) {
    in_.take_symbol(";");
    if (in_.peek().kind != Token::Kind::end) understood = in_.fail();
  }
  if (!understood || in_.failed()) return with_construct_named(in_.error(), in_.lexer().sql());
  return std::move(result_);
}

// Drivers set their query time-outs so. Only those are taken that no lock wait of the usual length
// reaches.
bool StatementParser::limited_statement() {
  constexpr std::uint64_t out_of_reach = 600;
  std::uint64_t seconds = 0;
  if (!in_.take_word("max_statement_time") || !in_.take_symbol("=") ||
      in_.peek().kind != Token::Kind::integer || !in_.expect_unsigned(seconds) ||
      seconds < out_of_reach || !in_.take_word("FOR") ||
      (in_.peek_word("SET") && in_.second().is_word("STATEMENT")))
    return in_.refuse("SET STATEMENT");
  return statement();
}

bool StatementParser::statement() {
  if (is_at_query(in_)) return parse_select(in_, result_);
  if (in_.take_word("INSERT")) return parse_insert(in_, result_, false);
  if (in_.take_word("REPLACE")) return parse_insert(in_, result_, true);
  if (in_.take_word("UPDATE")) return parse_update(in_, result_);
  if (in_.take_word("DELETE")) return parse_delete(in_, result_);
  if (in_.take_word("CREATE")) return parse_create(in_, result_);
  if (in_.take_word("ALTER")) return parse_alter(in_, result_);
  if (in_.take_word("DROP")) return parse_drop(in_, result_);
  if (in_.take_word("TRUNCATE")) return parse_truncate(in_, result_);
  if (in_.take_word("RENAME")) return parse_rename(in_, result_);
  if (in_.take_word("SHOW")) return parse_show(in_, result_);
  if (in_.take_word("SET"))
    return in_.take_word("STATEMENT") ? limited_statement() : parse_set(in_, result_);
  if (in_.take_word("BEGIN")) {
    in_.take_word("WORK");
    return give(result_, Begin{});
  }
  if (in_.peek_word("START")) return parse_begin(in_, result_);
  if (in_.take_word("COMMIT")) {
    in_.take_word("WORK");
    return give(result_, Commit{});
  }
  if (in_.take_word("ROLLBACK")) return parse_rollback(in_, result_);
  if (in_.take_word("SAVEPOINT")) {
    Savepoint savepoint;
    return in_.expect_name(savepoint.name) && give(result_, std::move(savepoint));
  }
  if (in_.take_word("RELEASE")) {
    ReleaseSavepoint release;
    return in_.expect_word("SAVEPOINT") && in_.expect_name(release.name) &&
           give(result_, std::move(release));
  }
  if (in_.take_word("USE")) {
    Use use;
    return in_.expect_name(use.database) && give(result_, std::move(use));
  }
  if (in_.take_word("KILL")) return parse_kill(in_, result_);
  if (in_.take_word("LOCK")) return parse_lock_tables(in_, result_);
  if (in_.take_word("UNLOCK")) {
    if (!in_.take_word("TABLES") && !in_.expect_word("TABLE")) return false;
    return give(result_, UnlockTables{});
  }
  if (in_.take_word("DESCRIBE") || in_.take_word("DESC") || in_.take_word("EXPLAIN"))
    return parse_describe(in_, result_);
  if (in_.take_word("GRANT")) return parse_grant(in_, result_);
  if (in_.take_word("FLUSH")) return parse_flush(in_, result_);
  if (in_.take_word("PURGE")) return parse_purge(in_, result_);
  if (in_.take_word("CHANGE")) return parse_change_master(in_, result_);
  if (in_.take_word("STOP")) return parse_replica_command(in_, result_, ReplicaCommand::What::stop);
  if (in_.take_word("RESET")) return parse_reset(in_, result_);
  if (in_.peek_word("DELIMITER")) {
    return in_.fail(in_.lexer().syntax_error(
        in_.peek().begin,
        "DELIMITER is a command of the command-line client: in a script, on a line of its own, "
        "followed by a character or text"));
  }
  if (in_.take_word("DO")) return parse_do(in_, result_);
  return in_.fail();
}

std::size_t count_parameters(std::string_view sql) {
  Lexer lexer(sql);
  std::size_t count = 0;
  for (Token token = lexer.next();
       token.kind != Token::Kind::end && token.kind != Token::Kind::broken; token = lexer.next())
    count += token.kind == Token::Kind::parameter ? 1 : 0;
  return count;
}

std::vector<ScriptPart> split_script(std::string_view script) {
  constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";
  const std::size_t start = script.starts_with(byte_order_mark) ? byte_order_mark.size() : 0;
  std::vector<ScriptPart> parts;
  Lexer lexer(script.substr(start));
  std::string delimiter = ";";
  lexer.set_delimiter(delimiter);
  std::size_t begin = 0;
  std::size_t finish = 0;
  bool empty = true;
  while (true) {
    const Token token = lexer.next();
    const bool at_end = token.kind == Token::Kind::end;
    if (at_end || token.is_symbol(delimiter)) {
      finish = std::max(finish, lexer.closed_at());
      if (!empty) parts.push_back({script.substr(start + begin, finish - begin), start + begin});
      empty = true;
      if (at_end) return parts;
      continue;
    }
    if (empty && token.is_word("DELIMITER")) {
      // A command to the client, up to the end of its line.
      std::string_view given = lexer.take_line();
      constexpr std::string_view blanks = " \t\r";
      given.remove_prefix(std::min(given.find_first_not_of(blanks), given.size()));
      given = given.substr(0, given.find_first_of(blanks));
      if (given.empty()) {
        // Left to the parser, which says what is missing.
        parts.push_back(
            {script.substr(start + token.begin, token.finish - token.begin), start + token.begin});
        continue;
      }
      delimiter = std::string(given);
      lexer.set_delimiter(delimiter);
      continue;
    }
    if (empty) begin = lexer.outer_begin(token);
    empty = false;
    finish = token.finish;
  }
}

}  // namespace logquake::database
