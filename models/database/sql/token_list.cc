#include "models/database/sql/token_list.h"

#include <algorithm>

#include "models/database/values/schema.h"

namespace logquake::database {
namespace {

std::string_view take_until(std::string_view& text, char separator) {
  const std::string_view part = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(part.size() + 1, text.size()));
  return part;
}

bool matches_alternative(const Token& token, std::string_view wanted) {
  if (wanted == "<any>") return true;
  if (token.kind == Token::Kind::text) return wanted == "<text>";
  if (token.kind == Token::Kind::integer) return wanted == "<number>";
  if (token.kind == Token::Kind::name) return wanted == "<name>";
  return (token.kind == Token::Kind::word && wanted == "<name>") || same_name(token.text, wanted);
}

}  // namespace

TokenList::TokenList(std::string_view sql) {
  Lexer lexer(sql);
  do {
    tokens_.push_back(lexer.next());
  } while (tokens_.back().kind != Token::Kind::end);
}

bool TokenList::matches(std::size_t at, std::string_view phrase) const {
  for (; !phrase.empty(); ++at) {
    if (at >= size()) return false;
    bool is_found = false;
    for (std::string_view term = take_until(phrase, ' '); !term.empty() && !is_found;)
      is_found = matches_alternative(tokens_[at], take_until(term, '|'));
    if (!is_found) return false;
  }
  return true;
}

std::optional<std::size_t> TokenList::find(std::string_view phrase) const {
  for (std::size_t at = 0; at < size(); ++at) {
    if (matches(at, phrase)) return at;
  }
  return std::nullopt;
}

std::size_t TokenList::end_of_item(std::size_t at) const {
  for (std::size_t depth = 0; at < size(); ++at) {
    if (depth == 0 && matches(at, ",|)")) return at;
    if (tokens_[at].is_symbol("(")) ++depth;
    if (tokens_[at].is_symbol(")")) --depth;
  }
  return size();
}

}  // namespace logquake::database
