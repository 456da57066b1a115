#include "models/streams/topology/record.h"

#include <optional>
#include <string>
#include <string_view>

#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::streams {

std::string to_string(const Record& record) {
  return format("{}={}@{}", record.key.value_or("null"), record.value.value_or("null"),
                record.timestamp);
}

std::optional<Windowed> Windowed::parse(std::string_view text) {
  if (!text.starts_with('[') || !text.ends_with(']')) return std::nullopt;
  const auto at = text.rfind('@');
  const auto dots = text.find("..", at);
  if (dots == std::string_view::npos) return std::nullopt;
  const auto start = parse_number<Timestamp>(text.substr(at + 1, dots - at - 1));
  const auto end = parse_number<Timestamp>(text.substr(dots + 2, text.size() - dots - 3));
  if (!start || !end) return std::nullopt;
  return Windowed{std::string(text.substr(1, at - 1)), *start, *end};
}

std::string to_string(const Windowed& key) {
  return format("[{}@{}..{}]", key.key, key.start, key.end);
}

}  // namespace logquake::streams
