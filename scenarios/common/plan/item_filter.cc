#include "scenarios/common/plan/item_filter.h"

#include <algorithm>
#include <compare>
#include <utility>

#include "models/connect/data/json.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::ledger {
namespace {

using Condition = ItemFilter::Condition;

std::optional<double> real_in(const connect::Json& json) {
  if (json.integer() != nullptr) return static_cast<double>(*json.integer());
  return json.number() != nullptr ? std::optional(*json.number()) : std::nullopt;
}

/// As numbers if both are, and else as texts.
std::partial_ordering order_of(const std::string& left, const std::string& right) {
  const auto one = connect::json_or_null(left);
  const auto other = connect::json_or_null(right);
  if (one.integer() != nullptr && other.integer() != nullptr)
    return *one.integer() <=> *other.integer();
  if (const auto reals = std::pair(real_in(one), real_in(other)); reals.first && reals.second)
    return *reals.first <=> *reals.second;
  return left <=> right;
}

bool condition_holds(const Condition& condition, const std::optional<std::string>& found) {
  const auto& relation = condition.relation;
  if (!found) return relation == "!=";
  if (condition.regex) return condition.regex->find_in(*found).has_value();
  const auto order = order_of(*found, condition.value);
  if (relation == "!=") return std::is_neq(order);
  return contains(relation, std::is_eq(order) ? '=' : std::is_lt(order) ? '<' : '>');
}

Result<Condition> parse_condition(std::string_view text) {
  const auto begin = std::min(text.find_first_of("=!<>~"), text.size());
  const auto end = std::min(text.find_first_not_of("=!<>~", begin), text.size());
  auto value = trimmed_value(text.substr(end));
  const bool is_quoted = value.size() > 1 && (value.front() == '"' || value.front() == '\'') &&
                         value.find(value.front(), 1) == value.size() - 1;
  if (is_quoted) value = value.substr(1, value.size() - 2);
  Condition condition{std::string(trimmed_value(text.substr(0, begin))),
                      std::string(text.substr(begin, end - begin)), std::string(value)};
  if (condition.relation == "==") condition.relation = "=";
  const std::vector<std::string> relations{"=", "!=", "<", "<=", ">", ">=", "~"};
  if (condition.part.empty() || contains(condition.part, ' ') ||
      !contains(relations, condition.relation) || (value.empty() && !is_quoted))
    return Error{ErrorCode::invalid_argument,
                 format("expected a condition such as \"value.type = paid\" with one of {}, found "
                        "\"{}\"",
                        joined(relations, " "), text)};
  if (!is_quoted && contains(value, ' '))
    return Error{ErrorCode::invalid_argument,
                 format("expected one value, found \"{}\": quote a value with spaces, and write "
                        "several conditions as a list",
                        value)};
  if (condition.relation != "~") return condition;
  auto regex = Regex::parse(value);
  if (!regex)
    return Error{ErrorCode::invalid_argument,
                 "expected a regular expression: " + regex.error().message};
  condition.regex = *std::move(regex);
  return condition;
}

/// TOML reads `{ value.type = "paid" }` as nested tables.
bool add_equalities(const Value& value, const std::string& part, ItemFilter& filter) {
  if (value.is(Value::Kind::table))
    return std::ranges::all_of(value.entries(), [&](const Value::Entry& entry) {
      return add_equalities(entry.value, (part.empty() ? "" : part + ".") + entry.key, filter);
    });
  auto text = value.text();
  if (value.is(Value::Kind::integer)) text = std::to_string(value.integer());
  if (value.is(Value::Kind::boolean)) text = value.boolean() ? "true" : "false";
  filter.conditions.push_back({part, "=", std::move(text)});
  return !value.is(Value::Kind::list);
}

}  // namespace

bool ItemFilter::accepts(const Parts& parts) const {
  return std::ranges::all_of(conditions, [&parts](const Condition& each) {
    return condition_holds(each, parts(each.part));
  });
}

std::string ItemFilter::text() const {
  std::vector<std::string> all;
  for (const auto& each : conditions)
    all.push_back(format("{} {} {}", each.part, each.relation, each.value));
  return joined(all, " and ");
}

ItemFilter read_item_filter(TableReader& table, std::string_view key) {
  ItemFilter filter;
  const auto* given = table.value(key);
  if (given == nullptr) return filter;
  for (const auto& each : given->is(Value::Kind::list) ? given->elements() : std::vector{*given}) {
    if (!each.is(Value::Kind::text)) {
      if (!each.is(Value::Kind::table) || !add_equalities(each, "", filter))
        table.fail_expected(key,
                            Phrase("a condition such as \"value.type = paid\", or a list of them"));
    } else if (auto condition = parse_condition(each.text())) {
      filter.conditions.push_back(*std::move(condition));
    } else {
      table.fail(key, condition.error().message);
    }
  }
  for (auto& condition : filter.conditions) {
    if (condition.part.starts_with("$.")) condition.part.replace(0, 1, "value");
  }
  return filter;
}

}  // namespace logquake::scenario::ledger
