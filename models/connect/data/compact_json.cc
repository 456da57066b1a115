#include "models/connect/data/compact_json.h"

#include <array>
#include <charconv>

#include "sim/base/hot.h"
#include "sim/base/same_text.h"

namespace logquake::connect {
namespace {

class CompactJsonReader {
 public:
  explicit CompactJsonReader(std::string_view text) : at_(text.data()), end_(at_ + text.size()) {}

  bool has_read_all() const { return !failed_ && at_ == end_; }

  LOGQUAKE_HOT Json value(int levels) {
    if (take('"')) return {rest_of_string()};
    if (take('{')) return levels > 0 ? rest_of_object(levels - 1) : fail();
    if (take('[')) return levels > 0 ? rest_of_array(levels - 1) : fail();
    if (at_ != end_ && *at_ >= '-' && *at_ <= '9') return integer();
    if (take("null")) return {};
    if (take("true")) return {true};
    return take("false") ? Json(false) : fail();
  }

  void skip_blanks() {
    while (at_ != end_ && (*at_ == ' ' || *at_ == '\n')) ++at_;
  }

 private:
  /// Converts inside emplace_back(), so that neither the name nor the value is moved.
  struct NextMember {
    CompactJsonReader& reader;
    std::string_view name;
    int levels;
    // NOLINTNEXTLINE(google-explicit-constructor)
    operator JsonMember() const { return {std::string(name), reader.value(levels)}; }
  };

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
    const char* last = at_ + plain_json_length({at_, end_});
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

  LOGQUAKE_HOT Json rest_of_array(int levels) {
    Json::Array items;
    while (!take(']')) {
      if (!items.empty() && !take(',')) return fail();
      items.push_back(value(levels));
    }
    return {std::move(items)};
  }

  LOGQUAKE_HOT Json rest_of_object(int levels) {
    constexpr std::size_t most_members = 64;  // chosen: the search for repeated names is quadratic
    Json::Object members;
    for (skip_blanks(); !take('}'); skip_blanks()) {
      if (members.empty()) members.reserve(18);  // chosen: a change event's `source` fits
      if (members.size() == most_members || (!members.empty() && !take(','))) return fail();
      skip_blanks();
      if (!take('"')) return fail();
      const auto name = rest_of_string();
      for (const auto& member : members) {
        if (same_text(member.name, name)) return fail();
      }
      if (!take(':')) return fail();
      skip_blanks();
      members.emplace_back(NextMember{*this, name, levels});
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
  reader.skip_blanks();
  if (!reader.has_read_all()) return std::nullopt;
  return json;
}

std::size_t plain_json_length(std::string_view text) {
  static constexpr auto is_plain = [] {
    std::array<bool, 256> table{};
    for (std::size_t c = ' '; c <= '~'; ++c) table[c] = c != '"' && c != '\\';
    return table;
  }();
  std::size_t length = 0;
  while (length < text.size() && is_plain[static_cast<unsigned char>(text[length])]) ++length;
  return length;
}

}  // namespace logquake::connect
