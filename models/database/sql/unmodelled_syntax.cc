#include "models/database/sql/unmodelled_syntax.h"

#include <algorithm>
#include <array>

#include "models/database/sql/token_list.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

struct Construct {
  std::string_view statement;  // how it starts; empty: any
  std::string_view phrase;     // the parser stops within it, or just after it
  std::string_view name{};     // empty: the statement's and the phrase's keywords
};
constexpr auto unmodelled_constructs = std::to_array<Construct>({
    {"", "WITH RECURSIVE", "common table expressions (WITH)"},
    {"", "WITH <name> AS|(", "common table expressions (WITH)"},
    {"", "COLLATE <any>", "COLLATE in this place"},
    {"", "OVER (|<name>", "window functions (OVER)"},
    {"", "WITHIN GROUP", "window functions (OVER)"},
    {"", "WINDOW <name> AS", "window functions (OVER)"},
    {"", "FOR SYSTEM_TIME", "system-versioned tables"},
    {"", "SYSTEM VERSIONING", "system-versioned tables"},
    {"", "AS ROW START|END", "system-versioned tables"},

    {"", "PERIOD FOR|IF", "application-time periods"},
    {"", "FOR PORTION", "application-time periods"},
    {"", "WITHOUT OVERLAPS", "application-time periods"},
    {"", "PARTITION|PARTITIONING", "partitions"},
    {"ALTER", "<name> PARTITION|PARTITIONING", "partitions"},
    {"", "(|UNION|EXCEPT|INTERSECT|ALL|DISTINCT|AS VALUES (", "table value constructors (VALUES)"},
    {"", "JSON_TABLE ("},
    {"", "WITH TIES", "FETCH ... WITH TIES"},
    {"", "ROWS EXAMINED", "LIMIT ROWS EXAMINED"},
    {"", "SOUNDS LIKE"},
    {"", "PREVIOUS VALUE FOR"},
    {"", "DEFAULT ( <name> )|.", "function DEFAULT"},
    {"", "UTC_TIME", "function UTC_TIME"},
    {"", "TIME <text>", "TIME literals"},
    {"", "{ <name>", "ODBC escapes"},
    {"", "\\ N", "\\N for NULL"},
    {"", "<name> . <name> (", "stored functions"},
    {"",
     "YEAR_MONTH|DAY_HOUR|DAY_MINUTE|DAY_SECOND|DAY_MICROSECOND|HOUR_MINUTE|HOUR_SECOND|HOUR_"
     "MICROSECOND|MINUTE_SECOND|MINUTE_MICROSECOND|SECOND_MICROSECOND",
     "compound INTERVAL units"},
    {"",
     "SQL_TSI_SECOND|SQL_TSI_MINUTE|SQL_TSI_HOUR|SQL_TSI_DAY|SQL_TSI_WEEK|SQL_TSI_MONTH|SQL_TSI_"
     "QUARTER|SQL_TSI_YEAR"},
    {"", "COUNT|SUM|MIN|MAX|AVG ( ALL", "ALL in aggregates"},
    {"", "INDEX|KEY FOR JOIN|ORDER|GROUP", "index hints with FOR"},
    {"", "INTO OUTFILE|DUMPFILE", "SELECT ... INTO"},
    {"", "CHAR|) CHARACTER|CHARSET|ASCII|UNICODE|BYTE|BINARY", "a character set in this place"},
    {"", ") UNION|EXCEPT|INTERSECT", "a set operation on queries in brackets in this place"},
    {"", "USING <name> )", "USING in a function call"},
    {"", "WITH ROLLUP|CUBE"},
    {"", "UPDATE|MODE INTO", "SELECT ... INTO"},
    {"", "AS INTERVAL", "CAST to INTERVAL"},
    {"", "VALUES ( <name> .", "a qualified name in VALUES()"},
    {"", "NCHAR VARCHAR"},
    {"", ":=", "assignments in expressions"},
    {"INSERT|REPLACE|UPDATE", "=|(|, IGNORE", "IGNORE as a value"},
    {"CREATE TABLE", "VALUES (", "table value constructors (VALUES)"},
    {"", "NOWAIT", "NOWAIT outside a locking SELECT"},
    {"", "WAIT <number>", "WAIT outside a locking SELECT"},
    {"CREATE|ALTER <name>", "INVISIBLE|COMPRESSED|IGNORED|ZEROFILL|INSERT_METHOD|TABLE_CHECKSUM"},
    {"CREATE|ALTER <name>", "NOT IGNORED"},
    {"CREATE|ALTER <name>", "WITH PARSER"},
    {"CREATE|ALTER <name>", "SERIAL DEFAULT VALUE"},
    {"CREATE|ALTER <name>", "STORAGE DISK|MEMORY"},
    {"CREATE|ALTER <name>",
     "UNION|CONNECTION|PASSWORD|PAGE_COMPRESSION_LEVEL|ENCRYPTION_KEY_ID =|("},
    {"CREATE|ALTER <name>", "REFERENCES <name>", "REFERENCES without columns"},
    {"CREATE|ALTER <name>", "KEY|CONSTRAINT|COLUMN|INDEX IF NOT|EXISTS",
     "IF [NOT] EXISTS in this place"},
    {"CREATE|ALTER <name>", "CONSTRAINT <name> REFERENCES",
     "a named constraint in a column definition"},
    {"CREATE|ALTER DATABASE|SCHEMA", "COMMENT|UPGRADE"},
    {"CREATE|DROP <name>", "ALGORITHM|LOCK"},
    {"CREATE|DROP", "SERVER|PACKAGE|AGGREGATE|PREPARE"},
    {"CREATE TABLE", "IGNORE|REPLACE AS|SELECT|("},
    {"CREATE", "WITH CHECK|CASCADED|LOCAL", "WITH CHECK OPTION"},
    {"ALTER TABLE", "DISCARD|IMPORT TABLESPACE"},
    {"ALTER TABLE", "ALTER INDEX|KEY"},
    {"ALTER TABLE", "DROP CONSTRAINT PRIMARY"},
    {"RENAME TABLE|TABLES", "IF EXISTS"},
    {"BEGIN", "NOT ATOMIC"},
    {"COMMIT|ROLLBACK", "AND CHAIN"},
    {"COMMIT|ROLLBACK", "AND NO CHAIN"},
    {"COMMIT|ROLLBACK", "RELEASE"},
    {"COMMIT|ROLLBACK", "NO RELEASE"},
    {"START|STOP", "ALL SLAVES|REPLICAS"},
    {"EXPLAIN|DESCRIBE|DESC", "(|REPLACE|VALUES|FOR|PARTITIONS", "EXPLAIN of a statement"},
    {"FLUSH", "FOR EXPORT"},
    {"FLUSH", ",|AND", "FLUSH with several options"},
    {"LOCK", "<name> READ|WRITE", "LOCK TABLES with an alias"},
    {"KILL", "KILL|QUERY|CONNECTION <any>", "KILL with an expression"},
    {"SHOW <name>", "LIMIT"},
    {"SHOW CREATE", "IF NOT EXISTS"},
    {"SET", "<name> . <name> =", "structured system variables"},
    {"SET", ", CHARACTER|CHARSET", "SET CHARACTER SET in a list"},
});

// Statements that are left out as a whole.
constexpr std::string_view unmodelled_statements =
    "ANALYZE|BACKUP|BINLOG|CACHE|CALL|CASE|CHECK|CHECKSUM|DEALLOCATE|EXECUTE|FOR|GET|HANDLER|HELP|"
    "IF|"
    "INSTALL|LOAD|LOOP|OPTIMIZE|PREPARE|REPAIR|REPEAT|RESIGNAL|REVOKE|SHUTDOWN|SIGNAL|UNINSTALL|"
    "VALUES|WHILE|XA";

std::size_t terms_in(std::string_view phrase) {
  return phrase.empty() ? 0 : static_cast<std::size_t>(std::ranges::count(phrase, ' ')) + 1;
}

/// Words only: a literal may be a password.
std::string keywords_at(const TokenList& tokens, std::size_t first, std::size_t count) {
  std::string words;
  for (std::size_t at = first; at < first + count; ++at) {
    if (tokens[at].kind == Token::Kind::word)
      words += (words.empty() ? "" : " ") + upper_case(tokens[at].text);
  }
  return words;
}

/// Empty where there is none.
std::string construct_at(const TokenList& tokens, std::size_t stop) {
  if (tokens.starts_with(unmodelled_statements))
    return "the statement " +
           keywords_at(tokens, 0, tokens.matches(1, "TABLE|DATA|XML|INDEX") ? 2 : 1);
  for (const Construct& construct : unmodelled_constructs) {
    if (!tokens.starts_with(construct.statement)) continue;
    const std::size_t length = terms_in(construct.phrase);
    for (std::size_t at = stop - std::min(stop, length); at <= stop; ++at) {
      if (!tokens.matches(at, construct.phrase)) continue;
      if (!construct.name.empty()) return std::string(construct.name);
      const std::size_t head = std::min(at, terms_in(construct.statement));
      if (head == at) return keywords_at(tokens, 0, at + length);
      return keywords_at(tokens, 0, head) + (head == 0 ? "" : " ... ") +
             keywords_at(tokens, at, length);
    }
  }
  if (tokens.matches(stop - 1, ") <name>") &&
      tokens.find("FROM|JOIN|, ( ( SELECT").value_or(stop) < stop)
    return "a derived table in a join in brackets";
  if (stop == tokens.size()) return {};
  // Functions whose arguments have a grammar of their own.
  for (std::size_t at = stop, depth = 0; at-- > 1;) {
    if (tokens[at].is_symbol(")")) ++depth;
    if (!tokens[at].is_symbol("(") || depth-- > 0) continue;
    if (!tokens.matches(at - 1,
                        "TRIM|SUBSTRING|SUBSTR|MID|POSITION|WEIGHT_STRING|COLUMN_CREATE|COLUMN_ADD|"
                        "COLUMN_GET|JSON_ARRAYAGG"))
      break;
    return format("{}() with keywords between its arguments", upper_case(tokens[at - 1].text));
  }
  return {};
}

}  // namespace

SqlError with_construct_named(SqlError error, std::string_view sql) {
  if (error.code != SqlErrorCode::syntax_error) return error;
  std::size_t offset = 0;
  for (int line = 1; line < error.line; ++line) offset = sql.find('\n', offset) + 1;
  offset += static_cast<std::size_t>(error.column - 1);
  constexpr std::size_t look_ahead = 1'000;  // bytes; no phrase is longer
  const TokenList tokens(sql.substr(0, offset + look_ahead));
  std::size_t stop = 0;
  while (stop < tokens.size() && tokens[stop].begin < offset) ++stop;
  const std::string construct = construct_at(tokens, stop);
  if (construct.empty()) return error;
  SqlError named = not_modelled(construct);
  named.line = error.line;
  named.column = error.column;
  return named;
}

}  // namespace logquake::database
