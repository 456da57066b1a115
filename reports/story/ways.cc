#include "reports/story/ways.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "reports/story/field_values.h"
#include "reports/story/row_content.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::report {
namespace {

using Thing = std::uint32_t;

// Of a longer range (a deleted segment, a log cut to nothing) no single record is told.
constexpr std::int64_t most_named = 10'000;  // chosen

struct Range {
  std::int64_t first = 0;
  std::int64_t count = 0;
};

// What one fact names by one naming: things that differ in their last part.
struct Named {
  std::size_t thread_index = 0;
  std::string where;
  std::optional<Range> numbers;  // the last part, where it is one
  std::string word;              // else
};

// What a field of a naming says: see docs/debugging.md.
std::optional<std::string> part_at(const sim::RecordedFact& fact, std::string_view field) {
  constexpr std::string_view content = "{}";
  const bool is_bare = field.starts_with('.');
  const bool is_content = field.ends_with(content);
  if (is_bare) field.remove_prefix(1);
  if (is_content) field.remove_suffix(content.size());
  auto part = value_at(fact.fields_json, field);
  if (!part) return part;
  if (is_content) return row_content(*part);
  return is_bare ? part->substr(part->rfind('.') + 1) : part;  // npos + 1 is zero
}

std::optional<std::int64_t> number_at(const sim::RecordedFact& fact, std::string_view path) {
  const auto text = value_at(fact.fields_json, path);
  return text ? parse_number<std::int64_t>(*text) : std::nullopt;
}

// "base_offset..last_offset", and without the last number "to..<from".
std::optional<Range> range_of(const sim::RecordedFact& fact, std::string_view field) {
  const auto dots = field.find("..");
  if (dots == std::string_view::npos) return std::nullopt;
  const bool leaves_last = field.substr(dots + 2).starts_with('<');
  const auto first = number_at(fact, field.substr(0, dots));
  const auto last = number_at(fact, field.substr(dots + (leaves_last ? 3 : 2)));
  if (!first || !last || *first < 0 || *last < *first) return std::nullopt;
  const auto count = *last - *first + (leaves_last ? 0 : 1);
  if (count < 1 || count > most_named) return std::nullopt;
  return Range{*first, count};
}

std::optional<Named> named_in(const sim::RecordedFact& fact, const Naming& naming,
                              std::size_t thread_index, std::int64_t count_elsewhere) {
  Named named{.thread_index = thread_index, .where = {}, .numbers = {}, .word = {}};
  for (std::size_t at = 0; at + 1 < naming.fields.size(); ++at) {
    const auto part = part_at(fact, naming.fields[at]);
    if (!part || part->empty()) return std::nullopt;
    named.where += (at > 0 ? " " : "") + *part;
  }
  const auto& last = naming.fields.back();
  if (last == "#") {
    named.numbers = Range{0, count_elsewhere};
    return named;
  }
  if (last.find("..") != std::string::npos) {
    named.numbers = range_of(fact, last);
    return named.numbers ? std::optional(named) : std::nullopt;
  }
  const auto word = part_at(fact, last);
  if (!word || word->empty()) return std::nullopt;
  if (const auto number = parse_number<std::int64_t>(*word)) {
    if (*number < 0) return std::nullopt;  // "-1": none, or unknown
    named.numbers = Range{*number, 1};
  } else {
    named.word = *word;
  }
  return named;
}

// Things by their names, and which of them are one.
class Things {
 public:
  explicit Things(const Threads& threads) : threads_(threads) {}

  std::vector<Thing> of(const Named& named, bool begins_anew) {
    std::vector<Thing> things;
    const auto group = groups_.emplace(std::pair(named.thread_index, named.where), groups_.size());
    const auto group_number = group.first->second;
    if (!named.numbers) {
      things.push_back(
          numbered(words_, {group_number, named.word}, begins_anew, named, named.word));
      return things;
    }
    for (std::int64_t at = 0; at < named.numbers->count; ++at) {
      const auto number = named.numbers->first + at;
      const auto text = threads_.threads[named.thread_index].hex ? format("0x{:x}", number)
                                                                 : format("{}", number);
      things.push_back(numbered(numbers_, {group_number, number}, begins_anew, named, text));
    }
    return things;
  }

  void join(Thing one, Thing other) {
    one = root(one);
    other = root(other);
    if (one != other) parents_[std::max(one, other)] = std::min(one, other);
  }
  Thing root(Thing thing) {
    while (parents_[thing] != thing) thing = parents_[thing] = parents_[parents_[thing]];
    return thing;
  }
  std::size_t size() const { return names_.size(); }
  const ThingName& name(Thing thing) const { return names_[thing]; }

 private:
  template <class Key>
  Thing numbered(std::map<Key, Thing>& known, const Key& key, bool begins_anew, const Named& named,
                 const std::string& which) {
    const auto [at, is_new] = known.emplace(key, static_cast<Thing>(names_.size()));
    if (!is_new && !begins_anew) return at->second;
    at->second = static_cast<Thing>(names_.size());
    names_.push_back({named.thread_index, named.where, which});
    parents_.push_back(at->second);
    return at->second;
  }

  const Threads& threads_;
  std::map<std::pair<std::size_t, std::string>, std::size_t> groups_;
  std::map<std::pair<std::size_t, std::int64_t>, Thing> numbers_;
  std::map<std::pair<std::size_t, std::string>, Thing> words_;
  std::vector<ThingName> names_;
  std::vector<Thing> parents_;
};

// What each fact names, joined while the facts are read in their order.
class Joining {
 public:
  Joining(const std::vector<sim::RecordedFact>& facts, const Threads& threads)
      : facts_(facts), threads_(threads), things_(threads), named_(facts.size()) {
    for (std::size_t thread_index = 0; thread_index < threads.threads.size(); ++thread_index) {
      for (const auto& naming : threads.threads[thread_index].named_by)
        namings_[naming.kind].push_back({thread_index, &naming});
    }
    for (std::size_t fact = 0; fact < facts.size(); ++fact) {
      read(fact);
      follow_cause(fact);
    }
  }

  Things& things() { return things_; }
  const std::vector<Thing>& named(std::size_t fact) const { return named_[fact]; }

 private:
  void read(std::size_t at) {
    const auto& fact = facts_[at];
    const auto namings = namings_.find(fact.kind);
    if (namings == namings_.end()) return;
    const bool begins_anew = std::any_of(
        threads_.begins_anew.begin(), threads_.begins_anew.end(), [&fact](const auto& each) {
          return each.kind == fact.kind && value_at(fact.fields_json, each.word) == "true";
        });
    std::vector<Thing> first_joined;
    std::int64_t count = 1;
    for (const auto& [thread_index, naming] : namings->second) {
      const auto named = named_in(fact, *naming, thread_index, count);
      if (!named) continue;
      const auto found = things_.of(*named, begins_anew && !threads_.threads[thread_index].hidden);
      named_[at].insert(named_[at].end(), found.begin(), found.end());
      if (!threads_.threads[thread_index].joins) continue;
      if (first_joined.empty()) {
        first_joined = found;
        count = std::ssize(found);
      } else if (first_joined.size() == found.size()) {
        for (std::size_t each = 0; each < found.size(); ++each)
          things_.join(first_joined[each], found[each]);
      }
    }
  }

  void follow_cause(std::size_t at) {
    const auto& fact = facts_[at];
    for (const auto& [kind, cause_kind] : threads_.like_their_cause) {
      if (kind != fact.kind) continue;
      const auto cause = std::lower_bound(
          facts_.begin(), facts_.begin() + static_cast<std::ptrdiff_t>(at), fact.cause,
          [](const sim::RecordedFact& each, sim::EventId id) { return each.id < id; });
      if (cause->id != fact.cause || cause->kind != cause_kind) continue;
      const auto& theirs = named_[static_cast<std::size_t>(cause - facts_.begin())];
      for (const auto thing : theirs) {
        if (!threads_.threads[things_.name(thing).thread_index].joins) continue;
        for (const auto own : named_[at]) {
          if (threads_.threads[things_.name(own).thread_index].joins) things_.join(thing, own);
        }
        if (named_[at].empty()) named_[at].push_back(thing);
        break;
      }
    }
  }

  const std::vector<sim::RecordedFact>& facts_;
  const Threads& threads_;
  std::map<std::string_view, std::vector<std::pair<std::size_t, const Naming*>>> namings_;
  Things things_;
  std::vector<std::vector<Thing>> named_;
};

std::vector<std::string_view> words_of(std::string_view text) {
  std::vector<std::string_view> words;
  while (!text.empty()) {
    const auto end = std::min(text.find_first_of(" @,"), text.size());
    if (end > 0) words.push_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return words;
}

// Whether the fact says that `name` is `value`: as a field, or in a list of columns.
bool says(const sim::RecordedFact& fact, std::string_view name, std::string_view value) {
  return value_at(fact.fields_json, name) == value ||
         fact.fields_json.find(format(R"({{"column":{},"value":{}}})", json_quoted(name),
                                      json_quoted(value))) != std::string::npos;
}

// A name has the words if they stand in it in their order, each as a whole.
bool has_words(std::string_view name, const std::vector<std::string_view>& words) {
  const auto parts = words_of(name);
  auto part = parts.begin();
  return std::all_of(words.begin(), words.end(), [&](std::string_view word) {
    part = std::find(part, parts.end(), word);
    return part != parts.end() && (++part, true);
  });
}

}  // namespace

Ways::Ways(const std::vector<sim::RecordedFact>& facts, const Threads& threads)
    : facts_(facts), of_fact_(facts.size()) {
  if (threads.empty()) return;
  for (const auto& each : threads.threads) threads_.push_back(each.name);
  Joining joining(facts, threads);
  auto& things = joining.things();
  constexpr auto none = static_cast<std::uint32_t>(-1);
  std::vector<std::uint32_t> way_of(things.size(), none);  // by root
  std::vector<bool> is_named(things.size(), false);
  for (std::size_t fact = 0; fact < facts.size(); ++fact) {
    auto& ways = of_fact_[fact];
    for (const auto thing : joining.named(fact)) {
      auto& way = way_of[things.root(thing)];
      if (way == none) {
        way = static_cast<std::uint32_t>(all_.size());
        all_.emplace_back();
      }
      if (!is_named[thing]) {
        is_named[thing] = true;
        all_[way].names.push_back(things.name(thing));
      }
      ways.push_back(way);
    }
    std::sort(ways.begin(), ways.end());
    ways.erase(std::unique(ways.begin(), ways.end()), ways.end());
    for (const auto way : ways) all_[way].facts.push_back(fact);
  }
  for (auto& way : all_) {
    const auto is_hidden = [&threads](const ThingName& name) {
      return threads.threads[name.thread_index].hidden;
    };
    if (!std::all_of(way.names.begin(), way.names.end(), is_hidden))
      std::erase_if(way.names, is_hidden);
    std::stable_sort(way.names.begin(), way.names.end(),
                     [](const ThingName& left, const ThingName& right) {
                       return left.thread_index < right.thread_index;
                     });
    way.title = format("{} {}", threads_[way.names.front().thread_index], way.names.front().text());
  }
}

std::vector<const Way*> Ways::find(std::string_view asked) const {
  std::vector<std::string_view> words;
  std::vector<std::pair<std::string_view, std::string_view>> fields;
  for (const auto word : words_of(asked)) {
    const auto equals = word.find('=');
    if (equals == std::string_view::npos) {
      words.push_back(word);
    } else {
      fields.emplace_back(word.substr(0, equals), word.substr(equals + 1));
    }
  }
  // Of a table the row itself, not what was copied from it.
  const auto named = std::find_if(words.begin(), words.end(), [this](std::string_view word) {
    return std::find(threads_.begin(), threads_.end(), word) == threads_.end();
  });
  const auto subject = named == words.end() ? std::string() : json_quoted(*named);
  const auto says_all = [&](const Way& way) {
    return std::all_of(fields.begin(), fields.end(), [&](const auto& field) {
      return std::any_of(way.facts.begin(), way.facts.end(), [&](std::size_t fact) {
        return facts_[fact].fields_json.find(subject) != std::string::npos &&
               says(facts_[fact], field.first, field.second);
      });
    });
  };
  std::vector<const Way*> exact;
  std::vector<const Way*> loose;
  for (const auto& way : all_) {
    bool is_exact = false;
    bool is_loose = false;
    for (const auto& name : way.names) {
      const auto text = name.text();
      is_exact = is_exact || words_of(text) == words;
      is_loose = is_loose || has_words(format("{} {}", threads_[name.thread_index], text), words);
    }
    if (!is_loose || !says_all(way)) continue;
    (is_exact ? exact : loose).push_back(&way);
  }
  if (words.empty() && fields.empty()) return {};
  return exact.empty() ? loose : exact;
}

const Way* Ways::with_most_of(const std::vector<sim::EventId>& facts) const {
  std::map<std::uint32_t, std::size_t> counts;
  for (const auto id : facts) {
    const auto at = std::lower_bound(
        facts_.begin(), facts_.end(), id,
        [](const sim::RecordedFact& fact, sim::EventId wanted) { return fact.id < wanted; });
    if (at == facts_.end() || at->id != id) continue;
    for (const auto way : of_fact_[static_cast<std::size_t>(at - facts_.begin())]) ++counts[way];
  }
  const auto most = std::max_element(
      counts.begin(), counts.end(),
      [](const auto& left, const auto& right) { return left.second < right.second; });
  return most == counts.end() ? nullptr : &all_[most->first];
}

}  // namespace logquake::report
