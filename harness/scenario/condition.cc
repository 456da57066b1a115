#include "harness/scenario/condition.h"

#include <algorithm>
#include <array>
#include <cstdint>

#include "harness/scenario/fault_words.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

bool compares(const std::string& cell, const std::string& sign, const std::string& value) {
  const auto wanted = parse_number<std::int64_t>(value);
  if (!wanted) return (lower_case(cell) == lower_case(value)) == (sign == "=");
  if (cell == "-") return false;  // not known
  const bool is_nobody = cell.empty() || cell == "none";
  const auto found =
      parse_number<std::int64_t>(cell).value_or(is_nobody ? 0 : std::ranges::count(cell, ',') + 1);
  if (found == *wanted) return sign.ends_with('=') && sign != "!=";
  return sign == "!=" || sign.starts_with(found < *wanted ? '<' : '>');
}

Error bad_condition(const std::string& why) {
  return Error{ErrorCode::invalid_argument, "wait: " + why};
}

}  // namespace

Condition::Finding Condition::look_at(const Sight& sight) const {
  std::vector<std::string> rows;
  for (const auto& table : sight) {
    const auto at = std::ranges::find(table.columns, column);
    if (at == table.columns.end()) continue;
    for (const auto& each : table.rows) {
      rows.push_back(each.cells.front());
      if (each.cells.front() != row) continue;
      const auto& cell = each.cells[static_cast<std::size_t>(at - table.columns.begin())];
      return {compares(cell, sign, value),
              format("{} of {} is {}", column, row, cell.empty() ? "empty" : cell)};
    }
  }
  const auto near = nearest(row, rows);
  return {false,
          format("there is no {}{}", row, near ? format("; did you mean \"{}\"?", *near) : "")};
}

Result<Condition> parse_condition(const std::string& text) {
  constexpr std::array<std::string_view, 6> signs{"=", "!=", "<", "<=", ">", ">="};
  // People leave out the blanks around a sign.
  const auto begin = std::min(text.find_first_of("=!<>"), text.size());
  const auto end = std::min(text.find_first_not_of("=!<>", begin), text.size());
  auto before = words_of(text.substr(0, begin));
  auto behind = words_of(text.substr(end));
  Condition condition{.sign = text.substr(begin, end - begin)};
  if (condition.sign == "==") condition.sign = "=";
  if (behind.size() > 2 && behind[behind.size() - 2] == "within") {
    const auto within = parse_duration(behind.back());
    if (!within || *within < 0s || *within > 24h)
      return bad_condition(format(
          "expected a duration of at most 24h, such as \"90s\", found \"{}\"", behind.back()));
    condition.within = *within;
    behind.resize(behind.size() - 2);
  }
  if (before.size() < 3 || before[1] != "of" || behind.empty() || !contains(signs, condition.sign))
    return bad_condition(
        format("expected something like \"isr of orders-0 = 3\", found \"{}\"", text));
  condition.column = lower_case(before[0]);
  condition.row = joined({before.begin() + 2, before.end()}, " ");
  condition.value = joined(behind, " ");
  if (!parse_number<std::int64_t>(condition.value) && condition.sign != "=" &&
      condition.sign != "!=")
    return bad_condition(
        format("expected a number after {}, found \"{}\"", condition.sign, condition.value));
  return condition;
}

Status check_column(const Condition& condition, const Sight& sight) {
  std::vector<std::string> columns;
  for (const auto& table : sight) {
    for (std::size_t at = 1; at < table.columns.size(); ++at) {
      if (!contains(columns, table.columns[at])) columns.push_back(table.columns[at]);
    }
  }
  if (!contains(columns, condition.column))
    return bad_condition(
        format("unknown column \"{}\"{}", condition.column, suggestion(condition.column, columns)));
  return {};
}

}  // namespace logquake::scenario
