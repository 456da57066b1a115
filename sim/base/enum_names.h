// Gives the values of an enum the names that files and output have for them.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string_view>

/// Defines name_of() and every() beside the enum. The names are in the order of its values, and
/// `last` is its last value.
#define LOGQUAKE_ENUM_NAMES(Enum, last, ...)                                    \
  constexpr std::string_view name_of(Enum value) {                              \
    constexpr auto names = std::to_array<std::string_view>({__VA_ARGS__});      \
    static_assert(names.size() == static_cast<std::size_t>(Enum::last) + 1);    \
    return names.at(static_cast<std::size_t>(value));                           \
  }                                                                             \
  constexpr auto every(Enum) { return ::logquake::values_up_to<Enum::last>(); } \
  static_assert(true)

namespace logquake {

template <auto Last>
constexpr auto values_up_to() {
  std::array<decltype(Last), static_cast<std::size_t>(Last) + 1> values{};
  for (std::size_t at = 0; at < values.size(); ++at)
    values.at(at) = static_cast<decltype(Last)>(at);
  return values;
}

template <class Enum>
constexpr std::optional<Enum> enum_named(std::string_view name) {
  for (const auto value : every(Enum{})) {
    if (name_of(value) == name) return value;
  }
  return std::nullopt;
}

}  // namespace logquake
