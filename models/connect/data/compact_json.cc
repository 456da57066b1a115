#include "models/connect/data/compact_json.h"

#include <charconv>

namespace logquake::connect {
namespace {

class CompactJsonReader {
 public:
  explicit CompactJsonReader(std::string_view text) : at_(text.data()), end_(at_ + text.size()) {}

  bool has_read_all() const { return !failed_ && at_ == end_; }

  Json value(int levels) {
    if (take('"')) return {rest_of_string()};
    if (take('{')) return levels > 0 ? rest_of_object(levels - 1) : fail();
    if (take('[')) return levels > 0 ? rest_of_array(levels - 1) : fail();
    if (at_ != end_ && *at_ >= '-' && *at_ <= '9') return integer();
    if (take("null")) return {};
    if (take("true")) return {true};
    return take("false") ? Json(false) : fail();
  }

 private:
  Json fail() {
    failed_ = true;
    at_ = end_;
    return {};
  }
  bool take(char letter) {
    if (at_ == end_ || *at_ != letter) return false;
    ++at_;
    return true;
  }
  bool take(std::string_view word) {
    if (!std::string_view(at_, end_).starts_with(word)) return false;
    at_ += word.size();
    return true;
  }

  std::string_view rest_of_string() {
    const char* last = at_;
    while (last != end_ && *last != '"' && *last >= ' ' && *last <= '~' && *last != '\\') ++last;
    const std::string_view text(at_, last);
    at_ = last;
    if (!take('"')) fail();
    return text;
  }

  Json integer() {
    std::int64_t number = 0;
    const auto [last, error] = std::from_chars(at_, end_, number);
    if (error != std::errc()) return fail();
    if (last - at_ > 1 && at_[*at_ == '-' ? 1 : 0] == '0') return fail();  // 01 and -0
    at_ = last;
    return {number};
  }

  Json rest_of_array(int levels) {
    Json::Array items;
    while (!take(']')) {
      if (!items.empty() && !take(',')) return fail();
      items.push_back(value(levels));
    }
    return {std::move(items)};
  }

  Json rest_of_object(int levels) {
    constexpr std::size_t most_members = 64;  // chosen: the search for repeated names is quadratic
    Json::Object members;
    while (!take('}')) {
      if (members.empty()) members.reserve(18);  // chosen: a change event's `source` fits
      if (members.size() == most_members || (!members.empty() && !take(',')) || !take('"'))
        return fail();
      const auto name = rest_of_string();
      for (const auto& member : members) {
        if (member.name.size() == name.size() && member.name == name) return fail();
      }
      if (!take(':')) return fail();
      members.push_back({std::string(name), value(levels)});
    }
    return {std::move(members)};
  }

  const char* at_;
  const char* end_;
  bool failed_ = false;
};

}  // namespace

std::optional<Json> parse_compact_json(std::string_view text, int levels) {
  CompactJsonReader reader(text);
  Json json = reader.value(levels);
  if (!reader.has_read_all()) return std::nullopt;
  return json;
}

}  // namespace logquake::connect
