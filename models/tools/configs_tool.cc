// kafka-configs, for topics, brokers and groups. Source: kafka.admin.ConfigCommand of Kafka 3.7.0.
#include <algorithm>
#include <array>
#include <utility>

#include "models/protocol/admin.h"
#include "models/protocol/config_source.h"
#include "models/tools/complaints.h"
#include "models/tools/tool.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::kafka::tools {
namespace {

using Takes = ToolOption::Takes;

constexpr auto configs_options = std::to_array<ToolOption>({
    {"add-config"},
    {"add-config-file", Takes::value, false},
    {"all", Takes::nothing, false},
    {"alter", Takes::nothing},
    {"bootstrap-controller", Takes::value, false},
    {"bootstrap-server"},
    {"broker"},
    {"broker-defaults", Takes::nothing},
    {"broker-logger", Takes::value, false},
    {"client", Takes::value, false},
    {"client-defaults", Takes::nothing, false},
    {"client-metrics", Takes::value, false},
    {"command-config", Takes::value, false},
    {"delete-config"},
    {"describe", Takes::nothing},
    {"entity-default", Takes::nothing},
    {"entity-name"},
    {"entity-type"},
    {"force", Takes::nothing},
    {"help", Takes::nothing},
    {"ip", Takes::value, false},
    {"ip-defaults", Takes::nothing, false},
    {"topic"},
    {"user", Takes::value, false},
    {"user-defaults", Takes::nothing, false},
    {"version", Takes::nothing},
    {"zk-tls-config-file", Takes::value, false},
    {"zookeeper"},
});
constexpr std::array<std::string_view, 2> configs_actions{"describe", "alter"};

/// Whose settings: a topic's, a broker's, or where the name is empty, those of all brokers.
struct Entity {
  std::string type;  // "topics", "brokers"; empty where nothing is named
  std::optional<std::string> name{};
  bool is_default = false;
};

Entity entity_in(const ToolArguments& arguments) {
  if (arguments.has("topic")) return {"topics", arguments.value("topic")};
  if (arguments.has("broker")) return {"brokers", arguments.value("broker")};
  if (arguments.has("broker-defaults")) return {"brokers", std::nullopt, true};
  return {arguments.value_or("entity-type", ""), arguments.value("entity-name"),
          arguments.has("entity-default")};
}

ToolAnswer only(std::string_view message) { return {format("{}\n", message), 1}; }

/// "a=1,b=[c,d]": what it sets; nothing where a part has no "=".
std::optional<ConfigChanges> added(const std::string& text) {
  ConfigChanges changes;
  std::string part;
  int depth = 0;
  for (const char c : text + ",") {
    if (c == '[') ++depth;
    if (c == ']') --depth;
    if (c != ',' || depth > 0) {
      if (c != '[' && c != ']') part += c;
      continue;
    }
    const auto equals = part.find('=');
    if (equals == std::string::npos) return std::nullopt;
    changes[part.substr(0, equals)] = part.substr(equals + 1);
    part.clear();
  }
  return changes;
}

std::optional<ToolAnswer> configs_refusal(const ToolArguments& arguments) {
  if (arguments.empty() || arguments.has("help")) {
    return with_help(
        "This tool helps to manipulate and describe entity config for a topic, client, user, "
        "broker, ip or client-metrics");
  }
  if (arguments.has("version")) return ToolAnswer{"3.7.0\n", 0};
  if (arguments.count(configs_actions) != 1)
    return with_help("Command must include exactly one action: --describe, --alter");
  const auto entity = entity_in(arguments);
  if (entity.type.empty()) return only("At least one entity type must be specified");
  if (!arguments.has("bootstrap-server")) {
    return only(
        format("Invalid entity type {}, the entity type must be one of users, brokers with a "
               "--zookeeper argument",
               entity.type));
  }
  constexpr std::array<std::string_view, 8> types{
      "groups", "topics", "clients", "users", "brokers", "ips", "broker-loggers", "client-metrics"};
  if (std::find(types.begin(), types.end(), entity.type) == types.end()) {
    return only(
        format("Invalid entity type {}, the entity type must be one of topics, clients, "
               "users, brokers, ips, broker-loggers, client-metrics with a "
               "--bootstrap-server or --bootstrap-controller argument",
               entity.type));
  }
  if (!arguments.has("alter")) return std::nullopt;
  if (!entity.name && !entity.is_default)
    return only(format("an entity name must be specified with --alter of {}", entity.type));
  if (!arguments.has("add-config") && !arguments.has("delete-config")) {
    return only(
        "At least one of --add-config, --add-config-file, or --delete-config must be specified "
        "with --alter");
  }
  if (arguments.has("add-config") && !added(*arguments.value("add-config"))) {
    return only(
        "requirement failed: Invalid entity config: all configs to be added must be in the format "
        "\"key=val\".");
  }
  return std::nullopt;
}

/// By ConfigSource, in the words of the tool.
constexpr std::array<std::string_view, 9> sources{"UNKNOWN",
                                                  "DYNAMIC_TOPIC_CONFIG",
                                                  "DYNAMIC_BROKER_CONFIG",
                                                  "DYNAMIC_DEFAULT_BROKER_CONFIG",
                                                  "STATIC_BROKER_CONFIG",
                                                  "DEFAULT_CONFIG",
                                                  "DYNAMIC_BROKER_LOGGER_CONFIG",
                                                  "DYNAMIC_CLIENT_METRICS_CONFIG",
                                                  "DYNAMIC_GROUP_CONFIG"};

class ConfigsTool {
 public:
  explicit ConfigsTool(ToolRun& run)
      : run_(run), arguments_(run.arguments), admin_(run.admin()), entity_(entity_in(arguments_)) {}

  void work() {
    const bool is_of_one_group = is_group() && entity_.name;
    if (!is_topic() && entity_.type != "brokers" && !is_of_one_group) {
      run_.print(format("settings of {} are not modelled", entity_.type));
      run_.answer.exit_code = 1;
    } else if (arguments_.has("alter")) {
      alter();
    } else if (entity_.name || entity_.is_default) {
      describe(entity_.name.value_or(""));
    } else {
      describe_all();
    }
  }

 private:
  bool is_topic() const { return entity_.type == "topics"; }
  bool is_group() const { return entity_.type == "groups"; }
  std::string_view noun() const { return is_topic() ? "topic" : is_group() ? "group" : "broker"; }

  void fail(const Error& error, std::string_view call) {
    const auto told = as_java_tells(error, call);
    std::string words;
    for (const auto& word : run_.command.words) words += (words.empty() ? "" : " ") + word.text;
    run_.print(format("Error while executing config command with args '{}'", words));
    run_.print(format("java.util.concurrent.ExecutionException: {}: {}", exception_of(told.code),
                      told.code == ErrorCode::unknown_topic_or_partition ? "" : told.message));
    run_.answer.exit_code = 1;
  }

  Outcome<std::vector<DescribedConfig>> configs_of(const std::string& name) {
    return admin_.describe_configs(is_topic()   ? ConfigResourceType::topic
                                   : is_group() ? ConfigResourceType::group
                                                : ConfigResourceType::broker,
                                   name);
  }
  /// Whether the setting was given to the entity itself.
  bool is_own(const DescribedConfig& config, const std::string& name) const {
    const auto own = is_topic()     ? from_topic
                     : is_group()   ? from_group
                     : name.empty() ? from_all_brokers
                                    : from_this_broker;
    return config.config_source == own;
  }

  void alter() {
    const auto name = entity_.name.value_or("");
    ConfigChanges changes;
    if (const auto text = arguments_.value("add-config")) changes = *added(*text);
    std::vector<std::string> unknown;
    if (const auto text = arguments_.value("delete-config")) {
      const auto configs = configs_of(name);
      if (!configs) return fail(configs.error(), "describeConfigs");
      std::string setting;
      for (const char c : *text + ",") {
        if (c != ',') {
          setting += c;
          continue;
        }
        const bool is_set = std::any_of(configs->begin(), configs->end(), [&](const auto& config) {
          return config.name == setting && is_own(config, name);
        });
        if (!is_set) unknown.push_back(setting);
        changes[std::exchange(setting, {})] = std::nullopt;
      }
    }
    if (!unknown.empty()) {
      run_.print(format("Invalid config(s): {}", joined(unknown, ",")));
      run_.answer.exit_code = 1;
      return;
    }
    const auto broker = parse_number<std::int32_t>(name);
    const auto altered =
        is_topic() ? admin_.alter_topic_configs(name, changes)
        : is_group()
            ? admin_.alter_group_configs(name, changes)
            : admin_.alter_broker_configs(
                  name.empty() ? std::nullopt : std::optional(BrokerId(broker.value_or(-1))),
                  changes);
    if (!altered) return fail(altered.error(), "incrementalAlterConfigs");
    run_.print(name.empty() ? "Completed updating default config for brokers in the cluster."
                            : format("Completed updating config for {} {}.", noun(), name));
  }

  void describe(const std::string& name) {
    run_.print(name.empty() ? "Default configs for brokers in the cluster are:"
                            : format("Dynamic configs for {} {} are:", noun(), name));
    const auto configs = configs_of(name);
    if (!configs) return fail(configs.error(), "describeConfigs");
    for (const auto& config : *configs) {
      if (!is_own(config, name)) continue;
      const auto source = static_cast<std::uint8_t>(config.config_source);
      const auto setting = format("{}={}", config.name, config.value.value_or("null"));
      run_.print(format("  {} sensitive={} synonyms={{{}:{}}}", setting, config.is_sensitive,
                        sources.at(source), setting));
    }
  }

  void describe_all() {
    if (is_topic()) {
      const auto topics = admin_.list_topics();
      if (!topics) return fail(topics.error(), "listTopics");
      for (const auto& topic : *topics) describe(topic);
      return;
    }
    const auto brokers = admin_.brokers();
    if (!brokers) return fail(brokers.error(), "describeCluster");
    for (const auto broker : *brokers) describe(format("{}", broker));
    describe("");
  }

  ToolRun& run_;
  const ToolArguments& arguments_;
  Admin admin_;
  Entity entity_;
};

}  // namespace

Tool configs_tool() {
  return {"kafka-configs", configs_options, complaint_with_help, configs_refusal,
          [](ToolRun& run) { ConfigsTool(run).work(); }};
}

}  // namespace logquake::kafka::tools
