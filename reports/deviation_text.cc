#include "reports/deviation_text.h"

#include <array>
#include <vector>

#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::report {
namespace {

std::string own_item_text(const EffectPlace& place) {
  return format("its {} in {}", item_noun(place), place_text(place));
}

std::string shown_value(const std::string& value) {
  constexpr std::size_t most = 60;
  return value.empty() ? "\"\"" : clipped(readable(value), most);
}

std::string assignment_text(const Difference& each) {
  const bool names_expected = each.expected != "*" && each.reason != Difference::Reason::unfinished;
  return format("{}={}{}", each.field, shown_value(each.found),
                names_expected ? " instead of " + shown_value(each.expected) : "");
}

std::string difference_text(const Difference& each) {
  using enum Difference::Reason;
  const auto noun = item_noun(each.place);
  const auto place = place_text(each.place);
  const auto own = own_item_text(each.place);
  const auto shared = shared_name(each.place, each.item, each.field);
  switch (each.reason) {
    case missing:
      return each.field.empty() ? own + " is missing" : "it has not changed " + shared;
    case gone:
      return own + " was there and is gone";
    case too_few:
    case too_many:
      return format("it has {} in {} instead of {}",
                    counted(parse_number<std::int64_t>(each.found).value_or(0), noun), place,
                    each.expected);
    case unfinished:
      if (each.field.empty()) return own + " stays as it was before the input";
      return format("{} stays at {}", own, assignment_text(each));
    case applied_twice:
    case other_value:
      return format("{} has {}", own, assignment_text(each));
    case extra_item:
      return format("it has a further {} in {}, with {}", noun, place, assignment_text(each));
    case new_place:
      return format("it has a {} in {}", noun, place);
    case dead_letter:
      return "the input is whole in " + place;
    case left_over:
      return format("its {} is never taken from {}", noun, place);
    case unowned:
      return format("{} has a new {} that names no input{}", place, noun,
                    each.field.empty() ? "" : ", with " + assignment_text(each));
    case changed:
      if (each.field.empty()) return format("the {} {} in {} is gone", noun, each.item, place);
      return format("{} is {} instead of {}", shared, shown_value(each.found),
                    shown_value(each.expected));
    case too_low:
    case too_high:
      return format("{} changed by {} instead of {}", shared, each.found, each.expected);
    case acknowledged:
      return "both inputs were acknowledged, but only one took effect";
  }
  return {};
}

/// Several fields of one item share a clause.
std::string differences_text(const std::vector<Difference>& differences) {
  constexpr int most_fields = 3;
  std::vector<std::string> clauses;
  const Difference* first = nullptr;
  int fields = 0;
  for (const auto& each : differences) {
    const bool continues = first != nullptr && first->place == each.place &&
                           first->reason == each.reason && !each.field.empty() && each.item.empty();
    if (!continues) {
      first = &each;
      fields = 1;
      clauses.push_back(difference_text(each));
    } else if (++fields <= most_fields + 1) {
      clauses.back() += ", " + (fields > most_fields ? "…" : assignment_text(each));
    }
  }
  return joined(clauses, ", and ");
}

/// "left its row in table shop.orders and changed units of table shop.stock".
std::string present_text(const Deviation& deviation) {
  std::vector<std::string> parts;
  for (const auto& place : deviation.present)
    parts.push_back((parts.empty() ? "left " : "") + own_item_text(place));
  for (const auto& each : deviation.moved)
    parts.push_back("changed " + shared_name(each.place, each.item, each.field));
  return joined(parts, " and ");
}

}  // namespace

std::string_view name_of(Deviation::Kind kind) {
  constexpr std::array names{"lost",        "half done", "duplicated",    "stuck",
                             "new outcome", "race",      "dead letter",   "further row",
                             "miscounted",  "unknown",   "other outcome", "repeated"};
  return names.at(static_cast<std::size_t>(kind));
}

std::string place_text(const EffectPlace& place) {
  constexpr std::array words{"table", "topic", "topic", "collection",
                             "redis", "stub",  "log",   "program"};
  return format("{} {}{}", words.at(static_cast<std::size_t>(place.kind)), place.name,
                place.kind == EffectPlace::Kind::topic_by_key ? " by key" : "");
}

std::string item_noun(const EffectPlace& place) {
  constexpr std::array nouns{"row",   "record", "value", "document",
                             "value", "call",   "line",  "effect"};
  return nouns.at(static_cast<std::size_t>(place.kind));
}

std::string shared_name(const EffectPlace& place, const std::string& item,
                        const std::string& field) {
  if (field.empty()) return format("the number of {}s in {}", item_noun(place), place_text(place));
  const bool names_item = !item.empty() && item != "*" && item != place.name;
  return format("{} of {}{}", field, place_text(place), names_item ? format(" ({})", item) : "");
}

std::string state_text(const Deviation& deviation) {
  using enum Deviation::Kind;
  if (deviation.differences.empty())
    return format("{} still fails five minutes after the faults: {}", deviation.input,
                  deviation.status == 0 ? deviation.error : format("HTTP {}", deviation.status));
  auto text = differences_text(deviation.differences);
  if (const auto& lag = deviation.backlog; deviation.kind == stuck && !lag.program.empty())
    return format("an input waits for ever, because {} does not get past offset {} of {}: {}",
                  lag.program, lag.offset, lag.partition, text);
  if (deviation.kind == race) return "no serial order on one copy ends like this: " + text;
  if (deviation.kind == undecided) return text + ", unless it is one that names no input";
  if (deviation.number == 0 || deviation.is_mild() || deviation.kind == duplicated ||
      deviation.kind == repeated)
    return text;
  if (deviation.kind == stuck) return "an input waits for ever: " + text;
  if (deviation.kind == lost) return "the input was acknowledged, but " + text;
  const auto left = present_text(deviation);
  if (deviation.kind != half_done)
    return deviation.is_acknowledged ? text : "the input failed, and " + text;
  if (deviation.is_acknowledged) return format("the input {}, but {}", left, text);
  return format("the input failed{}{}, but {}", left.empty() ? "" : " and ", left, text);
}

}  // namespace logquake::report
