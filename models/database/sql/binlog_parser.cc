#include "models/database/sql/binlog_parser.h"

#include <utility>

#include "models/database/sql/expression_parser.h"
#include "models/database/sql/replica_parser.h"
#include "models/database/sql/statement_parts.h"

namespace logquake::database {
namespace {

bool parse_file_name(TokenStream& in, std::string& name) {
  if (in.peek().kind != Token::Kind::text) return in.fail();
  name = in.take().text;
  return true;
}

bool parse_shown_events(TokenStream& in, Statement& statement) {
  BinlogCommand show{.what = BinlogCommand::What::events};
  if (in.take_word("IN") && !parse_file_name(in, show.file)) return false;
  if (in.take_word("FROM") && !in.expect_unsigned(show.from)) return false;
  if (in.take_word("LIMIT")) {
    if (!in.expect_unsigned(show.limit.emplace())) return false;
    if (in.take_symbol(",")) {
      show.skipped = *show.limit;
      if (!in.expect_unsigned(*show.limit)) return false;
    }
  }
  return give(statement, std::move(show));
}

}  // namespace

bool parse_show_binlog(TokenStream& in, Statement& statement) {
  const Token first = in.take();
  if (!first.is_word("BINARY") && in.take_word("STATUS"))
    return give(statement, BinlogCommand{BinlogCommand::What::status});
  if (first.is_word("BINLOG")) return in.expect_word("EVENTS") && parse_shown_events(in, statement);
  return in.expect_word("LOGS") && give(statement, BinlogCommand{BinlogCommand::What::files});
}

bool parse_purge(TokenStream& in, Statement& statement) {
  if ((!in.take_word("MASTER") && !in.expect_word("BINARY")) || !in.expect_word("LOGS"))
    return false;
  BinlogCommand purge{.what = BinlogCommand::What::purge_to};
  if (in.take_word("BEFORE")) {
    purge.what = BinlogCommand::What::purge_before;
    return parse_expression(in, purge.before) && give(statement, std::move(purge));
  }
  return in.expect_word("TO") && parse_file_name(in, purge.file) &&
         give(statement, std::move(purge));
}

bool parse_reset(TokenStream& in, Statement& statement) {
  if (is_at_replica(in)) return parse_replica_command(in, statement, ReplicaCommand::What::reset);
  if (!in.take_word("MASTER")) return in.refuse("RESET " + in.peek().text);
  if (in.peek_word("TO")) return in.refuse("RESET MASTER TO");
  return give(statement, BinlogCommand{BinlogCommand::What::reset});
}

}  // namespace logquake::database
