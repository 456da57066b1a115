#include "models/database/sql/lexer.h"

#include <algorithm>
#include <array>
#include <utility>

#include "models/database/values/schema.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

bool is_blank(char letter) { return letter == ' ' || (letter >= '\t' && letter <= '\r'); }
bool is_name_letter(char letter) {
  return is_digit(letter) || (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') ||
         letter == '_' || letter == '$' || static_cast<unsigned char>(letter) >= 0x80;
}
int hex_value(char letter) {
  if (is_digit(letter)) return letter - '0';
  if (letter >= 'a' && letter <= 'f') return letter - 'a' + 10;
  if (letter >= 'A' && letter <= 'F') return letter - 'A' + 10;
  return -1;
}
std::string unhexed(std::string_view digits) {
  std::string bytes;
  std::size_t i = 0;
  if (digits.size() % 2 == 1) bytes.push_back(static_cast<char>(hex_value(digits[i++])));
  for (; i < digits.size(); i += 2) {
    bytes.push_back(static_cast<char>(hex_value(digits[i]) * 16 + hex_value(digits[i + 1])));
  }
  return bytes;
}
bool is_hex(std::string_view digits) {
  return !digits.empty() &&
         std::all_of(digits.begin(), digits.end(), [](char c) { return hex_value(c) >= 0; });
}
char unescaped(char letter) {
  switch (letter) {
    case '0':
      return '\0';
    case 'b':
      return '\b';
    case 'n':
      return '\n';
    case 'r':
      return '\r';
    case 't':
      return '\t';
    case 'Z':
      return '\x1a';
    default:
      return letter;
  }
}

}  // namespace

bool Token::is_word(std::string_view keyword) const {
  return kind == Kind::word && same_name(text, keyword);
}

void Lexer::skip_blanks() {
  while (at_ < sql_.size()) {
    const std::string_view rest = sql_.substr(at_);
    if (is_blank(rest.front())) {
      ++at_;
    } else if (rest.front() > '/' || rest.front() == ',') {
      return;  // most tokens: no comment starts or ends with these
    } else if (rest.front() == '#' ||
               (rest.starts_with("--") && (rest.size() == 2 || is_blank(rest[2])))) {
      has_comment_ = true;
      take_line();
    } else if (rest.starts_with("/*")) {
      if (!skip_comment()) return;
    } else if (is_executing_ && rest.starts_with("*/")) {
      is_executing_ = false;
      closed_at_ = at_ += 2;
    } else {
      return;
    }
  }
}

bool Lexer::skip_comment() {
  constexpr int our_version = 101'119;  // MariaDB 10.11.19
  constexpr std::size_t least_digits = 5;
  constexpr std::size_t most_digits = 6;
  has_comment_ = true;
  const std::string_view rest = sql_.substr(at_);
  const std::size_t mark = rest.starts_with("/*!") ? 3 : rest.starts_with("/*M!") ? 4 : 0;
  bool executes = mark > 0;
  std::size_t digits = 0;
  int version = 0;
  while (mark > 0 && digits < most_digits && mark + digits < rest.size() &&
         is_digit(rest[mark + digits])) {
    version = version * 10 + hex_value(rest[mark + digits]);
    ++digits;
  }
  if (digits >= least_digits) {
    // What MySQL 5.7 and later say to themselves is not meant for MariaDB.
    const bool is_mysql_only = mark == 3 && version >= 50'700 && version <= 99'999;
    executes = version <= our_version && !is_mysql_only;
  } else {
    digits = 0;
  }
  if (executes) {
    is_executing_ = true;
    opened_at_ = at_;
    at_ += mark + digits;
    return true;
  }
  auto end = rest.find("*/", 2);
  // An executable comment that is passed over may hold one plain comment.
  const auto inner = mark > 0 ? rest.find("/*", mark) : std::string_view::npos;
  if (inner < end && end != std::string_view::npos) end = rest.find("*/", end + 2);
  is_endless_ = end == std::string_view::npos;
  if (!is_endless_) at_ += end + 2;
  return !is_endless_;
}

std::string_view Lexer::take_line() {
  const std::string_view rest = sql_.substr(at_);
  const auto line_end = std::min(rest.find('\n'), rest.size());
  at_ = std::min(at_ + line_end + 1, sql_.size());
  return rest.substr(0, line_end);
}

std::size_t Lexer::outer_begin(const Token& token) const {
  return is_executing_ ? opened_at_ : token.begin;
}

Token Lexer::next() {
  skip_blanks();
  if (is_endless_ || (at_ == sql_.size() && is_executing_)) {
    const std::size_t begin = at_;
    at_ = sql_.size();
    is_endless_ = is_executing_ = false;
    return {.kind = Token::Kind::broken, .text = {}, .begin = begin, .finish = at_};
  }
  if (at_ == sql_.size())
    return {.kind = Token::Kind::end, .text = {}, .begin = at_, .finish = at_};
  if (delimiter_.starts_with(sql_[at_]) && sql_.substr(at_).starts_with(delimiter_)) {
    const std::size_t begin = at_;
    at_ += delimiter_.size();
    return {.kind = Token::Kind::symbol, .text = delimiter_, .begin = begin, .finish = at_};
  }
  const char first = sql_[at_];
  const char second = at_ + 1 < sql_.size() ? sql_[at_ + 1] : '\0';
  if (first == '\'' || first == '"' || first == '`') return quoted(first);
  if ((first == 'x' || first == 'X') && second == '\'') {
    const auto close = sql_.find('\'', at_ + 2);
    if (close != std::string_view::npos) {
      const std::string_view digits = sql_.substr(at_ + 2, close - at_ - 2);
      if ((is_hex(digits) && digits.size() % 2 == 0) || digits.empty()) {
        const std::size_t begin = at_;
        at_ = close + 1;
        return {.kind = Token::Kind::hex, .text = unhexed(digits), .begin = begin, .finish = at_};
      }
    }
  }
  if ((first == 'b' || first == 'B') && second == '\'') {
    const auto close = std::min(sql_.find_first_not_of("01", at_ + 2), sql_.size());
    if (sql_.substr(close).starts_with('\'') && close - at_ - 2 <= 64) {
      std::uint64_t bits = 0;
      for (std::size_t i = at_ + 2; i < close; ++i) bits = 2 * bits + (sql_[i] == '1' ? 1 : 0);
      const std::size_t begin = std::exchange(at_, close + 1);
      return {.kind = Token::Kind::integer,
              .text = std::to_string(bits),
              .begin = begin,
              .finish = at_};
    }
  }
  if (is_name_letter(first) || (first == '.' && is_digit(second))) return number_or_word();
  return symbol();
}

Token Lexer::quoted(char quote) {
  Token token{.kind = quote == '`' ? Token::Kind::name : Token::Kind::text,
              .text = {},
              .begin = at_,
              .finish = at_};
  std::size_t i = at_ + 1;
  while (i < sql_.size()) {
    const char letter = sql_[i];
    if (letter == quote) {
      if (i + 1 < sql_.size() && sql_[i + 1] == quote) {
        token.text.push_back(quote);
        i += 2;
        continue;
      }
      token.finish = at_ = i + 1;
      return token;
    }
    if (letter == '\\' && quote != '`' && i + 1 < sql_.size()) {
      const char escaped = sql_[i + 1];
      if (escaped == '%' || escaped == '_') token.text.push_back('\\');  // meaningful to LIKE only
      token.text.push_back(unescaped(escaped));
      i += 2;
      continue;
    }
    token.text.push_back(letter);
    ++i;
  }
  token.kind = Token::Kind::broken;
  at_ = sql_.size();
  token.finish = at_;
  return token;
}

Token Lexer::number_or_word() {
  const std::size_t begin = at_;
  std::size_t i = at_;
  const auto skip_digits = [&] {
    while (i < sql_.size() && is_digit(sql_[i])) ++i;
  };
  const auto token = [&](Token::Kind kind) {
    at_ = i;
    return Token{.kind = kind,
                 .text = std::string(sql_.substr(begin, i - begin)),
                 .begin = begin,
                 .finish = i};
  };
  if (sql_.substr(at_).starts_with("0x") || sql_.substr(at_).starts_with("0X")) {
    i += 2;
    while (i < sql_.size() && hex_value(sql_[i]) >= 0) ++i;
    if (i > begin + 2 && (i == sql_.size() || !is_name_letter(sql_[i]))) {
      Token hex = token(Token::Kind::hex);
      hex.text = unhexed(std::string_view(hex.text).substr(2));
      return hex;
    }
    i = begin;
  }
  skip_digits();
  if (i > begin || sql_[i] == '.') {
    Token::Kind kind = Token::Kind::integer;
    if (i < sql_.size() && sql_[i] == '.') {
      kind = Token::Kind::decimal;
      ++i;
      skip_digits();
    }
    if (i < sql_.size() && (sql_[i] == 'e' || sql_[i] == 'E')) {
      std::size_t exponent = i + 1;
      if (exponent < sql_.size() && (sql_[exponent] == '+' || sql_[exponent] == '-')) ++exponent;
      if (exponent < sql_.size() && is_digit(sql_[exponent])) {
        kind = Token::Kind::real;
        i = exponent;
        skip_digits();
      }
    }
    const bool is_name = kind == Token::Kind::integer && i < sql_.size() && is_name_letter(sql_[i]);
    if (!is_name) return token(kind);
  }
  const auto at_delimiter = [&] {
    return delimiter_.starts_with(sql_[i]) && sql_.substr(i).starts_with(delimiter_);
  };
  while (i < sql_.size() && is_name_letter(sql_[i]) && !at_delimiter()) ++i;
  return token(Token::Kind::word);
}

Token Lexer::symbol() {
  constexpr std::array<std::string_view, 11> long_symbols{"<=>", "<<", ">>", "<=", ">=", "<>",
                                                          "!=",  "||", "&&", ":=", "->"};
  constexpr std::string_view short_symbols = "+-*/%=<>!(),.;&|^~";
  const std::size_t begin = at_;
  const std::string_view rest = sql_.substr(at_);
  if (rest.front() == '?') {
    ++at_;
    return {.kind = Token::Kind::parameter, .text = "?", .begin = begin, .finish = at_};
  }
  if (rest.front() == '@') {
    std::size_t length = rest.starts_with("@@") ? 2 : 1;
    const std::size_t marks = length;
    while (length < rest.size() && (is_name_letter(rest[length]) || rest[length] == '.')) ++length;
    if (length > marks) {
      at_ += length;
      return {.kind = Token::Kind::variable,
              .text = std::string(rest.substr(0, length)),
              .begin = begin,
              .finish = at_};
    }
    at_ += length;
    const bool before_quote = marks == 1 && length < rest.size() &&
                              std::string_view("'\"`").find(rest[length]) != std::string_view::npos;
    if (before_quote)  // 'user'@'host', @'name'
      return {.kind = Token::Kind::symbol, .text = "@", .begin = begin, .finish = at_};
    // The server complains about what follows the bare mark.
    return {.kind = Token::Kind::broken, .text = {}, .begin = at_, .finish = at_};
  }
  for (const std::string_view symbol : long_symbols) {
    if (rest.front() == symbol.front() && rest.starts_with(symbol)) {
      at_ += symbol.size();
      return {
          .kind = Token::Kind::symbol, .text = std::string(symbol), .begin = begin, .finish = at_};
    }
  }
  ++at_;
  const bool known = short_symbols.find(rest.front()) != std::string_view::npos;
  return {.kind = known ? Token::Kind::symbol : Token::Kind::broken,
          .text = std::string(rest.substr(0, 1)),
          .begin = begin,
          .finish = at_};
}

SqlError Lexer::syntax_error(std::size_t position, std::string_view complaint) const {
  constexpr std::size_t most_shown = 80;  // MariaDB cuts the quotation to 80 bytes, "..." included
  constexpr std::string_view syntax_complaint =
      "You have an error in your SQL syntax; check the manual that corresponds to your MariaDB "
      "server version for "
      "the right syntax to use";
  const std::string_view before = sql_.substr(0, position);
  std::string_view near = sql_.substr(position);
  const bool cut = near.size() > most_shown;
  if (cut) near = near.substr(0, most_shown - 3);
  const auto line = static_cast<int>(std::count(before.begin(), before.end(), '\n')) + 1;
  SqlError error = SqlError::of(
      SqlErrorCode::syntax_error,
      format("{} near '{}{}' at line {}", complaint.empty() ? syntax_complaint : complaint, near,
             cut ? "..." : "", line));
  error.line = line;
  const auto line_start = before.rfind('\n');
  error.column =
      static_cast<int>(position - (line_start == std::string_view::npos ? 0 : line_start + 1)) + 1;
  return error;
}

}  // namespace logquake::database
