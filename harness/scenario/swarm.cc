#include "harness/scenario/swarm.h"

#include <algorithm>
#include <optional>

#include "harness/document/table_reader.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/base/time.h"
#include "sim/random.h"

namespace logquake::scenario {
namespace {

/// A bare duration, or one in the quotes of a TOML text.
std::optional<Duration> duration_in(const std::string& text) {
  if (text.size() < 3 || text.front() != '"' || text.back() != '"') return std::nullopt;
  const auto duration = parse_duration(std::string_view(text).substr(1, text.size() - 2));
  if (!duration || *duration < Duration::zero()) return std::nullopt;
  return *duration;
}

/// The value as TOML, as far as settings can be drawn of it.
std::optional<std::string> toml_of(const Value& value) {
  switch (value.kind()) {
    case Value::Kind::integer:
      return format("{}", value.integer());
    case Value::Kind::boolean:
      return value.boolean() ? "true" : "false";
    case Value::Kind::real:
      return value.text();
    case Value::Kind::text:
      if (value.text().find_first_of("\"\\\n") != std::string::npos) return std::nullopt;
      return format("\"{}\"", value.text());
    default:
      return std::nullopt;
  }
}

std::string read_end(TableReader& table, std::string_view key) {
  const auto* value = table.value(key);
  if (value == nullptr) return {};
  const auto text = toml_of(*value);
  if (text && (parse_number<std::int64_t>(*text) || duration_in(*text))) return *text;
  table.fail_expected(key, Phrase("a whole number or a duration such as \"250ms\""));
  return {};
}

bool is_in_order(const SwarmSetting& setting) {
  const auto low = parse_number<std::int64_t>(setting.from);
  const auto high = parse_number<std::int64_t>(setting.to);
  if (low && high) return *low <= *high;
  const auto shortest = duration_in(setting.from);
  const auto longest = duration_in(setting.to);
  return shortest && longest && *shortest <= *longest;
}

SwarmSetting read_setting(TableReader& table) {
  SwarmSetting setting;
  setting.place = table.place();
  setting.key = table.required_text("key");
  setting.chance = table.ratio("chance", setting.chance);
  setting.from = read_end(table, "from");
  setting.to = read_end(table, "to");
  if (const auto* among = table.value("among")) {
    if (!among->is(Value::Kind::list) || among->elements().empty()) {
      table.fail_expected("among", Phrase("a list of values such as [3, 5]"));
    } else {
      for (const auto& each : among->elements()) {
        if (const auto text = toml_of(each)) {
          setting.among.push_back(*text);
        } else {
          table.fail("among", Phrase("a swarm cannot vary {}", found_phrase(each)));
        }
      }
    }
    if (table.has("from") || table.has("to"))
      table.fail("among", Phrase("expected either `among` or `from` and `to`"));
  } else if (!table.has("from") || !table.has("to")) {
    table.fail("key", Phrase("expected the possible values: `among`, or `from` and `to`"));
  } else if (!setting.from.empty() && !setting.to.empty() && !is_in_order(setting)) {
    table.fail("to", Phrase("expected at least `from`, which is {}, and of the same type, found {}",
                            setting.from, setting.to));
  }
  return setting;
}

std::string one_line_toml(const Value& value) {
  std::vector<std::string> parts;
  for (const auto& element : value.elements()) parts.push_back(one_line_toml(element));
  for (const auto& entry : value.entries())
    parts.push_back(format("{} = {}", json_quoted(entry.key), one_line_toml(entry.value)));
  if (value.is(Value::Kind::list)) return format("[{}]", joined(parts));
  if (value.is(Value::Kind::table)) return format("{{ {} }}", joined(parts));
  return toml_of(value).value_or(json_quoted(value.text()));
}

void read_swarm_variant(TableReader& table, SwarmSetting setting, Swarm& swarm) {
  setting.place = table.place();
  // The content hash ignores the order of keys, so the run must too.
  auto keys = table.keys();
  std::ranges::sort(keys);
  for (const auto& key : keys) {
    const Value& value = *table.value(key);
    setting.key = key;
    setting.among.clear();
    for (const auto& each : value.elements()) setting.among.push_back(one_line_toml(each));
    if (!value.is(Value::Kind::list)) setting.among.push_back(one_line_toml(value));
    if (setting.among.empty())
      table.fail_expected(key, Phrase("a value, or a list of values to pick from"));
    if (value.is(Value::Kind::table) && key.find('.') == std::string::npos)
      table.fail(key, Phrase("expected a path in quotes, such as \"cluster.brokers\""));
    swarm.settings.push_back(setting);
  }
}

void read_swarm_group(TableReader& table, Swarm& swarm) {
  SwarmSetting setting;
  setting.group = table.text("name");
  const auto has_name = [&setting](const SwarmSetting& other) {
    return other.group == setting.group;
  };
  if (setting.group.empty() || std::ranges::any_of(swarm.settings, has_name))
    table.fail("name", Phrase("expected a name that no other group has"));
  setting.chance = table.ratio("chance", setting.chance);
  auto tables = table.tables("variant");
  if (tables.empty())
    table.fail("variant", Phrase("expected at least one [[swarm.group.variant]]"));
  setting.variants = static_cast<int>(tables.size());
  setting.variant = 0;
  for (auto& each : tables) {
    read_swarm_variant(each, setting, swarm);
    ++setting.variant;
  }
}

bool is_variant_drawn(const SwarmSetting& setting, std::uint64_t seed) {
  auto random = sim::Random(seed).split("swarm/group").split(setting.group);
  return random.chance(setting.chance) &&
         random.between(0, setting.variants - 1) == setting.variant;
}

/// A duration between the two, in steps that read well.
std::string drawn_duration(Duration low, Duration high, sim::Random& random) {
  const Duration step = low >= 1ms ? Duration(1ms) : Duration(1us);
  return format("\"{}\"",
                logquake::to_text(Duration(random.between(low / step, high / step) * step)));
}

std::string drawn_text(const SwarmSetting& setting, sim::Random& random) {
  if (!setting.among.empty()) return random.pick(setting.among);
  switch (random.below(8)) {
    case 0:
      return setting.from;
    case 1:
      return setting.to;
    default:
      break;
  }
  const auto low = parse_number<std::int64_t>(setting.from);
  if (low)
    return format("{}",
                  random.between(*low, parse_number<std::int64_t>(setting.to).value_or(*low)));
  const auto shortest = duration_in(setting.from).value_or(Duration::zero());
  return drawn_duration(shortest, duration_in(setting.to).value_or(shortest), random);
}

}  // namespace

std::vector<std::string> SwarmSetting::extremes() const {
  if (!among.empty()) return among;
  return {from, to};
}

Swarm read_swarm(TableReader& table) {
  Swarm swarm;
  for (auto& setting : table.tables("settings")) swarm.settings.push_back(read_setting(setting));
  for (auto& group : table.tables("group")) read_swarm_group(group, swarm);
  return swarm;
}

std::string to_string(const DrawnSetting& setting) {
  return format("{} = {}", setting.key, setting.text);
}

std::vector<DrawnSetting> drawn_settings(const Swarm& swarm, std::uint64_t seed) {
  std::vector<DrawnSetting> drawn;
  const auto root = sim::Random(seed).split("swarm/setting");
  for (const auto& setting : swarm.settings) {
    auto random = root.split(setting.key);
    if (setting.group.empty()) {
      if (!random.chance(setting.chance)) continue;
    } else {
      if (!is_variant_drawn(setting, seed)) continue;
      random = random.split(setting.group);
    }
    drawn.push_back({setting.key, drawn_text(setting, random)});
  }
  return drawn;
}

std::vector<SwarmTrial> swarm_trials(const Swarm& swarm) {
  std::vector<SwarmTrial> trials;
  const SwarmSetting* previous = nullptr;
  for (const auto& setting : swarm.settings) {
    if (previous == nullptr || setting.group.empty() || setting.group != previous->group ||
        setting.variant != previous->variant)
      trials.push_back({setting.place, std::vector<std::vector<DrawnSetting>>(1)});
    previous = &setting;
    auto& draws = trials.back().draws;
    const auto values = setting.extremes();
    while (draws.size() < values.size()) draws.push_back(draws.front());
    for (std::size_t at = 0; at < draws.size(); ++at)
      draws[at].push_back({setting.key, values[at % values.size()]});
  }
  return trials;
}

}  // namespace logquake::scenario
