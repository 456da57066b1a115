#include "harness/hunt/vary.h"

#include <algorithm>
#include <set>

#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

std::string varied_key(const std::string& assignment) {
  return assignment.substr(0, assignment.find('='));
}

/// "acks" for "workload.0.properties/acks=1"; the whole key where it has no slash.
std::string varied_setting(const std::string& assignment) {
  const auto key = varied_key(assignment);
  return key.substr(key.find('/') + 1);
}

/// Nothing where a quote or a bracket is not closed.
std::optional<std::vector<std::string>> split_varied_values(std::string_view text) {
  std::vector<std::string> values(1);
  int depth = 0;
  char quote = '\0';
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '\\' && at + 1 < text.size()) {
      if (text[++at] != ',') values.back() += c;
      values.back() += text[at];
      continue;
    }
    if (quote != '\0') {
      if (c == quote) quote = '\0';
    } else if (c == '"' || c == '\'') {
      quote = c;
    } else if (c == '(' || c == '[' || c == '{') {
      ++depth;
    } else if (c == ')' || c == ']' || c == '}') {
      depth = std::max(depth - 1, 0);
    } else if (c == ',' && depth == 0) {
      values.emplace_back();
      continue;
    }
    values.back() += c;
  }
  if (quote != '\0' || depth > 0) return std::nullopt;
  for (auto& value : values) value = std::string(trimmed_value(value));
  return values;
}

// The values are left out, because they may be passwords.
Error bad_vary(const std::string& argument, std::string_view why) {
  return {ErrorCode::invalid_argument, format("--vary {}: {}", varied_key(argument), why)};
}

Result<std::vector<std::string>> values_to_vary(const std::string& argument) {
  const auto equals = argument.find('=');
  if (equals == std::string::npos || equals == 0)
    return bad_vary(argument, "expected KEY=A,B, such as cluster.brokers=3,5");
  auto values = split_varied_values(std::string_view(argument).substr(equals + 1));
  if (!values) return bad_vary(argument, "expected a closing quote or bracket");
  if (values->size() < 2)
    return bad_vary(argument, "expected at least two values, separated by commas; --set takes one");
  const std::set<std::string> distinct(values->begin(), values->end());
  if (distinct.contains(""))
    return bad_vary(argument, "expected a value on both sides of each comma; an empty one is \"\"");
  if (distinct.size() < values->size()) return bad_vary(argument, "a value is given twice");
  return std::move(*values);
}

bool is_key_within(const std::string& inner, const std::string& outer) {
  // A setting's name has dots of its own: "transforms" does not contain "transforms.a.type".
  const bool is_setting = outer.find('/') != std::string::npos;
  return inner == outer ||
         (!is_setting && (inner.starts_with(outer + ".") || inner.starts_with(outer + "/")));
}

bool may_override_key(const std::string& drawn, const std::string& key) {
  if (is_key_within(drawn, key) || is_key_within(key, drawn)) return true;
  // A topic's min.insync.replicas overrides the cluster's, but one producer's acks not another's.
  return varied_setting(drawn) == varied_setting(key) &&
         drawn.substr(0, drawn.find('.')) != key.substr(0, key.find('.'));
}

bool says_it_is_ignored(const ProblemCause& notice, const std::string& assignment) {
  return notice.kind == ProblemCause::Kind::ignored_settings &&
         notice.subject.starts_with(assignment.substr(0, assignment.find('.'))) &&
         contains(notice.settings, varied_setting(assignment));
}

std::string short_values(const VariedValues& values) {
  std::vector<std::string> parts;
  for (const auto& each : values) {
    const auto setting = varied_setting(each);
    const bool is_unique = std::ranges::count(values, setting, varied_setting) == 1;
    parts.push_back(is_unique ? setting + each.substr(varied_key(each).size()) : each);
  }
  return joined(parts);
}

}  // namespace

Result<std::vector<VariedValues>> configurations_of(const std::vector<std::string>& varied,
                                                    const std::vector<std::string>& sets) {
  std::vector<VariedValues> all(1);
  for (const auto& argument : varied) {
    const auto values = values_to_vary(argument);
    if (!values) return values.error();
    const auto key = varied_key(argument);
    const bool appends = key.find(".+") != std::string::npos;
    if (!appends && std::ranges::count(varied, key, varied_key) > 1)
      return bad_vary(argument, "is given twice: expected all its values in one --vary");
    if (!appends && std::ranges::count(sets, key, varied_key) > 0)
      return bad_vary(argument, "conflicts with a --set of the same key");
    if (all.size() * values->size() > most_configurations) {
      return bad_vary(argument, format("makes {} combinations: expected at most {}",
                                       all.size() * values->size(), most_configurations));
    }
    for (const auto& earlier : std::exchange(all, {})) {
      for (const auto& value : *values)
        all.emplace_back(earlier).push_back(format("{}={}", key, value));
    }
  }
  return all;
}

void notice_swarm_overrides(const Scenario& scenario, const std::vector<std::string>& assignments,
                            Problems& problems) {
  for (const auto& assignment : assignments) {
    const auto key = varied_key(assignment);
    const auto replaces = [&key](const SwarmSetting& drawn) {
      return drawn.chance.numerator != 0 &&
             (is_key_within(drawn.key, key) || is_key_within(key, drawn.key));
    };
    const auto drawn = std::ranges::find_if(scenario.swarm.settings, replaces);
    if (drawn == scenario.swarm.settings.end()) continue;
    problems.notice(
        drawn->place,
        format("[swarm] overrides --set {} in some seeds; to keep your value, add --set {}", key,
               joined(swarm_pins(scenario.swarm, {assignment}), " --set ")));
  }
}

std::vector<std::string> swarm_pins(const Swarm& swarm,
                                    const std::vector<std::string>& assignments) {
  std::vector<std::string> pins;
  std::set<std::string> groups;
  for (std::size_t at = 0; at < swarm.settings.size(); ++at) {
    const auto& drawn = swarm.settings[at];
    if (!drawn.group.empty()) groups.insert(drawn.group);
    const auto is_overridden = [&drawn](const std::string& assignment) {
      return may_override_key(drawn.key, varied_key(assignment));
    };
    if (std::ranges::none_of(assignments, is_overridden)) continue;
    auto pin = drawn.group.empty() ? format("swarm.settings.{}.chance=0", at)
                                   : format("swarm.group.{}.chance=0", groups.size() - 1);
    if (pins.empty() || pins.back() != pin) pins.push_back(std::move(pin));
  }
  return pins;
}

std::optional<Scenario> load_configuration(const std::string& name, const Catalog& catalog,
                                           Overrides overrides, const VariedValues& values,
                                           Problems& problems) {
  std::ranges::copy(values, std::back_inserter(overrides.sets));
  auto scenario = load_scenario(name, catalog, overrides, problems);
  if (!scenario) return std::nullopt;
  for (const auto& notice : scenario->notices) {
    for (const auto& value : values) {
      if (says_it_is_ignored(notice.cause, value))
        problems.add_in(notice.file, notice.place, notice.message);
    }
  }
  if (!problems.empty()) return std::nullopt;
  const auto pins = swarm_pins(scenario->swarm, values);
  if (pins.empty()) return scenario;
  std::ranges::copy(pins, std::back_inserter(overrides.sets));
  problems.notice(
      {}, format("[swarm] would override a varied setting, so the runs have {}", joined(pins)));
  return load_scenario(name, catalog, overrides, problems);
}

bool is_comparison(const Campaign& campaign) {
  return !campaign.scenarios.empty() && !campaign.scenarios.front().varied.empty();
}

std::string configuration_label(const Campaign& campaign, std::size_t scenario) {
  const auto& all = campaign.scenarios;
  const bool is_one_file = all.front().asked_for == all.back().asked_for;
  return is_comparison(campaign) && is_one_file ? short_values(all[scenario].varied)
                                                : name_with_values(all[scenario]);
}

std::string name_with_values(const CampaignScenario& scenario) {
  if (scenario.varied.empty()) return scenario.name;
  return format("{} [{}]", scenario.name, short_values(scenario.varied));
}

}  // namespace logquake::scenario
