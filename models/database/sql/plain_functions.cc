#include "models/database/sql/plain_functions.h"

#include <algorithm>
#include <cmath>

namespace logquake::database {

std::int64_t whole_argument(const Value& value) {
  return std::llround(std::clamp<double>(number_of(value), INT32_MIN, INT32_MAX));
}

const PlainFunction* find_plain_function(std::string_view name) {
  for (const auto family : {plain_text_functions(), plain_number_functions(),
                            plain_calendar_functions(), json_functions()}) {
    for (const PlainFunction& function : family) {
      if (same_name(function.name, name)) return &function;
    }
  }
  return nullptr;
}

}  // namespace logquake::database
