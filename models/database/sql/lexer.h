// Splits a statement into words, one at a time.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "models/database/values/sql_error.h"

namespace logquake::database {

struct Token {
  enum class Kind : std::uint8_t {
    end,
    word,       // a keyword or a plain name
    name,       // `quoted name`
    text,       // 'text' or "text", unescaped
    integer,    // 42, b'101010'
    decimal,    // 4.2
    real,       // 4e2
    hex,        // 0x41 or x'41': bytes
    parameter,  // ?
    variable,   // @@name (dots included) or @name
    symbol,     // an operator or a punctuation mark
    broken,     // an unterminated quote, or a letter that begins nothing
  };
  Kind kind = Kind::end;
  std::string text{};     // unquoted; symbols as written
  std::size_t begin = 0;  // where it starts and ends in the statement
  std::size_t finish = 0;

  bool is_symbol(std::string_view symbol) const {
    return kind == Kind::symbol && symbol.starts_with(text[0]) && text == symbol;
  }
  /// Whether it is this keyword (given in capitals).
  bool is_word(std::string_view keyword) const;
};

/// Reads tokens off a statement. Comments (`-- x`, `# x`, /* x */) are blanks; what stands in an
/// executable one, /*!40101 x */ or /*M!100100 x */, counts as if it stood there without the marks
/// when the version is one that MariaDB 10.11 obeys.
/// Source: MariaDB, "String Literals", "Identifier Names", "Comment Syntax".
class Lexer {
 public:
  /// `sql` must outlive the lexer.
  explicit Lexer(std::string_view sql) : sql_(sql) {}

  Token next();
  std::string_view sql() const { return sql_; }
  /// Whether there was any comment so far: a statement of comments alone is no mistake.
  bool has_comment() const { return has_comment_; }

  // What the command-line client needs, which cuts scripts into statements.
  /// A text that is a symbol of its own wherever it begins, even at the end of a word.
  void set_delimiter(std::string delimiter) { delimiter_ = std::move(delimiter); }
  /// What is left of this line; goes on behind it.
  std::string_view take_line();
  /// Where the executable comment around the last token begins, or where that token does.
  std::size_t outer_begin(const Token& token) const;
  /// Where the last executable comment was closed.
  std::size_t closed_at() const { return closed_at_; }

  /// The server's error 1064 for a statement that makes no sense from `position` on.
  SqlError syntax_error(std::size_t position, std::string_view complaint = {}) const;

 private:
  void skip_blanks();
  /// Skips a comment, or the opening mark of an executable one. False where it never ends.
  bool skip_comment();
  Token quoted(char quote);
  Token number_or_word();
  Token symbol();

  std::string_view sql_;
  std::size_t at_ = 0;
  std::string delimiter_{};
  bool has_comment_ = false;
  bool is_endless_ = false;    // a comment that is not closed begins at at_
  bool is_executing_ = false;  // between the marks of an executable comment
  std::size_t opened_at_ = 0;  // that comment's begin
  std::size_t closed_at_ = 0;
};

}  // namespace logquake::database
