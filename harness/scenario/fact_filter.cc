#include "harness/scenario/fact_filter.h"

#include <algorithm>
#include <utility>

#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/suggested.h"

namespace logquake::scenario {

bool FactFilter::matches(const sim::TraceEvent& event) const {
  if (event.kind() != kind) return false;
  return std::all_of(where.begin(), where.end(), [&event](const auto& wanted) {
    const auto text = field_or_node(event, wanted.first);
    return text &&
           std::find(wanted.second.begin(), wanted.second.end(), *text) != wanted.second.end();
  });
}

Phrase to_string(const FactFilter& filter) {
  Phrase text = filter.kind;
  bool is_first = true;
  for (const auto& [field, values] : filter.where) {
    text += Phrase("{}{}=", is_first ? Phrase(" of ") : ", ", field);
    for (std::size_t at = 0; at < values.size(); ++at) text += (at == 0 ? "" : "|") + values[at];
    is_first = false;
  }
  return text;
}

std::optional<std::string> field_or_node(const sim::TraceEvent& event, std::string_view name) {
  auto text = field_text(event.fields(), name);
  if (!text && name == "node") text = std::string(event.node_name);
  return text;
}

std::string read_fact_kind(TableReader& table, const std::vector<std::string>& fact_kinds) {
  auto kind = table.required_text("fact");
  if (table.has("fact") && !fact_kinds.empty() &&
      std::find(fact_kinds.begin(), fact_kinds.end(), kind) == fact_kinds.end())
    table.fail("fact",
               Phrase("no trace event of kind \"{}\"{}", kind, suggested(kind, fact_kinds)));
  return kind;
}

std::optional<std::string> printed_scalar(const Value& value) {
  switch (value.kind()) {
    case Value::Kind::text:
      return value.text();
    case Value::Kind::integer:
      return format("{}", value.integer());
    case Value::Kind::boolean:
      return value.boolean() ? "true" : "false";
    default:
      return std::nullopt;
  }
}

FactFilter read_fact_filter(TableReader& table, const std::vector<std::string>& fact_kinds) {
  FactFilter filter;
  filter.kind = read_fact_kind(table, fact_kinds);
  auto where = table.table("where");
  if (!where) return filter;
  for (const auto& entry : where->everything().entries()) {
    const bool is_list = entry.value.is(Value::Kind::list) && !entry.value.elements().empty();
    const auto values = is_list ? entry.value.elements() : std::vector<Value>{entry.value};
    for (const auto& value : values) {
      if (const auto text = printed_scalar(value)) {
        filter.where[entry.key].push_back(*text);
      } else {
        where->fail_expected(entry.key,
                             Phrase("a text, a whole number, true, false, or a list of them"));
      }
    }
  }
  return filter;
}

FactPicker::FactPicker(FactFilter filter, std::vector<std::string> further_fields)
    : filter_(std::move(filter)), fields_(std::move(further_fields)) {
  for (const auto& [field, values] : filter_.where) fields_.push_back(field);
}

bool FactPicker::picks(const sim::TraceEvent& event, Findings& findings) {
  if (event.kind() != filter_.kind) return false;
  if (!std::exchange(knows_fields_, true)) {
    for (const auto& field : fields_) {
      if (!field_or_node(event, field))
        findings.doubt(
            report::DoubtKind::not_checked,
            Phrase("{} has no field \"{}\": {}", filter_.kind, field, to_line(event.fields())));
    }
  }
  return filter_.matches(event);
}

}  // namespace logquake::scenario
