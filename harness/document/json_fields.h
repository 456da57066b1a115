// Values that describe their fields once, as JSON and back: lines of logs, and what worker
// processes hand over. The description is an io() member, or for types of somebody else a function
// `template <class Io> void fields_of(T& value, Io& io)` in this namespace.
#pragma once

#include <charconv>
#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "harness/document/whole_json.h"
#include "reports/locales/phrase_json.h"
#include "reports/run_report.h"
#include "sim/base/describe.h"
#include "sim/base/enum_names.h"
#include "sim/base/json_text.h"
#include "sim/base/phrase.h"
#include "sim/base/time.h"

namespace logquake::scenario {

using OrderedJson = nlohmann::ordered_json;

/// An enum with an unnamed value reads any unknown name as that value. Plugins of 0.6 stored texts
/// of their own in such fields.
template <NamedEnum Enum>
std::optional<Enum> stored_enum(std::string_view name) {
  const auto known = enum_named<Enum>(name);
  return known ? known : enum_named<Enum>("");
}

/// Fields become the keys of an object, in the order of their description.
class JsonWriter {
 public:
  enum class Phrases : std::uint8_t { as_text, with_templates, bilingual };

  explicit JsonWriter(OrderedJson& out, Phrases phrases = Phrases::as_text)
      : out_(out), phrases_(phrases) {
    out_ = OrderedJson::object();
  }

  template <class T>
  void operator()(std::string_view name, const T& value) {
    out_[std::string(name)] = written(value);
  }
  /// A field that is left out where it is zero.
  void unless_zero(std::string_view name, std::int64_t value) {
    if (value != 0) (*this)(name, value);
  }
  /// A list or a text that is left out where it is empty.
  template <class T>
  void unless_empty(std::string_view name, const T& list) {
    if (!list.empty()) (*this)(name, list);
  }
  /// A number as 16 hex digits.
  void hex(std::string_view name, std::uint64_t value) { (*this)(name, report::hex(value)); }

 private:
  template <class T>
  OrderedJson written(const T& value) const {
    if constexpr (std::is_same_v<T, Phrase>) {
      if (phrases_ == Phrases::bilingual) return report::bilingual_json(value);
      return phrases_ == Phrases::as_text ? OrderedJson(value.text()) : report::phrase_json(value);
    } else if constexpr (std::is_same_v<T, Duration>) {
      return value.count();
    } else if constexpr (std::is_same_v<T, Instant>) {
      return value.time_since_epoch().count();
    } else if constexpr (detail::is_optional<T>) {
      return value ? written(*value) : OrderedJson();
    } else if constexpr (NamedEnum<T>) {
      return name_of(value);
    } else if constexpr (Described<T>) {
      OrderedJson out;
      JsonWriter writer(out, phrases_);
      const_cast<T&>(value).io(writer);  // one description for both ways; this one only reads
      return out;
    } else if constexpr (requires(T & other, JsonWriter & writer) { fields_of(other, writer); }) {
      OrderedJson out;
      JsonWriter writer(out, phrases_);
      fields_of(const_cast<T&>(value), writer);
      return out;
    } else if constexpr (detail::is_vector<T>) {
      auto list = OrderedJson::array();
      for (const auto& element : value) list.push_back(written(element));
      return list;
    } else if constexpr (detail::is_map<T>) {
      auto object = OrderedJson::object();
      for (const auto& [key, element] : value) object[key] = written(element);
      return object;
    } else {
      return value;
    }
  }
  OrderedJson& out_;
  Phrases phrases_;
};

/// Reads what JsonWriter wrote. Throws std::exception where a field is missing or another thing.
class JsonReader {
 public:
  explicit JsonReader(const OrderedJson& in) : in_(in) {}

  template <class T>
  void operator()(std::string_view name, T& value) {
    read(in_.at(std::string(name)), value);
  }
  void unless_zero(std::string_view name, std::int64_t& value) {
    value = in_.value(std::string(name), std::int64_t{0});
  }
  template <class T>
  void unless_empty(std::string_view name, T& list) {
    if (in_.contains(name)) (*this)(name, list);
  }
  void hex(std::string_view name, std::uint64_t& value) {
    const auto text = in_.at(std::string(name)).get<std::string>();
    const auto* end = text.data() + text.size();
    if (text.size() != 16 || std::from_chars(text.data(), end, value, 16).ptr != end)
      throw std::out_of_range(std::string(name) + ": expected 16 hex digits");
  }

 private:
  static void read(const OrderedJson& json, Phrase& value) { value = report::phrase_of_json(json); }
  static void read(const OrderedJson& json, report::Verdict& value) {
    using enum report::Verdict;
    const auto text = json.get<std::string>();
    for (const auto verdict : {passed, violated, crashed, unknown, nondeterministic}) {
      if (name_of(verdict) != text) continue;
      value = verdict;
      return;
    }
    throw std::out_of_range("verdict: \"" + text + "\" is not a known value");
  }
  template <class T>
  static void read(const OrderedJson& json, T& value) {
    if constexpr (std::is_same_v<T, Duration>) {
      value = Duration(json.get<std::int64_t>());
    } else if constexpr (std::is_same_v<T, Instant>) {
      value = Instant(Duration(json.get<std::int64_t>()));
    } else if constexpr (detail::is_optional<T>) {
      value.reset();
      if (!json.is_null()) read(json, value.emplace());
    } else if constexpr (NamedEnum<T>) {
      const auto known = stored_enum<T>(json.get<std::string>());
      if (!known) throw std::out_of_range(printed_json(json) + " is not a known value");
      value = *known;
    } else if constexpr (Described<T>) {
      JsonReader reader(json);
      value.io(reader);
    } else if constexpr (requires(JsonReader & reader) { fields_of(value, reader); }) {
      JsonReader reader(json);
      fields_of(value, reader);
    } else if constexpr (detail::is_vector<T>) {
      value.clear();
      for (const auto& element : json) read(element, value.emplace_back());
    } else if constexpr (detail::is_map<T>) {
      value.clear();
      for (const auto& [key, element] : json.items()) read(element, value[key]);
    } else {
      json.get_to(value);
    }
  }
  const OrderedJson& in_;
};

/// One line; bytes that are no UTF-8 become U+FFFD. By value, because a description may set what it
/// names.
template <Described T>
std::string json_line(T value, JsonWriter::Phrases phrases = JsonWriter::Phrases::as_text) {
  OrderedJson out;
  JsonWriter writer(out, phrases);
  value.io(writer);
  return printed_json(out);
}

/// Throws std::exception where the line is none of a T.
template <Described T>
T from_json_line(std::string_view line) {
  const auto json = parse_whole<OrderedJson>(line);
  JsonReader reader(json);
  T value;
  value.io(reader);
  return value;
}

}  // namespace logquake::scenario
