#include "models/tools/printed_tables.h"

#include <algorithm>
#include <cstdint>

#include "models/protocol/java_hash.h"

namespace logquake::kafka::tools {

std::string filled(std::string_view line,
                   std::initializer_list<std::pair<std::string_view, std::string>> values) {
  std::string text;
  while (!line.empty()) {
    const auto open = std::min(line.find('<'), line.size());
    const auto close = std::min(line.find('>', open), line.size());
    text += line.substr(0, open);
    if (open == line.size()) break;
    const auto name = line.substr(open + 1, close - open - 1);
    const auto found = std::find_if(values.begin(), values.end(),
                                    [name](const auto& value) { return value.first == name; });
    if (found != values.end()) text += found->second;
    line.remove_prefix(std::min(close + 1, line.size()));
  }
  return text;
}

std::string in_columns(const std::vector<std::vector<std::string>>& rows,
                       std::vector<std::size_t> widths) {
  for (const auto& row : rows) {
    for (std::size_t column = 0; column < row.size(); ++column) {
      if (widths[column] > 0) widths[column] = std::max(widths[column], row[column].size());
    }
  }
  std::string text;
  for (const auto& row : rows) {
    for (std::size_t column = 0; column < row.size(); ++column) {
      text += row[column];
      if (widths[column] > 0) text += std::string(widths[column] - row[column].size() + 1, ' ');
    }
    text += '\n';
  }
  return text;
}

// Its table has the next power of two above 4/3 of the names, and each has its place by the upper
// and the lower half of its hash.
std::vector<std::string> in_map_order(std::vector<std::string> names) {
  std::uint32_t places = 1;
  while (places < names.size() || names.size() * 4 > std::size_t{places} * 3) places *= 2;
  const auto place_of = [places](const std::string& name) {
    const auto hash = static_cast<std::uint32_t>(java_string_hash(name));
    return (hash ^ (hash >> 16U)) & (places - 1);
  };
  std::sort(names.begin(), names.end());
  std::stable_sort(names.begin(), names.end(),
                   [&](const std::string& left, const std::string& right) {
                     return place_of(left) < place_of(right);
                   });
  return names;
}

}  // namespace logquake::kafka::tools
