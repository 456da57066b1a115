#include "models/connect/transforms/adjusted_names.h"

#include <algorithm>

#include "sim/base/ascii.h"

namespace logquake::connect {

std::string adjusted_schema_name(std::string_view name) {
  std::string adjusted = !name.empty() && is_digit(name.front()) ? "_" : "";
  for (const char letter : name) {
    if ((static_cast<unsigned char>(letter) & 0xc0U) == 0x80) continue;  // UTF-8 continuation
    const bool is_letter = to_lower(letter) >= 'a' && to_lower(letter) <= 'z';
    adjusted += is_letter || is_digit(letter) || letter == '.' ? letter : '_';
  }
  return adjusted;
}

std::string adjusted_field_name(std::string_view name) {
  std::string adjusted = adjusted_schema_name(name);
  std::ranges::replace(adjusted, '.', '_');
  return adjusted;
}

}  // namespace logquake::connect
