#include "scenarios/effects/ledger/acceptance.h"

#include <algorithm>
#include <utility>

#include "scenarios/effects/plan/program_start.h"
#include "scenarios/effects/plan/values.h"
#include "sim/base/text.h"

namespace logquake::scenario::effects {
namespace {

/// Whether `found` is a number above that of a pattern such as ">0".
bool is_above(std::string_view pattern, const std::string& found) {
  if (!pattern.starts_with('>')) return false;
  const auto least = parse_number<double>(pattern.substr(1));
  const auto number = parse_number<double>(found);
  return least && number && *number > *least;
}

bool covers(const Difference& pattern, const Difference& each) {
  return pattern.reason == each.reason && pattern.place == each.place &&
         pattern.field == each.field &&
         (pattern.found.empty() || is_same(pattern.found, each.found) ||
          is_above(pattern.found, each.found));
}

/// "failed" instead of "paid", and a tax of 0 instead of 7, are accepted as those values. How far a
/// counter rises, and the text in a field that is otherwise empty, depend on the fault.
std::string accepted_value(const Difference& each) {
  using enum Difference::Reason;
  if (each.reason == unfinished) return each.found;
  if (each.expected.empty() || each.expected == absent) return "";
  if (!parse_number<double>(each.found)) return each.found;
  if ((each.reason != other_value && each.reason != changed) || each.expected == any) return "";
  const auto risen = ">" + each.expected;
  return is_above(risen, each.found) ? risen : each.found;
}

Difference pattern_of(const Difference& each) {
  return {.reason = each.reason,
          .place = each.place,
          .field = each.field,
          .found = accepted_value(each)};
}

/// They cover each variant in that place, for all inputs.
std::vector<Acceptance> mild_acceptances(const report::Deviation& deviation) {
  using enum Difference::Reason;
  std::vector<Acceptance> all;
  for (const auto& each : deviation.differences) {
    const bool is_shared = each.reason == too_low || each.reason == too_high;
    for (const auto reason : is_shared ? std::vector{too_low, too_high} : std::vector{each.reason})
      add_once(all, Acceptance{"", {{reason, each.place, each.field}}});
    if (each.reason == dead_letter) break;
  }
  return all;
}

}  // namespace

std::vector<Difference> not_accepted(const std::vector<Difference>& differences,
                                     const std::string& input,
                                     const std::vector<Acceptance>& accepted,
                                     bool is_acknowledged) {
  auto open = differences;
  for (const auto& acceptance : accepted) {
    const auto occurs = [&differences](const Difference& pattern) {
      return std::ranges::any_of(differences,
                                 [&](const auto& each) { return covers(pattern, each); });
    };
    if ((!acceptance.input.empty() && acceptance.input != input) ||
        (is_acknowledged && acceptance.is_acknowledged == false) ||
        !std::ranges::all_of(acceptance.differences, occurs))
      continue;
    for (const auto& pattern : acceptance.differences)
      std::erase_if(open, [&pattern](const Difference& each) { return covers(pattern, each); });
  }
  return open;
}

bool is_excused_by_control(const report::Deviation& without_faults, bool has_more_inputs) {
  if (!without_faults.is_failure()) return false;
  if (!without_faults.is_diverted())
    return !has_more_inputs && without_faults.has(Difference::Reason::gone);
  return !has_more_inputs || without_faults.kind != report::Deviation::Kind::duplicated;
}

std::vector<Acceptance> acceptances_of(const report::Deviation& deviation) {
  if (deviation.kind == report::Deviation::Kind::stuck) return {};
  if (deviation.is_mild()) return mild_acceptances(deviation);
  std::vector<Difference> patterns;
  for (const auto& each : deviation.differences) add_once(patterns, pattern_of(each));
  // A shared item belongs to no single input, and a duplicate is the same harm either way.
  std::optional<bool> is_acknowledged;
  if (deviation.number != 0 && deviation.kind != report::Deviation::Kind::duplicated)
    is_acknowledged = deviation.is_acknowledged;
  if (std::ranges::any_of(patterns, &Difference::is_lack))
    return {{deviation.input, std::move(patterns), is_acknowledged}};
  std::vector<Acceptance> all;
  for (auto& pattern : patterns)
    all.push_back({deviation.input, {std::move(pattern)}, is_acknowledged});
  return all;
}

}  // namespace logquake::scenario::effects
