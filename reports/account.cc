#include "reports/account.h"

#include <algorithm>
#include <map>
#include <set>

namespace logquake::report {

void Series::add(std::int64_t ms, std::int64_t value) {
  if (!values.empty() && values.back() == value) return;
  if (!at_ms.empty() && at_ms.back() == ms) {
    values.back() = value;
    return;
  }
  at_ms.push_back(ms);
  values.push_back(value);
}

std::int64_t Series::value_at(std::int64_t ms) const {
  const auto earlier = std::ranges::upper_bound(at_ms, ms) - at_ms.begin();
  return earlier == 0 ? 0 : values.at(static_cast<std::size_t>(earlier - 1));
}

std::int64_t combined_value(std::string_view metric, std::int64_t one, std::int64_t other) {
  return metric.ends_with("seconds") ? std::max(one, other) : one + other;
}

std::vector<Series> totals_of(const std::vector<Series>& all) {
  std::map<std::string, std::vector<const Series*>> by_name;
  for (const auto& series : all) by_name[series.name].push_back(&series);
  std::vector<Series> totals;
  for (const auto& [name, parts] : by_name) {
    Series total{
        .name = name, .help = parts.front()->help, .is_counter = parts.front()->is_counter};
    std::set<std::int64_t> changes;
    for (const auto* part : parts) {
      changes.insert(part->at_ms.begin(), part->at_ms.end());
      total.shows_health |= part->shows_health;
    }
    for (const auto ms : changes) {
      std::int64_t value = 0;
      for (const auto* part : parts) value = combined_value(name, value, part->value_at(ms));
      total.add(ms, value);
    }
    totals.push_back(std::move(total));
  }
  return totals;
}

std::span<const CitedEvent> Account::chain_of(HarmKind harm) const {
  const auto found = std::ranges::find(chains, harm, &HarmChain::harm);
  return found == chains.end() ? std::span<const CitedEvent>() : std::span(found->events);
}

}  // namespace logquake::report
