// The columns of a page's data block: rows of numbers, each written as small as it is, and every
// text once. reports/page/data-format.md has the format.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/index.h"

namespace logquake::report {

using Numbers = std::vector<std::int64_t>;

class PageColumns {
 public:
  enum class Form : std::uint8_t { plain, differences };
  struct Column {
    std::string name;
    std::size_t count = 0;
    Form form{};
    std::size_t bytes = 0;
  };

  /// No number may lie beyond `largest`: pages count in doubles.
  void add(std::string name, const Numbers& values, Form form = Form::plain);

  const std::vector<Column>& columns() const { return columns_; }
  /// All columns, one behind the other.
  const std::string& bytes() const { return bytes_; }

  static constexpr std::int64_t largest = std::int64_t{1} << 52;

 private:
  void put(std::int64_t number);
  std::vector<Column> columns_;
  std::string bytes_;
};

/// Texts by number; number 0 is the empty one.
class PageTexts {
 public:
  std::int64_t number_of(std::string_view text);
  const std::vector<std::string>& all() const { return all_; }

 private:
  std::vector<std::string> all_{""};
  Index<std::int64_t> by_hash_;
};

}  // namespace logquake::report
