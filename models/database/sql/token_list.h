// All tokens of a statement, for matching short phrases in SQL that the parser has rejected.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "models/database/sql/lexer.h"

namespace logquake::database {

/// A phrase is a list of terms separated by spaces, and a term a list of alternatives separated by
/// '|'. An alternative is a keyword, a symbol, `<text>`, `<number>`, `<name>` or `<any>`.
class TokenList {
 public:
  explicit TokenList(std::string_view sql);

  std::size_t size() const { return tokens_.size() - 1; }
  /// The end token for any index out of range, including one that wrapped below zero.
  const Token& operator[](std::size_t at) const {
    return at < size() ? tokens_[at] : tokens_.back();
  }

  bool matches(std::size_t at, std::string_view phrase) const;
  bool starts_with(std::string_view phrase) const { return matches(0, phrase); }
  /// The index of the first match.
  std::optional<std::size_t> find(std::string_view phrase) const;
  /// The index of the ',' or ')' that ends the list item starting at `at`, or size().
  std::size_t end_of_item(std::size_t at) const;

 private:
  std::vector<Token> tokens_;
};

}  // namespace logquake::database
