// The fields of a recorded fact, read back from the one line of JSON that it keeps of them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reports/story/page_templates.h"

namespace logquake::report {

/// A field's value as it stands in the JSON. Borrowed from the line.
struct FieldValue {
  std::string_view name;
  std::string_view json;

  bool is_text() const { return json.starts_with('"'); }
  /// The characters of a text, without quotes and escapes.
  std::string text() const;
  /// Nothing for what is no whole number, or one beyond 64 bits.
  std::optional<std::int64_t> number() const;
};

/// The value at a path such as "partition" or "source_partition.table": within a structure, or
/// within a text that is one itself. A text without its quotes, anything else as it stands; nothing
/// where there is none, or null.
std::optional<std::string> value_at(std::string_view object, std::string_view path);

/// Those of `{"partition":"orders-0","isr":[1,2]}`, in their order.
std::vector<FieldValue> field_values(std::string_view object);

/// Those of `[{"a":1},2]`, likewise.
std::vector<std::string_view> list_elements(std::string_view list);

/// How sentences print it: "orders-0", "12", "true", "[1 2]". Empty for what they do not: nothing
/// (null), and structures.
PrintedField printed(const FieldValue& value);

}  // namespace logquake::report
