#include "models/broker/server/config_handler.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "models/broker/config_table.h"
#include "models/broker/dynamic_settings.h"
#include "models/protocol/config_source.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::kafka {

namespace {

bool is_wanted(const DescribeConfigsResource& resource, const std::string& name) {
  const auto& keys = resource.configuration_keys;
  return !keys || keys->empty() || std::ranges::find(*keys, name) != keys->end();
}

Error refusal(std::string why) { return {ErrorCode::invalid_request, std::move(why)}; }

SettingTable table_of(ConfigResourceType type) {
  if (type == ConfigResourceType::group) return share_group_settings();
  return type == ConfigResourceType::topic ? topic_settings() : broker_settings();
}

/// A broker of the same release with an empty server.properties.
BrokerConfig unconfigured(const BrokerConfig& broker) {
  return BrokerConfig::of_release(broker.release, {}).value();
}

/// With eligible leader replicas, min.insync.replicas is always one of them (K-REP-67).
Properties cluster_wide_settings(const CurrentConfig& config) {
  auto settings = config.of_all();
  const BrokerConfig& broker = config.broker();
  if (broker.release.features.eligible_leader_replicas)
    settings.try_emplace("min.insync.replicas",
                         std::to_string(broker.topic_defaults.min_insync_replicas));
  return settings;
}

/// The default of a broker or topic setting.
std::string_view default_in(const Release& release, const SettingRow& row) {
  const auto inherited_names = inherited_from(row.name);
  const auto found = release.defaults.find(
      std::string(inherited_names.empty() ? row.name : inherited_names.front()));
  return found == release.defaults.end() ? row.otherwise : std::string_view(found->second);
}

/// What is in `list` and not in `without`.
std::vector<std::string> words_without(const std::vector<std::string>& list,
                                       const std::vector<std::string>& without) {
  std::vector<std::string> rest;
  std::ranges::copy_if(list, std::back_inserter(rest), [&](const std::string& word) {
    return std::ranges::find(without, word) == without.end();
  });
  return rest;
}

/// One step of an incremental change. Errors: K-API-32/44.
Outcome<> apply(const IncrementallyAlterableConfig& change, SettingTable table,
                const Release& release, Properties& settings) {
  if (change.config_operation == ConfigOperation::set) {
    settings[change.name] = *change.value;
    return {};
  }
  if (change.config_operation == ConfigOperation::remove) {
    settings.erase(change.name);
    return {};
  }
  const bool appends = change.config_operation == ConfigOperation::append;
  if (!appends && change.config_operation != ConfigOperation::subtract)
    return refusal(format("Unknown operations type {}", static_cast<int>(change.config_operation)));
  const auto* row = find_setting(table, change.name);
  if (row == nullptr)
    return Error{ErrorCode::invalid_config, format("Unknown config name: {}", change.name)};
  if (row->type != SettingType::list) {
    return Error{ErrorCode::invalid_config,
                 format("Config value {} is not allowed for config key: {}",
                        appends ? "append" : "subtract", change.name)};
  }
  const auto found = settings.find(change.name);
  const auto before = list_value(found != settings.end() ? std::string_view(found->second)
                                                         : default_in(release, *row));
  const auto named = list_value(*change.value);
  auto after = appends ? before : words_without(before, named);
  if (appends) std::ranges::copy(words_without(named, before), std::back_inserter(after));
  settings[change.name] = joined(after, ",");
  return {};
}

/// Whether each resource, and each setting of one, is named once and has a value. Errors:
/// INVALID_REQUEST.
template <class Resource>
Outcome<> check_form(const std::vector<Resource>& resources, const Resource& resource) {
  const auto is_same = [&resource](const Resource& other) {
    return other.resource_type == resource.resource_type &&
           other.resource_name == resource.resource_name;
  };
  if (std::ranges::count_if(resources, is_same) > 1)
    return refusal("Each resource must appear at most once.");
  std::set<std::string> names;
  std::vector<std::string> without_value;
  for (const auto& config : resource.configs) {
    if (!names.insert(config.name).second) return refusal("Error due to duplicate config keys");
    if constexpr (requires { config.config_operation; }) {
      if (config.config_operation == ConfigOperation::remove) continue;
    }
    if (!config.value) without_value.push_back(config.name);
  }
  if (!without_value.empty())
    return refusal(format("Null value not supported for : {}", joined(without_value)));
  return {};
}

template <class Resource>
AlterConfigsResourceResponse answer_to(const Resource& resource, const Outcome<>& outcome) {
  AlterConfigsResourceResponse response;
  response.resource_type = resource.resource_type;
  response.resource_name = resource.resource_name;
  if (!outcome) {
    response.error_code = outcome.error().code;
    response.error_message = outcome.error().message;
  }
  return response;
}

/// As the protocol numbers it, from 1; zero: unknown (K-API-32).
std::int8_t type_of(SettingTable table, std::string_view name) {
  using enum SettingType;
  constexpr std::array types{boolean, text, int32, int16, int64, decimal, list, klass, password};
  const auto* row = find_setting(table, name);
  if (row == nullptr) return 0;
  return static_cast<std::int8_t>(std::ranges::find(types, row->type) - types.begin() + 1);
}

}  // namespace

// ---- describing ----

void ConfigHandler::describe_topic(const DescribeConfigsResource& resource,
                                   DescribeConfigsResult& result) {
  if (metadata_.topic(resource.resource_name) == nullptr) {
    result.error_code = ErrorCode::unknown_topic_or_partition;
    return;
  }
  const auto overrides = control_plane_.settings_of(resource.resource_name);
  if (overrides) result.configs = topic_entries(*overrides);
  if (result.configs.empty()) result.error_code = ErrorCode::unknown_server_error;
  std::erase_if(result.configs,
                [&resource](const auto& entry) { return !is_wanted(resource, entry.name); });
}

std::vector<DescribedConfig> ConfigHandler::topic_entries(const Properties& overrides) const {
  std::vector<DescribedConfig> entries;
  const auto effective = config_.broker().topic_defaults.with(overrides);
  if (!effective) return entries;
  const auto of_all = cluster_wide_settings(config_);
  const auto defaults = unconfigured(config_.broker()).topic_defaults.to_properties();
  for (const auto& [name, value] : effective->to_properties()) {
    const auto is_set_in = [inherited = inherited_from(name)](const Properties& settings) {
      return std::ranges::any_of(inherited, [&settings](std::string_view broker_setting) {
        return settings.contains(std::string(broker_setting));
      });
    };
    DescribedConfig entry;
    entry.name = name;
    entry.value = value;
    entry.config_type = type_of(topic_settings(), name);
    const auto usual = defaults.find(name);
    const bool is_usual = usual != defaults.end() && usual->second == value;
    entry.config_source = overrides.contains(name)   ? from_topic
                          : is_set_in(config_.own()) ? from_this_broker
                          : is_set_in(of_all)        ? from_all_brokers
                          : is_usual                 ? from_default
                                                     : from_broker_file;
    entries.push_back(std::move(entry));
  }
  return entries;
}

// The strongest first: each place that says something, and the default where there is one.
void ConfigHandler::add_synonyms(DescribeConfigsResult& result) const {
  const bool is_of_topic = result.resource_type == ConfigResourceType::topic;
  const auto in_force = config_.broker().to_properties();
  const auto of_all = cluster_wide_settings(config_);
  for (auto& entry : result.configs) {
    if (entry.config_source == from_topic || entry.config_source == from_group)
      entry.synonyms.push_back({entry.name, entry.value, entry.config_source});
    const auto names =
        is_of_topic ? inherited_from(entry.name) : std::vector<std::string_view>{entry.name};
    if (names.empty()) continue;
    const std::string name(names.front());
    const auto add = [&](const Properties& settings, ConfigSource source) {
      const auto found = settings.find(name);
      if (found != settings.end()) entry.synonyms.push_back({name, found->second, source});
      return found != settings.end();
    };
    const bool is_of_all = result.resource_name.empty();
    const bool is_own = !is_of_all && add(config_.own(), from_this_broker);
    const bool is_dynamic = add(of_all, from_all_brokers) || is_own;
    const auto* row = find_setting(broker_settings(), name);
    if (is_of_all || row == nullptr) continue;
    const auto usual = default_in(config_.broker().release, *row);
    if (usual.empty() || usual == "null") continue;
    const auto found = in_force.find(name);
    if (!is_dynamic && found != in_force.end() && found->second != usual)
      add(in_force, from_broker_file);
    entry.synonyms.push_back({name, std::string(usual), from_default});
  }
}

void ConfigHandler::describe_broker(const DescribeConfigsResource& resource,
                                    DescribeConfigsResult& result) const {
  if (const auto entity = entity_of(resource.resource_type, resource.resource_name); !entity) {
    result.error_code = entity.error().code;
    result.error_message =
        format("Unexpected broker id, expected {} or empty string, but received {}",
               config_.broker().broker_id, resource.resource_name);
    return;
  }
  // The empty name asks for what was set for all brokers.
  const bool is_default = resource.resource_name.empty();
  const auto of_all = cluster_wide_settings(config_);
  const auto defaults = unconfigured(config_.broker()).to_properties();
  for (const auto& [name, value] : is_default ? of_all : config_.broker().to_properties()) {
    if (!is_wanted(resource, name)) continue;
    DescribedConfig entry;
    entry.name = name;
    entry.value = value;
    entry.config_type = type_of(broker_settings(), name);
    entry.read_only = reach_of(name) == SettingReach::nobody;
    const auto usual = defaults.find(name);
    entry.config_source = !is_default && config_.own().contains(name)         ? from_this_broker
                          : of_all.contains(name)                             ? from_all_brokers
                          : usual != defaults.end() && usual->second == value ? from_default
                                                                              : from_broker_file;
    result.configs.push_back(std::move(entry));
  }
}

void ConfigHandler::describe_group(const DescribeConfigsResource& resource,
                                   DescribeConfigsResult& result) const {
  const auto own = config_.of_group(resource.resource_name);
  for (const auto& [name, value] : config_.group(resource.resource_name).to_properties()) {
    if (!is_wanted(resource, name)) continue;
    DescribedConfig entry;
    entry.name = name;
    entry.value = value;
    entry.config_type = type_of(share_group_settings(), name);
    entry.config_source = own.contains(name) ? from_group : from_default;
    result.configs.push_back(std::move(entry));
  }
}

bool ConfigHandler::is_of_group(ConfigResourceType type, const std::string& name) const {
  return type == ConfigResourceType::group && !name.empty() &&
         config_.broker().release.features.share_groups;
}

DescribeConfigsResponse ConfigHandler::handle(const DescribeConfigsRequest& request) {
  DescribeConfigsResponse response;
  for (const auto& resource : request.resources) {
    DescribeConfigsResult result;
    result.resource_type = resource.resource_type;
    result.resource_name = resource.resource_name;
    if (resource.resource_type == ConfigResourceType::topic) {
      describe_topic(resource, result);
    } else if (resource.resource_type == ConfigResourceType::broker) {
      describe_broker(resource, result);
    } else if (is_of_group(resource.resource_type, resource.resource_name)) {
      describe_group(resource, result);
    } else {
      result.error_code = ErrorCode::invalid_request;
    }
    if (request.include_synonyms) add_synonyms(result);
    response.results.push_back(std::move(result));
  }
  return response;
}

// ---- changing ----

Outcome<std::string> ConfigHandler::entity_of(ConfigResourceType type,
                                              const std::string& name) const {
  if (type == ConfigResourceType::topic) {
    if (name.empty()) return refusal("Default topic resources are not allowed.");
    return topic_entity(name);
  }
  if (is_of_group(type, name)) return group_entity(name);
  if (type != ConfigResourceType::broker)
    return refusal(format("Unknown resource type {}", static_cast<int>(type)));
  if (name.empty()) return broker_entity(std::nullopt);
  const BrokerId self = config_.broker().broker_id;
  const auto id = parse_number<std::int32_t>(name);
  if (!id) return refusal(format("Node id must be an integer, but it is: {}", name));
  if (BrokerId(*id) != self)
    return refusal(format("Unexpected broker id, expected {}, but received {}", self, name));
  return broker_entity(self);
}

Outcome<> ConfigHandler::judge(ConfigResourceType type, const std::string& name,
                               const Properties& settings) const {
  if (type == ConfigResourceType::topic) {
    if (metadata_.topic(name) == nullptr) {
      return Error{ErrorCode::unknown_topic_or_partition,
                   format("The topic '{}' does not exist.", name)};
    }
    const auto judged = config_.broker().topic_defaults.with(settings);
    if (judged) return {};
    const auto& why = judged.error().message;
    if (why.starts_with("Unknown topic config name")) return Error{ErrorCode::invalid_config, why};
    return Error{
        ErrorCode::invalid_config,
        format("Invalid config value for resource ConfigResource(type=TOPIC, name='{}'): {}", name,
               why)};
  }
  if (type == ConfigResourceType::group) {
    const auto judged = config_.broker().shares.of_group(settings);
    return judged ? Outcome<>() : judged.error();
  }
  std::vector<std::string> fixed;
  std::vector<std::string> of_one;
  Properties known;
  for (const auto& [key, value] : settings) {
    // As Kafka, which keeps what it does not know for plug-ins that may.
    if (find_setting(broker_settings(), key) == nullptr) continue;
    known[key] = value;
    const auto reach = reach_of(key);
    if (reach == SettingReach::nobody) fixed.push_back(key);
    if (reach == SettingReach::one_broker) of_one.push_back(key);
  }
  if (!fixed.empty())
    return refusal(format("Cannot update these configs dynamically: Set({})", joined(fixed)));
  if (!of_one.empty() && name.empty()) {
    return refusal(
        format("Cannot update these configs at default cluster level, broker id must be "
               "specified: Set({})",
               joined(of_one)));
  }
  if (const auto judged = config_.broker().with(known); !judged)
    return refusal(judged.error().message);
  return {};
}

Outcome<> ConfigHandler::store(ConfigResourceType type, const std::string& name,
                               const Properties& settings, bool validate_only) {
  const auto entity = entity_of(type, name);
  if (!entity) return entity.error();
  if (auto judged = judge(type, name, settings); !judged || validate_only) return judged;
  return control_plane_.change_settings(*entity, settings);
}

Outcome<> ConfigHandler::replace(const AlterConfigsResource& resource, bool validate_only) {
  Properties settings;
  for (const auto& config : resource.configs) settings[config.name] = *config.value;
  return store(resource.resource_type, resource.resource_name, settings, validate_only);
}

Outcome<> ConfigHandler::alter(const IncrementalAlterConfigsResource& resource,
                               bool validate_only) {
  const auto entity = entity_of(resource.resource_type, resource.resource_name);
  if (!entity) return entity.error();
  auto settings = control_plane_.settings_at(*entity);
  if (!settings) return settings.error();
  for (const auto& config : resource.configs) {
    if (auto applied =
            apply(config, table_of(resource.resource_type), config_.broker().release, *settings);
        !applied)
      return applied;
  }
  return store(resource.resource_type, resource.resource_name, *settings, validate_only);
}

AlterConfigsResponse ConfigHandler::handle(const AlterConfigsRequest& request) {
  AlterConfigsResponse response;
  for (const auto& resource : request.resources) {
    auto outcome = check_form(request.resources, resource);
    if (outcome) outcome = replace(resource, request.validate_only);
    response.responses.push_back(answer_to(resource, outcome));
  }
  return response;
}

IncrementalAlterConfigsResponse ConfigHandler::handle(
    const IncrementalAlterConfigsRequest& request) {
  IncrementalAlterConfigsResponse response;
  for (const auto& resource : request.resources) {
    auto outcome = check_form(request.resources, resource);
    if (outcome) outcome = alter(resource, request.validate_only);
    response.responses.push_back(answer_to(resource, outcome));
  }
  return response;
}

}  // namespace logquake::kafka
