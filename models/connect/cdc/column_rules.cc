#include "models/connect/cdc/column_rules.h"

#include <algorithm>
#include <utility>

#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::connect {

std::optional<ColumnRule> ColumnRule::named(std::string_view key) {
  const bool masks = key.starts_with("column.mask.with.");
  if ((!masks && !key.starts_with("column.truncate.to.")) || !key.ends_with(".chars"))
    return std::nullopt;
  key = key.substr(0, key.rfind('.'));
  const auto length = parse_number<std::uint32_t>(key.substr(key.rfind('.') + 1));
  if (!length) return std::nullopt;
  return ColumnRule{masks, *length};
}

std::optional<std::vector<Regex>> key_column_patterns(std::string_view text) {
  std::vector<Regex> patterns;
  while (!text.empty()) {
    const auto end = std::min(text.find(';'), text.size());
    const auto entry = trimmed_value(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
    const auto colon = entry.find(':');
    if (colon == std::string_view::npos || colon + 1 == entry.size()) return std::nullopt;
    for (const std::string& column : list_value(entry.substr(colon + 1))) {
      auto pattern =
          Regex::parse(format("{}.{}", entry.substr(0, colon), column), Regex::Case::ignored);
      if (!pattern) return std::nullopt;
      patterns.push_back(std::move(pattern).value());
    }
  }
  return patterns;
}

}  // namespace logquake::connect
