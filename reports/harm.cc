#include "reports/harm.h"

namespace logquake::report {

std::string_view name_of(Harm harm) {
  constexpr auto names = std::to_array<std::string_view>(
      {"loss", "duplicates", "reordering", "divergence", "outage", "staleness", "imprecision",
       "filtering", "double-runs", "stale-reads", "lost-locks"});
  static_assert(names.size() == every(Harm{}).size());
  return names.at(static_cast<std::size_t>(harm));
}

std::optional<Harm> harm_named(std::string_view name) {
  for (const auto harm : every(Harm{})) {
    if (name_of(harm) == name) return harm;
  }
  return std::nullopt;
}

}  // namespace logquake::report
