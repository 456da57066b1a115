#include "app/service_test/markers.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "harness/document/patterns.h"
#include "reports/plain_text.h"
#include "scenarios/effects/plan/observation.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

/// One value in a sample. Working on its text keeps the user's spelling, and {n}.
struct Slot {
  std::string effects::Sample::*part;
  std::size_t begin;
  std::string name;
  std::string value;

  bool is_number() const { return config::has_match(value, R"(^-?\d+(\.\d+)?$)"); }
  bool is_id() const {
    return config::has_match(
        name,
        "(?i:^id|[_-]id|uuid|key|ref|reference|e?mail|username|login|number|[_-]no)$|Id$|ID$");
  }
  bool is_text() const {
    return !is_number() && !config::has_match(name, "(?i)password|secret|token") &&
           !config::has_match(value, R"(^\d{4}-\d\d-\d\d|^(true|false)$)");
  }
  bool is_enumeration() const {
    return config::has_match(
               name,
               "(?i)(type|status|state|kind|currency|action|^op|event|level|method|topic|role)$") ||
           config::has_match(value, "^[A-Z_]+$");
  }
  std::string marked() const {
    if (is_number() || config::has_match(value, R"(^\{n[^}]*\}$)")) return "{marker}";
    if (config::has_match(value, R"(^[[:xdigit:]]{8}-[[:xdigit:]]{4}-|^[[:xdigit:]]{24,}$)"))
      return value[8] == '-' ? "a{marker}" + value.substr(8) : "a{marker}a" + value.substr(9);
    const auto at = std::min({value.find('@'), value.find("%40"), value.size()});
    // "ORD-1001" keeps its form.
    return config::captured(value.substr(0, at), R"((?s)^(.*?)(\d|\{n[^}]*\})*$)") + "{marker}" +
           value.substr(at);
  }
};

std::vector<Slot> slots_of(const effects::Sample& sample) {
  using effects::Sample;
  std::vector<Slot> slots;
  // The value is the second group, and ends the match.
  const auto add = [&](std::string Sample::*part, std::string_view pattern) {
    for (const auto& match : config::all_matches(sample.*part, pattern)) {
      // A value that is handed on stays as it is.
      if (!config::has_match(match.groups[2], R"(\$[{A-Za-z_])"))
        slots.push_back(
            {part, match.end - match.groups[2].size(), match.groups[1], match.groups[2]});
    }
  };
  if (config::has_match(sample.body, R"(^\s*[{\[]\s*["{\[\]}])")) {
    add(&Sample::body,
        R"re("([\w$@ .\p{L}-]+)"\s*:\s*(?|"((?:[^"\\]|\\.)*+)|(-?\d+(?:\.\d+)?|\{n\})))re");
  } else if (sample.body.starts_with("--")) {
    add(&Sample::body, R"re(name="(\w+)"\r\n\r\n([^\r]*))re");
  } else if (config::has_match(sample.body, R"(^[\w.-]+=\S*$)")) {
    add(&Sample::body, R"(([\w.-]+)=([^&]*))");
  } else {
    add(&Sample::body, R"(()([^,;|"\n]+))");
  }
  add(&Sample::path, R"([?&]([\w.-]+)=([^&]*))");
  if (slots.empty() || config::has_match(sample.path, R"(/(\d+|\{n\})$)"))
    add(&Sample::path, R"(/[^/]+/()([^/?]+)$)");
  return slots;
}

template <class Change>
effects::Sample with_values(effects::Sample sample, const std::vector<Slot>& slots,
                            Change value_of) {
  for (auto slot = slots.rbegin(); slot != slots.rend(); ++slot) {
    (sample.*slot->part).replace(slot->begin, slot->value.size(), value_of(*slot));
    if (!sample.key.empty() && sample.key == slot->value) sample.key = value_of(*slot);
  }
  return sample;
}

bool has_marker(const effects::Sample& sample) {
  return (sample.path + sample.key + sample.body).find("{marker}") != std::string::npos;
}

bool names_message(const std::string& name) {
  return config::has_match(name, "(?i)idempoten|(request|message|event|correlation|ce).?id");
}

effects::Sample with_marked_headers(effects::Sample sample) {
  for (auto& [name, value] : sample.headers) {
    if (names_message(name) && value.find('$') == std::string::npos)
      value = Slot{nullptr, 0, name, value}.marked();
  }
  return sample;
}

/// Also each segment of the path, as in /members/kim/withdrawal.
std::vector<Slot> slots_with_path_of(const effects::Sample& sample) {
  auto slots = slots_of(sample);
  const auto query = std::min(sample.path.find('?'), sample.path.size());
  std::erase_if(slots, [query](const Slot& each) {
    return each.part == &effects::Sample::path && each.begin < query;
  });
  std::vector<Slot> segments;
  for (const auto& match : config::all_matches(sample.path.substr(0, query), "[^/]+"))
    segments.push_back({&effects::Sample::path, match.begin, "id", match.groups[0]});
  slots.insert(slots.begin(), segments.begin(), segments.end());
  return slots;
}

/// A quantity of 1 is not the id 1.
bool is_same_thing(const Slot& one, const Slot& other) {
  return one.value == other.value && !one.value.empty() &&
         (one.is_number() ? one.is_id() && other.is_id() : one.is_text());
}

/// With the marker wherever it has one of those values. Its own message id must be new too.
effects::Sample following(const effects::Sample& sample, const std::vector<Slot>& marked) {
  auto slots = slots_with_path_of(sample);
  std::erase_if(slots, [&marked](const Slot& slot) {
    return !names_message(slot.name) && std::ranges::none_of(marked, [&slot](const Slot& each) {
      return is_same_thing(each, slot);
    });
  });
  return with_values(with_marked_headers(sample), slots, std::mem_fn(&Slot::marked));
}

/// The sets of fields that could hold the marker, the likeliest first. The last one is empty.
std::vector<std::vector<Slot>> marker_places(const effects::Sample& base) {
  constexpr std::size_t most = 12;
  std::vector<Slot> ids;
  std::vector<Slot> texts;
  std::vector<Slot> rest;
  std::vector<Slot> both;
  for (const auto& slot : slots_of(base)) {
    if (!slot.is_text() && !slot.is_number()) continue;
    const bool is_free = slot.is_text() && !slot.is_enumeration();
    (slot.is_id() ? ids : is_free ? texts : rest).push_back(slot);
    if (slot.is_id() || is_free) both.push_back(slot);
  }
  std::vector<std::vector<Slot>> variants;
  std::vector<std::string> seen;
  const auto add = [&](const std::vector<Slot>& slots) {
    const auto variant = with_values(base, slots, std::mem_fn(&Slot::marked));
    if (slots.empty() || variants.size() == most || contains(seen, variant.path + variant.body))
      return;
    seen.push_back(variant.path + variant.body);
    variants.push_back(slots);
  };
  add(ids);
  // An id may refer to something that must exist, such as a product.
  for (auto at = std::min<std::ptrdiff_t>(std::ssize(ids), 3); at-- > 0;) {
    auto others = ids;
    others.erase(others.begin() + at);
    add(others);
  }
  if (!ids.empty()) add({ids.front()});
  for (std::size_t at = 0; at < std::min<std::size_t>(texts.size(), 4); ++at) add({texts[at]});
  add(texts);
  add(both);
  for (const auto& slot : texts.empty() ? rest : std::vector<Slot>()) add({slot});
  variants.emplace_back();  // generated ids may still tell the inputs apart
  return variants;
}

}  // namespace

std::vector<effects::Input> marked_variants(const effects::Input& input) {
  auto chain = input.preparation;
  chain.push_back(input.sample);
  const auto first = std::ranges::find_if_not(chain, &effects::Sample::is_command);
  if (first == chain.end() || has_marker(*first)) return {input};
  std::vector<effects::Input> variants;
  for (const auto& slots : marker_places(*first)) {
    std::vector marked(chain.begin(), first);
    marked.push_back(with_values(with_marked_headers(*first), slots, std::mem_fn(&Slot::marked)));
    for (auto later = std::next(first); later != chain.end(); ++later)
      marked.push_back(has_marker(*later) ? *later : following(*later, slots));
    auto& variant = variants.emplace_back(effects::Input{marked.back()});
    variant.preparation.assign(marked.begin(), std::prev(marked.end()));
  }
  return variants;
}

bool share_a_value(const effects::Sample& earlier, const effects::Sample& later) {
  const auto others = slots_with_path_of(later);
  return std::ranges::any_of(slots_of(earlier), [&others](const Slot& one) {
    return !one.is_enumeration() && std::ranges::any_of(others, [&one](const Slot& other) {
      return is_same_thing(one, other);
    });
  });
}

std::string updated_body(const effects::Sample& marked) {
  auto slots = slots_of(marked);
  const auto is_marked = [](const Slot& slot) {
    return slot.value.find("{marker}") != std::string::npos;
  };
  const auto names_event = [](const Slot& slot) {
    return config::has_match(slot.name, "(?i)^(event|message)_?id$");
  };
  std::erase_if(slots, [&](const Slot& slot) {
    return slot.part != &effects::Sample::body || slot.value.find("{n") != std::string::npos ||
           (!names_event(slot) && (is_marked(slot) || slot.is_id() || slot.is_enumeration() ||
                                   !(slot.is_text() || slot.is_number())));
  });
  const bool has_number = std::ranges::any_of(slots, &Slot::is_number);
  if (std::ranges::all_of(slots, names_event)) return {};
  return with_values(
             marked, slots,
             [&](const Slot& slot) {
               if (names_event(slot))
                 return slot.value.starts_with("a{") ? "b" + slot.value.substr(1)
                                                     : "b" + slot.value;
               if (!slot.is_number()) return has_number ? slot.value : slot.value + "b";
               const auto point = std::min(slot.value.find('.'), slot.value.size());
               return format(
                   "{}{}",
                   std::min(parse_number<std::int64_t>(slot.value.substr(0, point)).value_or(0),
                            INT64_MAX - 1) +
                       1,
                   slot.value.substr(point));
             })
      .body;
}

}  // namespace logquake::scenario::service_test
