#include "models/protocol/iso_duration.h"

#include <algorithm>
#include <cstdint>

#include "sim/base/ascii.h"
#include "sim/base/text.h"

namespace logquake::kafka {

std::optional<Duration> duration_of_reset(std::string_view policy) {
  constexpr Duration longest = 24h * 365 * 100;
  const auto lower = lower_case(policy);
  std::string_view text = lower;
  Duration total{};
  const auto skip = [&text](std::string_view mark) {
    return text.starts_with(mark) && (text.remove_prefix(mark.size()), true);
  };
  const auto add = [&](char unit, Duration length) {
    const auto end = text.find(unit);
    const auto count = parse_number<std::uint32_t>(text.substr(0, end));
    if (end == std::string_view::npos || !count) return;
    total = std::min(total + std::min<std::int64_t>(*count, longest / length) * length, longest);
    text.remove_prefix(end + 1);
  };
  if (!skip("by_duration:p") || text.empty() || text.ends_with('t')) return std::nullopt;
  add('d', 24h);
  if (skip("t")) {
    add('h', 1h);
    add('m', 1min);
    add('s', 1s);
  }
  return text.empty() ? std::optional(total) : std::nullopt;
}

}  // namespace logquake::kafka
