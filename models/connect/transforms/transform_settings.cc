#include "models/connect/transforms/transform_settings.h"

#include <algorithm>
#include <utility>

namespace logquake::connect {

ConfigKey names_key(std::string name) {
  const auto complaint = [](const std::string& list) -> std::optional<std::string> {
    if (split_list(list).empty()) return "Empty list";
    return std::nullopt;
  };
  ConfigKey made =
      required_key(std::move(name), ConfigType::list).valid(complaint, "at least one name");
  made.complaint_of_null = "Empty list";
  return made;
}

ConfigKey regex_key(std::string name) {
  ConfigKey made = required_key(std::move(name), ConfigType::string).regex();
  made.complaint_of_null =
      R"x(Invalid regex: Cannot invoke "String.isEmpty()" because "this.pattern" is null)x";
  return made;
}

std::vector<std::string> colon_parts(const std::string& text) {
  std::vector<std::string> parts;
  for (std::size_t at = 0; at <= text.size();) {
    const auto end = std::min(text.find(':', at), text.size());
    parts.push_back(text.substr(at, end - at));
    at = end + 1;
  }
  while (parts.size() > 1 && parts.back().empty()) parts.pop_back();
  return parts;
}

}  // namespace logquake::connect
