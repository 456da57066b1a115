#include "scenarios/connect/ledger/table_comparison.h"

#include <algorithm>

#include "models/database/values/key_label.h"

namespace logquake::scenario::ledger {

void TableComparison::note_default(const database::Column& column) {
  if (!column.default_value.value.is_null())
    defaults[column.name].insert(to_string(column.default_value.value));
  else if (!column.type.native_name.empty() &&
           column.default_value.kind != database::ColumnDefault{}.kind)  // a function (PG-DBZ-20)
    defaults[column.name].insert(
        {"", "0", "1970-01-01", "1970-01-01 00:00:00", "00000000-0000-0000-0000-000000000000"});
}

const std::string& TableComparison::name_in_copy(const std::string& column) const {
  const auto other = route.renamed.find(column);
  return other == route.renamed.end() ? column : other->second;
}

Result<std::string> TableComparison::key_of(const database::RowImage& row,
                                            const std::vector<std::string>& columns,
                                            bool is_of_copy) const {
  std::string key;
  for (const auto& name : columns) {
    const auto* column = find_column(row, is_of_copy ? name_in_copy(name) : name);
    if (column == nullptr || route.reshaped.contains(name))
      return Error{ErrorCode::not_found, name};
    database::append_key_label(key, column->value.value_or("NULL"), &name == &columns.back());
  }
  return key;
}

std::vector<ComparedKey> TableComparison::compare(const std::vector<KeyedRow>& source,
                                                  const CopiesByKey& copies, Absent absent) const {
  std::vector<ComparedKey> all;
  all.reserve(source.size());
  std::size_t matched = 0;
  const auto add = [&](const std::string& key, const database::RowImage* row) {
    auto& each = all.emplace_back(ComparedKey{key, row});
    if (const auto found = copies.find(key); found != copies.end()) {
      ++matched;
      for (const auto& copy : found->second) each.copies.push_back(copy.row);
    }
    each.state = state_of(row, each.copies, absent);
  };
  for (const auto& [key, row] : source) add(*key, row);
  for (auto copy = copies.begin(); copy != copies.end() && matched < copies.size(); ++copy) {
    if (!std::ranges::binary_search(source, copy->first, {}, &KeyedRow::key_text))
      add(copy->first, nullptr);
  }
  return all;
}

KeyState TableComparison::state_of(const database::RowImage* source,
                                   const std::vector<const database::RowImage*>& copies,
                                   Absent absent) const {
  if (source == nullptr) return copies.empty() ? KeyState::equal : KeyState::undeleted;
  auto state = copies.empty() ? KeyState::missing : KeyState::different;
  for (const auto* copy : copies) {
    if (losses_on(route, *source, *copy)) return KeyState::equal;
    const auto is_added_later = [&](const database::ColumnImage& column) {
      return absent == Absent::nulls && !column.value &&
             find_column(*copy, name_in_copy(column.column)) == nullptr;
    };
    const auto is_defaulted = [&](const database::ColumnImage& column) {
      return !column.value && defaults.contains(column.column) &&
             std::ranges::any_of(defaults.at(column.column), [&](const std::string& value) {
               return losses_on(route, {{column.column, value}}, *copy).has_value();
             });
    };
    auto row = *source;
    if (std::erase_if(row, is_added_later) > 0 && losses_on(route, row, *copy))
      return KeyState::equal;
    if (std::erase_if(row, is_defaulted) > 0 && losses_on(route, row, *copy))
      state = KeyState::defaulted;
  }
  return state;
}

}  // namespace logquake::scenario::ledger
