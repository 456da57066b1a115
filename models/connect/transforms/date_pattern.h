// Instants as text by a pattern such as "yyyy-MM-dd HH:mm", in UTC and in English.
// Source: java.text.SimpleDateFormat, which is lenient: the 13th month is the next year's first.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/connect/data/config_definition.h"

namespace logquake::connect {

class DatePattern {
 public:
  /// Errors: illegal_argument.
  static Result<DatePattern> parse(std::string_view pattern);
  /// A setting that is such a pattern; the letters G, W and F are not modelled.
  static ConfigKey setting(std::string name, std::string fallback);

  /// Of milliseconds since 1970.
  std::string write(std::int64_t instant) const;
  /// Nothing where the text does not begin as the pattern says.
  std::optional<std::int64_t> read(std::string_view text) const;

 private:
  /// A run of one letter, or one character that stands for itself.
  struct Part {
    char letter = 0;
    std::size_t count = 0;  // 0: it stands for itself
  };
  class Reading;
  std::vector<Part> parts_;
};

}  // namespace logquake::connect
