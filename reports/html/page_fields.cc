#include "reports/html/page_fields.h"

#include <algorithm>
#include <optional>

#include "sim/base/format.h"

namespace logquake::report {
namespace {

std::optional<Numbers> all_numbers(const std::vector<std::string_view>& values) {
  Numbers numbers;
  for (const auto json : values) {
    const auto number = FieldValue{{}, json}.number();
    if (!number || *number > PageColumns::largest || *number < -PageColumns::largest)
      return std::nullopt;
    numbers.push_back(*number);
  }
  return numbers;
}

}  // namespace

PageFields::Added PageFields::add(const sim::RecordedFact& fact, bool ends_with_node) {
  const auto [number, is_new] = kind_numbers_.emplace(fact.kind, kinds_.size());
  if (is_new) kinds_.push_back({fact.kind, fact.level, ends_with_node});
  auto& kind = kinds_[number->second];
  Added added{number->second, std::vector<PrintedField>(kind.fields.size())};
  for (const auto& value : values_of(fact)) {
    const auto has_name = [&value](const Field& field) { return field.name == value.name; };
    const auto at =
        static_cast<std::size_t>(std::ranges::find_if(kind.fields, has_name) - kind.fields.begin());
    if (at == kind.fields.size()) {
      kind.fields.push_back({std::string(value.name)});
      added.fields.emplace_back();
    }
    kind.fields[at].values.resize(kind.facts);
    kind.fields[at].values.push_back(value.json);
    added.fields[at] = printed(value);
  }
  ++kind.facts;
  return added;
}

/// Keeps a digest only if the sentence prints it, and in the printed form: "94db9324".
std::vector<FieldValue> PageFields::values_of(const sim::RecordedFact& fact) {
  std::vector<FieldValue> values;
  for (auto value : field_values(fact.fields_json)) {
    if (value.name.find("digest") != std::string_view::npos) {
      const auto text = format("{:08x}", value.number().value_or(0));
      if (fact.sentence.find(text) == std::string::npos) continue;
      value.json = shown_digests_.emplace_back("\"" + text + "\"");
    }
    values.push_back(value);
  }
  return values;
}

void PageFields::pack(PageColumns& columns, PageTexts& texts) {
  for (auto& kind : kinds_) {
    for (auto& field : kind.fields) {
      field.values.resize(kind.facts);
      const auto name = kind.name + "/" + field.name;
      if (const auto numbers = all_numbers(field.values)) {
        columns.add(name, *numbers, PageColumns::Form::differences);
        continue;
      }
      const bool is_text = std::ranges::all_of(
          field.values, [](std::string_view json) { return json.starts_with('"'); });
      field.type = is_text ? "text" : "json";
      Numbers numbers;
      for (const auto json : field.values) {
        numbers.push_back(is_text ? texts.number_of(FieldValue{{}, json}.text())
                                  : texts.number_of(json));
      }
      columns.add(name, numbers);
    }
  }
}

}  // namespace logquake::report
