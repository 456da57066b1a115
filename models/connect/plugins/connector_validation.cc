// What a worker says to a connector's configuration before it stores it.
// Source: C-RST-31 to 35; Apache Kafka 3.7.0, AbstractHerder.validateConnectorConfig(), whose
// answers testdata/creations.txt has.
#include "models/connect/plugins/connector_validation.h"

#include <algorithm>

#include "models/client/config.h"
#include "models/client/config_table.h"
#include "models/connect/data/converter.h"
#include "models/connect/data/debezium_version.h"
#include "models/connect/plugins/plugin_registry.h"
#include "models/connect/plugins/unmodelled.h"
#include "models/connect/plugins/unsimulated_settings.h"
#include "models/connect/transforms/transform_chain.h"
#include "sim/base/format.h"
#include "sim/base/regex.h"
#include "sim/base/setting_range.h"
#include "sim/base/setting_table.h"
#include "sim/base/setting_values.h"

namespace logquake::connect {
namespace {

void check_topics(const Properties& config, std::vector<ConfigProblem>& problems) {
  const bool has_topics = !split_list(setting_in(config, "topics")).empty();
  const bool has_regex = !split_list(setting_in(config, "topics.regex")).empty();
  if (has_topics != has_regex) return;
  const std::string message =
      has_topics ? "topics and topics.regex are mutually exclusive options, but both are set."
                 : "Must configure one of topics or topics.regex";
  const std::string expected = "exactly one of topics and topics.regex";
  problems.push_back({"topics", message, expected});
  problems.push_back({"topics.regex", message, expected});
}

void check_group(const Properties& config, std::string_view worker_group,
                 std::vector<ConfigProblem>& problems) {
  const std::string group = config.contains("consumer.override.group.id")
                                ? setting_in(config, "consumer.override.group.id")
                                : "connect-" + setting_in(config, "name");
  if (group != worker_group) return;
  problems.push_back(
      {"name",
       format("Consumer group {} conflicts with Connect worker group {}", group, worker_group),
       "a name whose consumer group is not the workers' own"});
}

void check_dead_letters(const Properties& config, std::vector<ConfigProblem>& problems) {
  const std::string dead = setting_in(config, "errors.deadletterqueue.topic.name");
  const auto topics = split_list(setting_in(config, "topics"));
  const std::string pattern = setting_in(config, "topics.regex");
  if (const auto regex = Regex::parse(pattern); !dead.empty() && regex && regex->matches(dead)) {
    problems.push_back({"topics.regex",
                        format("The DLQ topic '{}' may not be matched by the regex for the topics "
                               "('topics.regex={}') consumed by the connector",
                               dead, pattern),
                        "a pattern that leaves out " + dead});
  }
  if (dead.empty() || std::find(topics.begin(), topics.end(), dead) == topics.end()) return;
  problems.push_back({"topics",
                      format("The DLQ topic '{}' may not be included in the list of topics "
                             "('topics={}') consumed by the connector",
                             dead, list_text(topics)),
                      "topics without " + dead});
}

/// What the client that runs for the connector's tasks makes of one of its settings.
std::optional<ConfigProblem> client_problem(ConnectorType type, const std::string& key,
                                            const std::string& name, const std::string& value) {
  const bool is_source = type == ConnectorType::source;
  kafka::Config client{{"bootstrap.servers", "broker:9092"}};
  if (!is_source) client["group.id"] = "connect";
  client[name] = value;
  std::string message;
  if (is_source) {
    const auto parsed = kafka::parse_producer_config(client);
    if (!parsed.ok()) message = parsed.error().message;
  } else {
    const auto parsed = kafka::parse_consumer_config(client);
    if (parsed.ok() && parsed->uses_consumer_protocol)
      return ConfigProblem{key, "group.protocol=consumer (KIP-848) is not modelled for Connect", "",
                           true, false};
    if (!parsed.ok()) message = parsed.error().message;
  }
  if (message.empty()) return std::nullopt;
  const auto text = logquake::properties_of(client);
  const auto report =
      is_source ? kafka::check_producer_settings(text) : kafka::check_consumer_settings(text);
  const SettingRemark* const failure = report.failure();
  const bool is_limit = failure != nullptr && failure->kind == SettingRemark::Kind::refused;
  // The worker looks at types only; the rest is the client's affair, when it is made.
  const auto* row =
      find_setting(is_source ? kafka::producer_settings() : kafka::consumer_settings(), name);
  const bool is_of_wrong_type = row != nullptr && complaint_of(row->type, {}, value).has_value();
  ConfigProblem problem{key, message, "", is_limit, !is_limit && !is_of_wrong_type};
  if (failure != nullptr && failure->kind == SettingRemark::Kind::unfit)
    problem.invalid_value = value;
  return problem;
}

void check_clients(ConnectorType type, const Properties& config,
                   std::vector<ConfigProblem>& problems) {
  const std::string prefix =
      type == ConnectorType::source ? "producer.override." : "consumer.override.";
  for (const auto& [key, value] : config) {
    if (!key.starts_with(prefix)) continue;
    if (auto problem = client_problem(type, key, key.substr(prefix.size()), value))
      problems.push_back(std::move(*problem));
  }
}

/// C-SRC-9: the worker reads these when it starts the connector.
void check_topic_creation(const Properties& config, std::vector<ConfigProblem>& problems) {
  const bool wants_it = std::any_of(config.begin(), config.end(), [](const auto& entry) {
    return entry.first.starts_with("topic.creation.");
  });
  if (!wants_it) return;
  for (ConfigProblem& problem : topic_groups_definition(config).validate(config)) {
    problem.is_late = true;
    problems.push_back(std::move(problem));
  }
}

/// Converters are made when a task starts; that there is no such class is found before.
void check_converters(const Properties& config, std::vector<ConfigProblem>& problems) {
  for (const auto* which : {"key.converter", "value.converter"}) {
    if (converter_settings(setting_in(config, which)).empty()) continue;
    const auto converter = Converter::from_properties(config, which);
    if (converter.ok() || !converter_limits(config, which).empty()) continue;
    problems.push_back(
        {which, converter.error().message, "settings that the converter knows", false, true});
  }
}

// C-EOS-5, C-EOS-8. None of the built-in connectors defines its own boundaries.
void check_transactions(const ConnectorClass& known, const Properties& config,
                        std::vector<ConfigProblem>& problems) {
  if (setting_in(config, "exactly.once.support") == "required" && !known.supports_exactly_once)
    problems.push_back({"exactly.once.support",
                        "The connector does not implement the API required for preflight "
                        "validation of exactly-once source support.",
                        "requested"});
  if (setting_in(config, "transaction.boundary") == "connector")
    problems.push_back({"transaction.boundary",
                        "The connector does not support connector-defined transaction boundaries "
                        "with the given configuration.",
                        "poll or interval"});
}

std::string key_as_written(const Translation& translation, const std::string& key) {
  for (const auto& [written, current] : translation.renamed) {
    if (current == key) return written;
  }
  return key;
}

}  // namespace

Translation translated(const ConnectorPlugin& plugin, const Properties& written) {
  const auto translate = class_of(plugin).translate;
  return translate ? translate(trimmed_settings(written)) : Translation{trimmed_settings(written)};
}

Properties config_as_read(const Properties& written) {
  const auto plugin = plugin_of(written);
  Properties config = plugin ? translated(*plugin, written).config : written;
  if (const auto password = written.find("database.password"); password != written.end())
    config[password->first] = password->second;  // Debezium does not trim it
  return config;
}

std::string missing_class_message(const Properties& config) {
  Properties shown = config;
  const auto hidden = std::erase_if(
      shown, [](const auto& each) { return each.first != "name" && each.first != "tasks.max"; });
  std::string text = map_text(shown);
  if (hidden > 0) text.insert(text.size() - 1, shown.empty() ? "..." : ", ...");
  return format("Connector config {} contains no connector type", text);
}

std::vector<ConfigProblem> validate_connector(const ConnectorPlugin& plugin,
                                              const Properties& written,
                                              std::string_view worker_group) {
  if (auto problem = oversized(written)) return {std::move(*problem)};
  const Translation translation = translated(plugin, written);
  const Properties& config = translation.config;
  const ConnectorClass known = class_of(plugin);
  auto problems = definition_of(plugin).validate(config);
  if (plugin.type == ConnectorType::sink) {
    check_topics(config, problems);
    check_group(config, worker_group, problems);
    check_dead_letters(config, problems);
  }
  if (known.problems) {
    for (ConfigProblem& problem : known.problems(config)) problems.push_back(std::move(problem));
  }
  for (ConfigProblem& problem : transform_problems(config)) problems.push_back(std::move(problem));
  for (ConfigProblem& problem : version_problems(config)) {
    if (std::ranges::count(problems, problem.key, &ConfigProblem::key) == 0)
      problems.push_back(std::move(problem));
  }
  check_clients(plugin.type, config, problems);
  check_converters(config, problems);
  if (plugin.type == ConnectorType::source) {
    check_topic_creation(config, problems);
    check_transactions(known, config, problems);
  }
  for (auto& problem : unmodelled_settings(plugin.type, known.settings, config))
    problems.push_back(std::move(problem));
  if (auto other = unmodelled_system(config)) problems.push_back(std::move(*other));
  for (ConfigProblem& problem : problems) problem.key = key_as_written(translation, problem.key);
  std::stable_sort(
      problems.begin(), problems.end(),
      [](const ConfigProblem& a, const ConfigProblem& b) { return a.is_limit < b.is_limit; });
  return problems;
}

std::optional<ConfigProblem> unmet_exactly_once(const Properties& written, bool is_enabled) {
  if (is_enabled || trimmed_value(setting_in(written, "exactly.once.support")) != "required")
    return std::nullopt;
  if (const auto plugin = plugin_of(written); !plugin || plugin->type != ConnectorType::source)
    return std::nullopt;
  return ConfigProblem{"exactly.once.support",
                       "This worker does not have exactly-once source support enabled.",
                       "exactly.once.source.support=enabled on distributed workers"};
}

std::optional<Error> refusal_of(const ConnectorPlugin& plugin,
                                const std::vector<ConfigProblem>& problems) {
  if (const auto thrown = class_of(plugin).thrown) {
    if (auto refusal = thrown(problems)) return refusal;
  }
  std::size_t count = 0;
  std::string list;
  for (const ConfigProblem& problem : problems) {
    if (problem.is_late) continue;
    const bool is_of_client = problem.key.find(".override.") != std::string::npos;
    if (is_of_client && !problem.is_limit) return Error{ErrorCode::internal, problem.message};
    list += "\n" + problem.message;
    for (const std::string& more : problem.further) list += "\n" + more;
    count += 1 + problem.further.size();
  }
  if (count == 0) return std::nullopt;
  return Error{ErrorCode::bad_request,
               format("Connector configuration is invalid and contains the following {} error(s):{}"
                      "\nYou can also find the above list of errors at the endpoint "
                      "`/connector-plugins/{{connectorType}}/config/validate`",
                      count, list)};
}

std::vector<IdleSetting> idle_settings(const ConnectorPlugin& plugin, const Properties& written) {
  const Translation translation = translated(plugin, written);
  const Properties& config = translation.config;
  const ConnectorClass known = class_of(plugin);
  auto idle = known.idle_settings ? known.idle_settings(config) : std::vector<IdleSetting>();
  const auto name_if_given = [&](const std::string& key, std::string reason) {
    if (config.contains(key)) idle.push_back({key, key, std::move(reason)});
  };
  for (const std::string which : {"key.converter", "value.converter"}) {  // C-CNV-11
    if (config.contains(which)) continue;
    for (const auto& [key, value] : config) {
      if (key.starts_with(which + "."))
        name_if_given(key, format("the worker's converter counts where there is no {}", which));
    }
  }
  for (const std::string client : {"producer", "consumer", "admin"})
    name_if_given(client + ".override.bootstrap.servers", "a scenario has one cluster");
  name_if_given("header.converter", "headers are text here, as SimpleHeaderConverter writes them");
  name_if_given("config.action.reload", "no configuration provider is there that could change");
  name_if_given("errors.retry.timeout",
                "no converter and no transformation fails for a while only");
  name_if_given("errors.retry.delay.max.ms",
                "no converter and no transformation fails for a while only");
  name_if_given("errors.log.include.messages", "there is no log");
  if (plugin.type == ConnectorType::source) {
    name_if_given("errors.log.enable", "there is no log");
  } else if (trimmed_value(setting_in(config, "errors.deadletterqueue.topic.name")).empty()) {
    for (const std::string name : {"topic.replication.factor", "context.headers.enable"})
      name_if_given("errors.deadletterqueue." + name,
                    "errors.deadletterqueue.topic.name is not set");
  }
  for (const auto& name : unsimulated_settings(config)) {
    std::erase_if(idle, [&name](const IdleSetting& each) { return each.key == name; });
    name_if_given(name, "it is not simulated");
  }
  for (const auto& [name, value] : config) {
    if (const auto why = why_not_in_version(config, name); !why.empty())
      name_if_given(name, "it " + why);
  }
  for (IdleSetting& each : idle) {
    each.key = key_as_written(translation, each.key);
    each.setting = key_as_written(translation, each.setting);
  }
  return idle;
}

}  // namespace logquake::connect
