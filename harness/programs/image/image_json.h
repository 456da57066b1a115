// Reading an image's JSON, whose writers leave an empty field out or make it null.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

namespace logquake::scenario {

/// Null if there is no such field.
inline const nlohmann::json& image_field(const nlohmann::json& object, const char* name) {
  static const nlohmann::json missing;
  return object.contains(name) ? object.at(name) : missing;
}

/// Empty if there is no such field. Throws json::type_error if it is no `T`.
template <class T = std::string>
T image_value(const nlohmann::json& object, const char* name) {
  const auto& field = image_field(object, name);
  return field.is_null() ? T() : field.get<T>();
}

}  // namespace logquake::scenario
