#include "models/connect/transforms/value_text.h"

#include "models/connect/data/civil_time.h"
#include "models/connect/transforms/date_pattern.h"
#include "models/connect/transforms/structures.h"
#include "sim/base/base64.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

/// Java does not know which of the three types it has, and guesses by the value.
std::string instant_text(std::int64_t instant) {
  const char* const pattern = instant < day_milliseconds        ? "HH:mm:ss.SSS'Z'"
                              : instant % day_milliseconds == 0 ? "yyyy-MM-dd"
                                                                : "yyyy-MM-dd'T'HH:mm:ss.SSS'Z'";
  return DatePattern::parse(pattern).value().write(instant);
}

bool is_plain_bytes(const SchemaAndValue& data) {
  return data.value.bytes() != nullptr &&
         (data.schema == nullptr || data.schema->name != logical::decimal);
}

/// As a part of a list, a map or a struct.
std::string inner_text(const SchemaAndValue& data) {
  if (data.value.text() == nullptr && !is_plain_bytes(data)) return value_text(data);
  std::string text = "\"";
  for (const char letter : value_text(data)) {
    if (letter == '"' || letter == '\\') text += '\\';
    text += letter;
  }
  return text + '"';
}

}  // namespace

std::optional<std::int64_t> instant_in(const SchemaAndValue& data) {
  const std::int64_t* number = data.value.integer();
  if (number == nullptr || data.schema == nullptr) return std::nullopt;
  if (data.schema->name == logical::date) return *number * day_milliseconds;
  if (data.schema->name == logical::time || data.schema->name == logical::timestamp) return *number;
  return std::nullopt;
}

std::string value_text(const SchemaAndValue& data) {
  if (const auto instant = instant_in(data)) return instant_text(*instant);
  if (is_plain_bytes(data)) return to_base64(*data.value.bytes());
  const SchemaRef keys = data.schema ? data.schema->key_schema : nullptr;
  const SchemaRef values = data.schema ? data.schema->value_schema : nullptr;
  std::vector<std::string> parts;
  if (const List* list = data.value.list()) {
    for (const Value& element : *list) parts.push_back(inner_text({values, element}));
    return "[" + logquake::joined(parts, ",") + "]";
  }
  if (const Entries* entries = data.value.entries()) {
    for (const auto& [key, value] : *entries)
      parts.push_back(inner_text({keys, key}) + ":" + inner_text({values, value}));
  } else if (const Struct* structure = data.value.structure()) {
    for (const FieldValue& field : fields_of(*structure))
      parts.push_back(inner_text({nullptr, field.name}) + ":" + inner_text(field.data));
  } else {
    return to_text(data.schema, data.value);
  }
  return "{" + logquake::joined(parts, ",") + "}";
}

}  // namespace logquake::connect
