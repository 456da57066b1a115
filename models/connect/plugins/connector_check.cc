// What a worker and its tasks would say to a connector, before anything runs.
#include "models/connect/plugins/connector_check.h"

#include <algorithm>
#include <set>

#include "models/client/config.h"
#include "models/connect/cdc/cdc_settings.h"
#include "models/connect/data/converter.h"
#include "models/connect/data/debezium_version.h"
#include "models/connect/facts.h"
#include "models/connect/generic_sink/generic_sink.h"
#include "models/connect/plugins/connector_text.h"
#include "models/connect/plugins/connector_validation.h"
#include "models/connect/plugins/plugin_registry.h"
#include "models/connect/plugins/unmodelled.h"
#include "models/connect/transforms/transform_chain.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

/// Collects what is to be said, each with the place of its key.
class Remarks {
 public:
  explicit Remarks(const ConnectorText& connector) : connector_(connector) {
    all = connector.problems;
  }

  std::vector<ConnectorProblem> all;

  ConnectorProblem& add(const std::string& key, std::string message, std::string expected) {
    ConnectorProblem problem;
    problem.path = connector_.path_of(key);
    problem.message = std::move(message);
    problem.expected = std::move(expected);
    if (const auto place = connector_.places.find(key); place != connector_.places.end()) {
      problem.line = place->second.line;
      problem.column = place->second.column;
    }
    all.push_back(std::move(problem));
    return all.back();
  }
  void warn(const std::string& key, std::string message, std::string expected = {}) {
    add(key, std::move(message), std::move(expected)).is_warning = true;
  }

 private:
  const ConnectorText& connector_;
};

/// The names that may stand behind a prefix where others than the connector read the settings;
/// nothing where any name may, or where they are told elsewhere.
struct Family {
  std::string_view prefix;
  std::vector<std::string> known;
};

std::vector<Family> families_of(const ConnectorClass& known, const Properties& config) {
  std::vector<Family> families = {{"producer.override.", {}},
                                  {"consumer.override.", {}},
                                  {"admin.override.", {}},
                                  {"topic.creation.default.", {}},
                                  {"header.converter.", {}}};
  if (!known.passed_on.empty()) families.push_back({known.passed_on, {}});
  for (const auto* which : {"key.converter", "value.converter"}) {
    const auto converter = config.find(which);
    families.push_back(
        {which == std::string_view("key.converter") ? "key.converter." : "value.converter.",
         converter == config.end() ? std::vector<std::string>()
                                   : converter_settings(converter->second)});
  }
  return families;
}

bool has_variable_name(const std::string& key, const Properties& config) {
  const auto is_of = [&key](const std::string& group) {
    return key.starts_with(format("topic.creation.{}.", group));
  };
  return std::ranges::any_of(split_list(setting_in(config, "topic.creation.groups")), is_of) ||
         (is_cdc(config) && (is_history_producer_key(key) || ColumnRule::named(key)));
}

void report_renamed(const Translation& translation, const ConnectorPlugin& plugin,
                    Remarks& remarks) {
  std::vector<std::string> pairs;
  for (const auto& [written, current] : translation.renamed)
    pairs.push_back(format("{} as {}", written, current));
  if (pairs.empty()) return;
  remarks.warn(translation.renamed.begin()->first,
               format("written for {}; it runs as version {}, with {}", translation.version,
                      plugin.version, logquake::joined(pairs)));
}

/// Keys that nobody knows: the worker passes over them in silence.
void check_names(const ConnectorClass& known_class, const Properties& config, Remarks& remarks) {
  const ConfigDefinition definition = definition_of(known_class.plugin);
  std::vector<std::string> own = transform_keys(config);
  for (const ConfigKey& defined : definition.keys()) own.push_back(defined.name);
  const auto families = families_of(known_class, config);
  for (const auto& [key, value] : config) {
    if (definition.find(key) != nullptr || has_variable_name(key, config)) continue;
    const std::vector<std::string>* known = &own;
    std::string_view prefix;
    for (const Family& family : families) {
      if (!key.starts_with(family.prefix)) continue;
      prefix = family.prefix;
      known = &family.known;
    }
    const std::string name = key.substr(prefix.size());
    const bool is_known = std::find(known->begin(), known->end(), name) != known->end();
    if (known->empty() || is_known) continue;
    const auto meant = nearest(name, *known);
    auto& problem = remarks.add(
        key, format("The configuration '{}' was supplied but isn't a known config", key),
        meant ? std::string(prefix) + *meant : "");
    problem.is_warning = true;
    problem.is_misspelt = meant.has_value();
  }
}

/// The same for the client that runs for the connector's tasks.
void check_client_names(ConnectorType type, const Properties& config, Remarks& remarks) {
  const bool is_source = type == ConnectorType::source;
  const std::string_view prefix = is_source ? "producer.override." : "consumer.override.";
  for (const auto& [key, value] : config) {
    if (!key.starts_with(prefix)) continue;
    const kafka::Config one{{key.substr(prefix.size()), value}};
    const auto report = is_source ? kafka::check_producer_settings(logquake::properties_of(one))
                                  : kafka::check_consumer_settings(logquake::properties_of(one));
    for (const SettingRemark& remark : report.problems) {
      if (remark.kind == SettingRemark::Kind::unknown) remarks.warn(key, remark.message);
    }
  }
}

}  // namespace

std::vector<ConnectorProblem> check_connector(std::string_view text, const Resolver& resolve,
                                              std::string_view worker_group,
                                              std::string_view name) {
  return check_connector_on({}, read_connector_text(text, name), resolve, worker_group);
}

std::vector<ConnectorProblem> check_connector_on(const Properties& worker,
                                                 const ConnectorText& connector,
                                                 const Resolver& resolve,
                                                 std::string_view worker_group) {
  const Properties config = with_workers_debezium(connector.request.config, worker);
  Remarks remarks(connector);
  if (config.size() <= 1 && !remarks.all.empty()) return remarks.all;  // nothing to look at
  const auto class_name = config.find("connector.class");
  if (class_name == config.end()) {
    remarks.add("connector.class", missing_class_message(config), "a connector class");
    return remarks.all;
  }
  for (const auto& refusal : {unmodelled_system(config), oversized(config)}) {
    if (!refusal) continue;
    remarks.add(refusal->key, refusal->message, refusal->expected);
    return remarks.all;
  }
  const auto plugin = find_connector_plugin(class_name->second);
  if (!plugin.ok()) {
    std::string known;
    for (const ConnectorPlugin& each : connector_plugins())
      known += (known.empty() ? "" : " or ") + each.class_name;
    remarks.add("connector.class", plugin.error().message, known);
    return remarks.all;
  }
  // What the form says of a key is enough: that the value is missing follows from it.
  std::set<std::string> unreadable;
  for (const ConnectorProblem& problem : connector.problems) {
    if (!problem.is_warning) unreadable.insert(problem.path);
  }
  std::set<std::string> consequences;
  for (ConfigProblem& problem : validate_connector(plugin.value(), config, worker_group)) {
    if (problem.key == "name" && connector.request.name.empty()) continue;
    if (unreadable.contains(connector.path_of(problem.key))) consequences.insert(problem.message);
    if (consequences.contains(problem.message)) continue;
    auto& remark =
        remarks.add(problem.key, std::move(problem.message), std::move(problem.expected));
    remark.is_warning = problem.is_late;
    remark.invalid_value = std::move(problem.invalid_value);
  }
  const ConnectorClass known = class_of(plugin.value());
  Translation translation = translated(plugin.value(), config);
  if (translation.version != format("Debezium {}", debezium_version(config)[0]))
    report_renamed(translation, plugin.value(), remarks);
  if (const auto key = debezium_3_setting(config); !key.empty())
    remarks.warn(key, format("{} needs Debezium 3, so the connector runs as 3.6; set `debezium` in "
                             "[connect] to choose another version",
                             key));
  if (reads_wal(config)) {
    for (const auto& [key, notice] : postgres_cdc_notices(config)) remarks.warn(key, notice);
  }
  const auto unreachable = known.unreachable ? known.unreachable(translation.config, resolve)
                                             : std::optional<ConfigProblem>();
  if (unreachable) remarks.add(unreachable->key, unreachable->message, unreachable->expected);
  for (const IdleSetting& idle : idle_settings(plugin.value(), config)) {
    remarks.warn(idle.key,
                 format("{} has no effect here: {}", idle.setting, plain_reason(idle.reason)));
    // One remark for a key is enough.
    const auto renamed = translation.renamed.find(idle.key);
    translation.config.erase(renamed == translation.renamed.end() ? idle.key : renamed->second);
  }
  if (!is_generic_sink(class_name->second)) check_names(known, translation.config, remarks);
  check_client_names(plugin.value().type, config, remarks);
  return remarks.all;
}

}  // namespace logquake::connect
