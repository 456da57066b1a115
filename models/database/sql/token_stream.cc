#include "models/database/sql/token_stream.h"

#include <algorithm>
#include <array>

#include "models/database/values/comparison.h"
#include "models/database/values/conversion.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

// In the order of the alphabet, so that it can be searched by halves.
// clang-format off
constexpr auto reserved = std::to_array<std::string_view>({
    "ADD", "ALL", "ALTER", "ANALYZE", "AND", "AS", "ASC", "ASENSITIVE", "BEFORE", "BETWEEN",
    "BIGINT", "BINARY", "BLOB", "BOTH", "BY", "CALL", "CASCADE", "CASE", "CHANGE", "CHAR",
    "CHARACTER", "CHECK", "COLLATE", "COLUMN", "CONDITION", "CONSTRAINT", "CONTINUE", "CONVERT",
    "CREATE", "CROSS", "CURRENT_DATE", "CURRENT_TIME", "CURRENT_TIMESTAMP", "CURRENT_USER",
    "CURSOR", "DATABASE", "DATABASES", "DEC", "DECIMAL", "DECLARE", "DEFAULT", "DELAYED",
    "DELETE", "DESC", "DESCRIBE", "DETERMINISTIC", "DISTINCT", "DISTINCTROW", "DIV", "DOUBLE",
    "DROP", "DUAL", "EACH", "ELSE", "ELSEIF", "ENCLOSED", "ESCAPED", "EXCEPT", "EXISTS", "EXIT",
    "EXPLAIN", "FALSE", "FETCH", "FLOAT", "FOR", "FORCE", "FOREIGN", "FROM", "FULLTEXT",
    "GRANT", "GROUP", "HAVING", "IF", "IGNORE", "IN", "INDEX", "INNER", "INSERT", "INT",
    "INTEGER", "INTERSECT", "INTERVAL", "INTO", "IS", "JOIN", "KEY", "KEYS", "KILL", "LEADING",
    "LEFT", "LIKE", "LIMIT", "LINES", "LOAD", "LOCALTIME", "LOCALTIMESTAMP", "LOCK", "LONG",
    "LONGBLOB", "LONGTEXT", "MATCH", "MEDIUMBLOB", "MEDIUMINT", "MEDIUMTEXT", "MOD", "NATURAL",
    "NOT", "NULL", "NUMERIC", "OFFSET", "ON", "OPTIMIZE", "OPTION", "OR", "ORDER", "OUTER",
    "PARTITION", "PRIMARY", "PROCEDURE", "PURGE", "RANGE", "READ", "REAL", "REFERENCES",
    "REGEXP", "RELEASE", "RENAME", "REPEAT", "REPLACE", "REQUIRE", "RESTRICT", "RETURN",
    "RETURNING", "REVOKE", "RIGHT", "RLIKE", "SCHEMA",
    "SCHEMAS", "SELECT", "SET", "SHOW", "SMALLINT", "SQL",
    "STARTING", "TABLE", "TERMINATED", "THEN", "TINYBLOB", "TINYINT", "TINYTEXT", "TO",
    "TRAILING", "TRIGGER", "TRUE", "UNION", "UNIQUE", "UNLOCK", "UNSIGNED", "UPDATE", "USE",
    "USING", "UTC_DATE", "UTC_TIME", "UTC_TIMESTAMP", "VALUES", "VARBINARY", "VARCHAR", "WHEN",
    "WHERE", "WHILE", "WITH", "WRITE", "XOR", "ZEROFILL"});
// clang-format on
static_assert(std::is_sorted(reserved.begin(), reserved.end()));

}  // namespace

bool is_reserved(std::string_view word) {
  const std::string capitals = upper_case(word);
  return std::binary_search(reserved.begin(), reserved.end(), std::string_view(capitals));
}

TokenStream::TokenStream(std::string_view sql, std::span<const Value> parameters)
    : lexer_(sql), parameters_(parameters), current_(lexer_.next()) {}

Token TokenStream::take() {
  Token taken{current_.kind, std::move(current_.text), current_.begin, current_.finish};
  skip();
  return taken;
}

void TokenStream::skip() {
  last_finish_ = current_.finish;
  current_ = lexer_.next();
}

bool TokenStream::take_word(std::string_view keyword) {
  if (!current_.is_word(keyword)) return false;
  skip();
  return true;
}

bool TokenStream::take_symbol(std::string_view symbol) {
  if (!current_.is_symbol(symbol)) return false;
  skip();
  return true;
}

bool TokenStream::expect_word(std::string_view keyword) { return take_word(keyword) || fail(); }
bool TokenStream::expect_symbol(std::string_view symbol) { return take_symbol(symbol) || fail(); }

bool TokenStream::take_name(std::string& name) {
  const bool is_name = current_.kind == Token::Kind::name ||
                       (current_.kind == Token::Kind::word && !is_reserved(current_.text));
  if (!is_name) return false;
  name = take().text;
  return true;
}

bool TokenStream::expect_name(std::string& name) { return take_name(name) || fail(); }

Token TokenStream::second() const {
  Lexer ahead = lexer_;
  return ahead.next();
}

bool TokenStream::star_follows() const {
  if (current_.kind != Token::Kind::name && current_.kind != Token::Kind::word) return false;
  Lexer ahead = lexer_;
  Token next = ahead.next();
  while (next.is_symbol(".")) {
    next = ahead.next();
    if (next.is_symbol("*")) return true;
    next = ahead.next();
  }
  return false;
}

bool TokenStream::expect_unsigned(std::uint64_t& value) {
  if (current_.kind == Token::Kind::parameter) {
    const Value* parameter = take_parameter();
    if (parameter == nullptr) return false;
    // Drivers bind it as any type: mysql2 as a DOUBLE, PDO as text.
    const auto whole = cast(*parameter, {.kind = TypeKind::bigint, .is_unsigned = true});
    if (number_of(*parameter) < 0)
      return fail(SqlError::of(SqlErrorCode::wrong_arguments, "Incorrect arguments to EXECUTE"));
    value = whole->is_null() ? 0 : *whole->as<std::uint64_t>();
    return true;
  }
  if (current_.kind != Token::Kind::integer) return fail();
  const auto number = parse_number<std::uint64_t>(current_.text);
  if (!number) return fail();
  value = *number;
  take();
  return true;
}

const Value* TokenStream::take_parameter() {
  if (parameters_taken_ == parameters_.size()) {
    if (parameters_.empty()) {
      fail();
    } else {
      fail(SqlError::of(SqlErrorCode::wrong_parameter_count,
                        format("Parameter at position {} is not set", parameters_taken_ + 1)));
    }
    return nullptr;
  }
  take();
  return &parameters_[parameters_taken_++];
}

bool TokenStream::fail() { return fail(lexer_.syntax_error(current_.begin)); }

bool TokenStream::fail(SqlError error) {
  if (!error_) error_ = std::move(error);
  return false;
}

bool TokenStream::fail_here(SqlError error) {
  const SqlError place = lexer_.syntax_error(current_.begin);
  error.line = place.line;
  error.column = place.column;
  return fail(std::move(error));
}

bool TokenStream::refuse(std::string_view what) { return fail_here(not_modelled(what)); }

}  // namespace logquake::database
