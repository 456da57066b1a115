#include "models/connect/api/connector_plugin.h"

#include <set>
#include <utility>

#include "models/connect/data/converter.h"
#include "sim/base/format.h"
#include "sim/base/regex.h"
#include "sim/base/setting_values.h"

namespace logquake::connect {
namespace {

using enum ConfigType;

std::optional<std::string> name_complaint(const std::string& name) {
  if (name.empty()) return "String may not be empty";
  std::string controls;
  for (const char letter : name) {
    const bool is_control = (letter >= 0 && letter < ' ') || letter == '\x7f';
    if (is_control)
      controls += format("{}{}", controls.empty() ? "" : ", ", static_cast<int>(letter));
  }
  if (controls.empty()) return std::nullopt;
  return "String may not contain control sequences but had the following ASCII chars: " + controls;
}

std::optional<std::string> converter_complaint(const std::string& name) {
  if (!converter_settings(name).empty()) return std::nullopt;
  if (!unmodelled_converter(name).empty()) return std::nullopt;  // refused by name elsewhere
  return format("Class {} could not be found.", name);
}

ConfigKey aliases_key(std::string name) {
  const auto complaint = [](const std::string& text) -> std::optional<std::string> {
    const auto aliases = split_list(text);
    if (std::set(aliases.begin(), aliases.end()).size() == aliases.size()) return std::nullopt;
    return "Duplicate alias provided.";
  };
  return key(std::move(name), list, "").valid(complaint, "each name once");
}

void add_common(std::vector<ConfigKey>& keys) {
  keys.push_back(required_key("name", string).valid(name_complaint, "text that is not empty"));
  keys.push_back(required_key("connector.class", string));
  keys.push_back(key("tasks.max", int32, "1").at_least(1));
  const std::string converters =
      "one of Kafka's own, such as JsonConverter or StringConverter, or Confluent's AvroConverter";
  keys.push_back(key("key.converter", klass, std::nullopt).valid(converter_complaint, converters));
  keys.push_back(
      key("value.converter", klass, std::nullopt).valid(converter_complaint, converters));
  keys.push_back(key("header.converter", klass, std::nullopt));
  keys.push_back(aliases_key("transforms"));
  keys.push_back(aliases_key("predicates"));
  keys.push_back(key("config.action.reload", string, "restart").one_of({"none", "restart"}));
  keys.push_back(key("errors.retry.timeout", int64, "0"));
  keys.push_back(key("errors.retry.delay.max.ms", int64, "60000"));
  keys.push_back(key("errors.tolerance", string, "none").one_of({"none", "all"}));
  keys.push_back(key("errors.log.enable", boolean, "false"));
  keys.push_back(key("errors.log.include.messages", boolean, "false"));
}

}  // namespace

std::string_view name_of(ConnectorType type) {
  return type == ConnectorType::source ? "source" : "sink";
}

std::string simple_name(std::string_view class_name) {
  return std::string(class_name.substr(class_name.rfind('.') + 1));
}

ConfigDefinition common_definition(ConnectorType type) {
  std::vector<ConfigKey> keys;
  add_common(keys);
  if (type == ConnectorType::source) {
    keys.push_back(key("topic.creation.groups", list, ""));
    keys.push_back(
        key("exactly.once.support", string, "requested").one_of({"requested", "required"}));
    keys.push_back(
        key("transaction.boundary", string, "poll").one_of({"poll", "interval", "connector"}));
    keys.push_back(key("transaction.boundary.interval.ms", int64, std::nullopt).at_least(0));
    keys.push_back(key("offsets.storage.topic", string, std::nullopt).only({}));
  } else {
    keys.push_back(key("topics", list, ""));
    keys.push_back(key("topics.regex", string, "").regex());
    keys.push_back(key("errors.deadletterqueue.topic.name", string, ""));
    keys.push_back(key("errors.deadletterqueue.topic.replication.factor", int16, "3"));
    keys.push_back(key("errors.deadletterqueue.context.headers.enable", boolean, "false"));
  }
  return ConfigDefinition(std::move(keys));
}

ConfigDefinition topic_creation_definition() {
  const auto positive = [](std::string name, ConfigType type) {
    return required_key(std::move(name), type)
        .valid(
            [](const std::string& value) -> std::optional<std::string> {
              const auto number = whole_number_value(value);
              if (number && (*number == -1 || *number > 0)) return std::nullopt;
              return "Value must be -1 or at least 1";
            },
            "-1 for the brokers' default, or at least 1");
  };
  return ConfigDefinition({positive("topic.creation.default.replication.factor", int16),
                           positive("topic.creation.default.partitions", int32)});
}

ConfigDefinition topic_groups_definition(const Properties& connector) {
  const auto complaint = [](const std::string& patterns) -> std::optional<std::string> {
    for (const std::string& pattern : split_list(patterns)) {
      if (!Regex::parse(pattern)) return "Syntax error in regular expression: " + pattern;
    }
    return std::nullopt;
  };
  const ConfigDefinition defaults = topic_creation_definition();
  std::vector<ConfigKey> keys = defaults.keys();
  for (const std::string& group : split_list(setting_in(connector, "topic.creation.groups"))) {
    if (group == "default") continue;
    for (const ConfigKey& inherited : defaults.keys()) {
      ConfigKey& own = keys.emplace_back(inherited);
      own.name.replace(own.name.find("default"), std::string_view("default").size(), group);
      own.required = false;
      own.fallback = setting_in(connector, inherited.name);
    }
    for (const char* side : {"include", "exclude"})
      keys.push_back(key(format("topic.creation.{}.{}", group, side), list, "")
                         .valid(complaint, "regular expressions"));
  }
  return ConfigDefinition(std::move(keys));
}

}  // namespace logquake::connect
