#include "models/connect/data/config_definition.h"

#include <algorithm>
#include <limits>

#include "sim/base/format.h"
#include "sim/base/hot.h"
#include "sim/base/regex.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

/// Why the text is no value of the type, or nothing.
std::optional<std::string> type_complaint(ConfigType type, std::string_view text) {
  const auto number = [&](std::int64_t low, std::int64_t high) -> std::optional<std::string> {
    if (whole_number_value(text, low, high)) return std::nullopt;
    return "Not a number of type " + std::string(name_of(type));
  };
  switch (type) {
    case ConfigType::boolean: {
      if (boolean_value(text)) return std::nullopt;
      return "Expected value to be either true or false";
    }
    case ConfigType::int16:
      return number(std::numeric_limits<std::int16_t>::min(),
                    std::numeric_limits<std::int16_t>::max());
    case ConfigType::int32:
      return number(std::numeric_limits<std::int32_t>::min(),
                    std::numeric_limits<std::int32_t>::max());
    case ConfigType::int64:
      return number(std::numeric_limits<std::int64_t>::min(),
                    std::numeric_limits<std::int64_t>::max());
    case ConfigType::string:
    case ConfigType::list:
    case ConfigType::klass:
    case ConfigType::password:
      return std::nullopt;
  }
  return std::nullopt;
}

[[gnu::noinline]] std::string value_as_read(const ConfigKey& defined, std::string_view written) {
  const std::string_view value = trimmed_value(written);
  return defined.ignores_case ? lower_case(value) : std::string(value);
}

std::string invalid_value(std::string_view value, std::string_view name, std::string_view why) {
  return format("Invalid value {} for configuration {}: {}", value, name, why);
}

[[gnu::noinline]] ConfigProblem missing_problem(const ConfigKey& defined,
                                                const std::string& prefix) {
  const std::string name = prefix + defined.name;
  ConfigProblem problem{
      name, format("Missing required configuration \"{}\" which has no default value.", name),
      defined.expected};
  if (!defined.complaint_of_null.empty())
    problem.further.push_back(invalid_value("null", defined.name, defined.complaint_of_null));
  return problem;
}

[[gnu::noinline]] std::optional<ConfigProblem> value_problem(const ConfigKey& defined,
                                                             const std::string& prefix,
                                                             std::string_view written) {
  const std::string value = value_as_read(defined, written);
  const auto problem = [&](const std::string& name, const std::string& why) {
    const std::string shown = defined.type == ConfigType::password ? "[hidden]"
                              : defined.type == ConfigType::list   ? list_text(split_list(value))
                                                                   : value;
    return ConfigProblem{
        .key = prefix + defined.name,
        .message = defined.complains_in_own_words ? why : invalid_value(shown, name, why),
        .expected = defined.expected.empty() ? lower_case(name_of(defined.type)) : defined.expected,
        .invalid_value = defined.type == ConfigType::klass ? std::nullopt : std::optional(shown)};
  };
  if (const auto complaint = type_complaint(defined.type, value)) {
    auto made = problem(prefix + defined.name, *complaint);
    if (defined.refuses_null)
      made.further.push_back(invalid_value("null", defined.name, "Value must be non-null"));
    return made;
  }
  for (const auto& judge : defined.validators) {
    if (const auto complaint = judge(value)) return problem(defined.name, *complaint);
  }
  for (const auto& judge : defined.limits) {
    const auto limit = judge(value);
    if (!limit) continue;
    auto made = problem(prefix + defined.name, *limit);
    made.is_limit = true;
    made.invalid_value.reset();
    return made;
  }
  return std::nullopt;
}

}  // namespace

std::string setting_in(const Properties& properties, const std::string& name) {
  const auto at = properties.find(name);
  return at == properties.end() ? std::string() : at->second;
}

Properties trimmed_settings(Properties properties) {
  for (auto& [name, value] : properties) value = std::string(trimmed_value(value));
  return properties;
}

std::string_view name_of(ConfigType type) {
  constexpr std::string_view names[] = {"BOOLEAN", "STRING", "SHORT", "INT",
                                        "LONG",    "LIST",   "CLASS", "PASSWORD"};
  return names[static_cast<std::size_t>(type)];
}

ConfigKey key(std::string name, ConfigType type, std::optional<std::string> fallback) {
  ConfigKey made;
  made.name = std::move(name);
  made.type = type;
  made.fallback = std::move(fallback);
  return made;
}

ConfigKey required_key(std::string name, ConfigType type) {
  ConfigKey made = key(std::move(name), type, std::nullopt);
  made.required = true;
  return made;
}

ConfigKey ConfigKey::valid(Validator validator, std::string what) && {
  validators.push_back(std::move(validator));
  if (expected.empty()) expected = std::move(what);
  return std::move(*this);
}

ConfigKey ConfigKey::at_least(std::int64_t minimum) && {
  auto check = [minimum](const std::string& value) -> std::optional<std::string> {
    if (whole_number_value(value, minimum, std::numeric_limits<std::int64_t>::max()))
      return std::nullopt;
    return format("Value must be at least {}", minimum);
  };
  refuses_null = true;
  return std::move(*this).valid(check, format("at least {}", minimum));
}

ConfigKey ConfigKey::one_of(std::vector<std::string> allowed) && {
  std::vector<std::string> named = allowed;
  std::erase(named, "");
  std::string what = "one of " + joined(named);
  auto check = [allowed =
                    std::move(allowed)](const std::string& value) -> std::optional<std::string> {
    if (std::find(allowed.begin(), allowed.end(), value) != allowed.end()) return std::nullopt;
    return "String must be one of: " + joined(allowed);
  };
  return std::move(*this).valid(std::move(check), std::move(what));
}

ConfigKey ConfigKey::enumerator(std::vector<std::string> allowed) && {
  std::string what = "one of " + joined(allowed);
  auto check = [allowed =
                    std::move(allowed)](const std::string& value) -> std::optional<std::string> {
    const bool is_known = std::any_of(allowed.begin(), allowed.end(), [&](const auto& each) {
      return value == lower_case(each) || value == upper_case(each);
    });
    if (is_known) return std::nullopt;
    return "Invalid enumerator";
  };
  return std::move(*this).valid(std::move(check), std::move(what));
}

ConfigKey ConfigKey::any_case_of(std::vector<std::string> allowed) && {
  ignores_case = true;
  return std::move(*this).one_of(std::move(allowed));
}

ConfigKey ConfigKey::non_empty() && {
  auto check = [](const std::string& value) -> std::optional<std::string> {
    if (!value.empty()) return std::nullopt;
    return "String must be non-empty";
  };
  return std::move(*this).valid(check, "text that is not empty");
}

ConfigKey ConfigKey::regex() && {
  auto check = [](const std::string& value) -> std::optional<std::string> {
    const auto expression = Regex::parse(value);
    if (expression) return std::nullopt;
    return "Invalid regex: " + expression.error().message;
  };
  return std::move(*this).valid(check, "a regular expression");
}

ConfigKey ConfigKey::only(std::vector<std::string> modelled) && {
  const bool none = modelled.empty() || (modelled.size() == 1 && modelled.front().empty());
  std::string what = none ? "no value" : "one of " + joined(modelled);
  auto check = [none, modelled = std::move(modelled)](
                   const std::string& value) -> std::optional<std::string> {
    if (std::find(modelled.begin(), modelled.end(), value) != modelled.end()) return std::nullopt;
    if (none) return "Not modelled by this simulation";
    return "Not modelled by this simulation, which has: " + joined(modelled);
  };
  limits.push_back(std::move(check));
  expected = std::move(what);
  return std::move(*this);
}

const std::optional<std::string>& ParsedConfig::value(std::string_view name) const {
  const auto at = values_.find(name);
  LOGQUAKE_CHECK(at != values_.end(), format("configuration {} is not defined", name));
  return at->second;
}

const std::string& ParsedConfig::text(std::string_view name) const {
  const auto& found = value(name);
  return found ? *found : values_.find(std::string_view())->second.value();
}

std::optional<std::string> ParsedConfig::maybe(std::string_view name) const { return value(name); }

std::int64_t ParsedConfig::integer(std::string_view name) const {
  const auto number = whole_number_value(text(name), std::numeric_limits<std::int64_t>::min(),
                                         std::numeric_limits<std::int64_t>::max());
  LOGQUAKE_CHECK(number.has_value(), format("configuration {} holds no number", name));
  return *number;
}

bool ParsedConfig::flag(std::string_view name) const { return lower_case(text(name)) == "true"; }

std::vector<std::string> ParsedConfig::list(std::string_view name) const {
  return split_list(text(name));
}

void ConfigDefinition::add(const ConfigDefinition& other) {
  auto all = keys();
  all.insert(all.end(), other.keys().begin(), other.keys().end());
  keys_ = std::make_shared<Keys>(std::move(all));
}

const ConfigKey* ConfigDefinition::find(std::string_view name) const {
  const auto at = std::find_if(keys().begin(), keys().end(),
                               [&](const ConfigKey& k) { return k.name == name; });
  return at == keys().end() ? nullptr : &*at;
}

std::vector<ConfigProblem> ConfigDefinition::validate(const Properties& properties) const {
  return validate_behind({}, properties);
}

LOGQUAKE_HOT std::vector<ConfigProblem> ConfigDefinition::validate_behind(
    const std::string& prefix, const Properties& properties) const {
  std::vector<ConfigProblem> problems;
  for (const ConfigKey& defined : keys()) {
    const auto at = properties.find(defined.name);
    if (at == properties.end()) {
      if (defined.required) problems.push_back(missing_problem(defined, prefix));
    } else if (auto problem = value_problem(defined, prefix, at->second)) {
      problems.push_back(std::move(*problem));
    }
  }
  return problems;
}

LOGQUAKE_HOT Result<ParsedConfig> ConfigDefinition::parse(const Properties& properties) const {
  const auto problems = validate(properties);
  if (!problems.empty()) return Error{ErrorCode::config, problems.front().message};
  ParsedConfig config;
  config.values_.emplace("", "");  // what text() lends for null
  for (const ConfigKey& defined : keys()) {
    const auto at = properties.find(defined.name);
    if (at == properties.end()) {
      config.values_.insert_or_assign(defined.name, defined.fallback);
    } else {
      config.values_.insert_or_assign(defined.name, value_as_read(defined, at->second));
    }
  }
  return config;
}

std::vector<std::string> split_list(std::string_view text) { return list_value(text); }

std::string list_text(const std::vector<std::string>& parts) { return "[" + joined(parts) + "]"; }

std::string map_text(const Properties& properties) {
  std::string out = "{";
  for (const auto& [name, value] : properties)
    out += (out.size() > 1 ? ", " : "") + name + "=" + value;
  return out + "}";
}

}  // namespace logquake::connect
