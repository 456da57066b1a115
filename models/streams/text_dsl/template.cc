#include "models/streams/text_dsl/template.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/connect/data/json.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::streams {
namespace {

Data part_of(const std::string& whole, std::size_t number) {
  std::size_t from = 0;
  for (; number > 1; --number) {
    from = whole.find_first_of("/,", from);
    if (from++ == std::string::npos) return std::nullopt;
  }
  return whole.substr(from, whole.find_first_of("/,", from) - from);
}

std::string beginning_of(const std::string& whole, std::size_t characters) {
  const auto continues = [](char byte) {
    return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U;
  };
  std::size_t end = 0;
  while (end < whole.size() && (continues(whole[end]) || characters-- > 0)) ++end;
  return whole.substr(0, end);
}

}  // namespace

Data Template::Piece::of(const Data& whole) const {
  if (!whole) return whole;
  if (part > 0) return part_of(*whole, part);
  if (characters > 0) return beginning_of(*whole, characters);
  if (text.empty()) return whole;
  const auto json = connect::json_or_null(*whole);
  const auto* member = json.find(text);
  if (member == nullptr || member->is_null()) return std::nullopt;
  return member->text() != nullptr ? *member->text() : connect::to_json_text(*member);
}

Result<Template> Template::parse(std::string_view text, const std::vector<std::string>& names) {
  const auto refused = [](std::string why) {
    return Error{ErrorCode::invalid_argument, std::move(why)};
  };
  Template made;
  while (!text.empty()) {
    const auto open = std::min(text.find('{'), text.size());
    if (open > 0 || text.starts_with("{{")) {
      made.pieces_.push_back({std::string(open > 0 ? text.substr(0, open) : "{")});
      text.remove_prefix(open > 0 ? open : 2);
      continue;
    }
    const auto close = text.find('}');
    if (close == std::string_view::npos)
      return refused("a { is not closed; write {{ for a literal one");
    const auto place = text.substr(1, close - 1);
    text.remove_prefix(close + 1);
    const auto mark = std::min(place.find_first_of(".:"), place.size());
    const auto name = std::find(names.begin(), names.end(), place.substr(0, mark));
    if (name == names.end())
      return refused(
          format("unknown placeholder {{{}}}{}", place, suggestion(place.substr(0, mark), names)));
    Piece piece{.argument = static_cast<std::size_t>(name - names.begin())};
    if (mark < place.size()) {
      const auto pick = place.substr(mark + 1);
      const auto number = parse_number<std::size_t>(pick);
      if (pick.empty() || number == 0U || (place[mark] == ':' && !number))
        return refused(format("{{{}}}: expected a member's name, or a number from 1", place));
      (place[mark] == ':' ? piece.characters : piece.part) = number.value_or(0);
      if (!number) piece.text = pick;
    }
    made.pieces_.push_back(std::move(piece));
  }
  return made;
}

Data Template::operator()(const Data& first, const Data& second, const Data& third) const {
  const std::array arguments{&first, &second, &third};
  std::string text;
  for (const auto& piece : pieces_) {
    auto data = piece.argument ? piece.of(*arguments.at(*piece.argument)) : piece.text;
    if (pieces_.size() == 1) return data;
    text += data.value_or("null");
  }
  return text;
}

}  // namespace logquake::streams
