// Regular expressions as Java and MariaDB read them, by PCRE2. It keeps its place on the heap, so
// that no text can exhaust a task's stack, and gives up after a fixed number of steps.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/result.h"

namespace logquake {

class Regex {
 public:
  enum class Case : bool { minded, ignored };
  /// Errors: invalid_argument, saying what is wrong and where.
  static Result<Regex> parse(std::string_view pattern, Case letters = Case::minded);

  struct Match {
    std::size_t begin = 0;
    std::size_t end = 0;
    std::vector<std::string> groups;  // the whole match first; empty where one took no part
  };
  /// Whether the whole text matches.
  bool matches(std::string_view text) const;
  /// The leftmost match.
  std::optional<Match> find_in(std::string_view text) const;
  /// The place in Match::groups of the group (?<name>…).
  std::optional<std::size_t> group_named(const std::string& name) const;

 private:
  struct Code;
  explicit Regex(std::shared_ptr<const Code> code) : code_(std::move(code)) {}
  std::optional<Match> search(std::string_view text, bool is_whole) const;
  std::shared_ptr<const Code> code_;
};

}  // namespace logquake
