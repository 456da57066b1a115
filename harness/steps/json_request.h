// One request of a JSON protocol. What is wrong with it is thrown as std::invalid_argument, which the
// protocol turns into {"error": "..."}.
#pragma once

#include <algorithm>
#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#include "harness/document/input_error.h"
#include "harness/document/json_fields.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {

template <class T, class E>
T or_throw(Result<T, E> result) {
  if (!result) throw InvalidInput(result.error().message);
  return *std::move(result);
}

/// The object with one more field, whose value is JSON already and may be long.
inline std::string with_raw_field(const OrderedJson& object, std::string_view key,
                                  std::string_view json) {
  auto text = printed_json(object);
  text.pop_back();
  return format(R"({},"{}":{}}})", text, key, json);
}

class JsonRequest {
 public:
  explicit JsonRequest(std::string_view line) {
    if (is_nested_too_deeply(line))
      throw std::invalid_argument(
          format("expected JSON with at most {} levels of nesting", deepest_json));
    try {
      json_ = parse_whole<OrderedJson>(line);
    } catch (const std::exception&) {
      json_ = nullptr;
    }
    if (!json_.is_object())
      throw std::invalid_argument(R"(expected a JSON object, such as {"call": "state"})");
  }

  bool has(const char* key) const { return json_.contains(key) && !json_[key].is_null(); }
  void allow(std::vector<std::string> keys) const {
    keys.emplace_back("call");
    for (const auto& [key, value] : json_.items()) {
      if (!contains(keys, key))
        throw std::invalid_argument(format("unknown field \"{}\"{}", key, suggestion(key, keys)));
    }
  }

  std::string text(const char* key) const {
    expect(has(key) && json_[key].is_string(), key, "a string");
    return json_[key].get<std::string>();
  }
  std::vector<std::string> texts(const char* key) const {
    if (!has(key)) return {};
    const auto is_text = [](const OrderedJson& each) { return each.is_string(); };
    expect(json_[key].is_array() && std::all_of(json_[key].begin(), json_[key].end(), is_text), key,
           "a list of strings");
    return json_[key].get<std::vector<std::string>>();
  }
  /// Returns the JSON text of each member of the object under `key`.
  std::map<std::string, std::string> objects(const char* key) const {
    if (!has(key)) return {};
    expect(json_[key].is_object(), key, "an object");
    std::map<std::string, std::string> members;
    for (const auto& [name, member] : json_[key].items()) members[name] = printed_json(member);
    return members;
  }
  std::uint64_t number(const char* key, std::uint64_t otherwise) const {
    expect(!has(key) || json_[key].is_number_unsigned(), key, "a whole number from 0 on");
    return has(key) ? json_[key].get<std::uint64_t>() : otherwise;
  }
  bool flag(const char* key) const {
    expect(!has(key) || json_[key].is_boolean(), key, "true or false");
    return has(key) && json_[key].get<bool>();
  }

 private:
  static void expect(bool holds, const char* key, const char* what) {
    if (!holds) throw std::invalid_argument(format("{}: expected {}", key, what));
  }
  OrderedJson json_;
};

}  // namespace logquake::scenario
