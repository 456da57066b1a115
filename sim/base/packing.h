// Described values as bytes and back, for what a model keeps in files or passes on where no real
// format has to be matched.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "sim/base/bytes.h"
#include "sim/base/describe.h"
#include "sim/base/text.h"

namespace logquake {

namespace detail {

class Packer {
 public:
  template <class T>
  void operator()(std::string_view, const T& value) {
    put(value);
  }

  template <class T>
  void put(const T& value) {
    if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
      text += std::to_string(static_cast<std::int64_t>(value)) + ' ';
    } else if constexpr (std::is_same_v<T, Duration>) {
      put(value.count());
    } else if constexpr (std::is_same_v<T, std::string>) {
      put(value.size());
      text += value;
    } else if constexpr (is_optional<T>) {
      put(value.has_value());
      if (value) put(*value);
    } else if constexpr (is_vector<T>) {
      put(value.size());
      for (const auto& element : value) put(element);
    } else if constexpr (is_map<T>) {
      put(value.size());
      for (const auto& [key, element] : value) {
        put(key);
        put(element);
      }
    } else {
      const_cast<T&>(value).io(*this);  // one description for both ways; this one reads
    }
  }

  std::string text;
};

class Unpacker {
 public:
  explicit Unpacker(std::string_view text) : rest_(text) {}

  template <class T>
  void operator()(std::string_view, T& value) {
    take(value);
  }

  template <class T>
  void take(T& value) {
    if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
      value = static_cast<T>(number());
    } else if constexpr (std::is_same_v<T, Duration>) {
      value = Duration(number());
    } else if constexpr (std::is_same_v<T, std::string>) {
      value = rest_.substr(0, length());
      rest_.remove_prefix(value.size());
    } else if constexpr (is_optional<T>) {
      value.reset();
      if (number() != 0) take(value.emplace());
    } else if constexpr (is_vector<T>) {
      value.clear();
      for (auto left = length(); left > 0 && is_good_; --left) take(value.emplace_back());
    } else if constexpr (is_map<T>) {
      value.clear();
      for (auto left = length(); left > 0 && is_good_; --left) {
        typename T::key_type key{};
        take(key);
        take(value[key]);
      }
    } else {
      value.io(*this);
    }
  }

  bool has_read_all() const { return is_good_ && rest_.empty(); }

 private:
  std::int64_t number() {
    const auto end = rest_.find(' ');
    const auto read = parse_number<std::int64_t>(rest_.substr(0, end));
    is_good_ = is_good_ && read && end != std::string_view::npos;
    if (!is_good_) return 0;
    rest_.remove_prefix(end + 1);
    return *read;
  }

  std::size_t length() {
    const auto read = static_cast<std::size_t>(number());
    is_good_ = is_good_ && read <= rest_.size();
    return is_good_ ? read : 0;
  }

  std::string_view rest_;
  bool is_good_ = true;
};

}  // namespace detail

/// Of numbers, enums, durations, texts, and optionals, vectors, maps and described structs of them.
template <class T>
std::string packed(const T& value) {
  detail::Packer packer;
  packer.put(value);
  return std::move(packer.text);
}

/// Nothing where the text is not what packed() makes of a `T`.
template <class T>
std::optional<T> unpacked(std::string_view text) {
  detail::Unpacker unpacker(text);
  T value{};
  unpacker.take(value);
  if (!unpacker.has_read_all()) return std::nullopt;
  return value;
}

}  // namespace logquake
