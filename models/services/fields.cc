#include "models/services/fields.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "models/connect/data/json.h"
#include "sim/base/text.h"

namespace logquake::services {

std::optional<std::int64_t> number_in(std::string_view text) {
  const auto number = parse_number<std::int64_t>(text);
  return number && std::to_string(*number) == text ? number : std::nullopt;
}

std::string json_of(const Fields& fields) {
  connect::Json object{connect::Json::Object()};
  for (const auto& [name, text] : fields) {
    const auto number = number_in(text);
    object.set(name, number ? connect::Json(*number) : connect::Json(text));
  }
  return connect::to_json_text(object);
}

Fields fields_in(std::string_view json) {
  Fields fields;
  const auto parsed = connect::json_or_null(json);
  if (parsed.object() == nullptr) return fields;
  for (const auto& [name, value] : *parsed.object()) {
    if (!value.is_null())
      fields[name] = value.text() != nullptr ? *value.text() : connect::to_json_text(value);
  }
  return fields;
}

}  // namespace logquake::services
