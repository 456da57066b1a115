#include "models/connect/worker/worker_config.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "models/connect/data/converter.h"
#include "models/connect/data/limits.h"
#include "models/connect/worker/worker_config_table.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_binder.h"
#include "sim/base/setting_values.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

using Kind = SettingRemark::Kind;

/// Whoever takes the settings under a prefix.
struct Section {
  std::string_view prefix;
  SettingsReport (*check)(const PropertiesText& text);
};

SettingsReport check_producer(const PropertiesText& text) {
  return kafka::check_producer_settings(text, {{"enable.idempotence", "false"}});
}
SettingsReport check_consumer(const PropertiesText& text) {
  auto report = kafka::check_consumer_settings(text, {{"group.id", "connect"}});
  if (const auto* entry = text.find("group.protocol");
      entry != nullptr && lower_case(trimmed_value(entry->value)) == "consumer")
    report.problems.push_back({SettingRemark::Kind::conflict, entry->key, entry->value_place,
                               "group.protocol=consumer (KIP-848) is not modelled for Connect"});
  return report;
}
SettingsReport check_admin(const PropertiesText& text) { return kafka::check_admin_settings(text); }

/// Converters judge their own settings; these names are theirs.
constexpr SettingRow converter_rows[] = {
    {"auto.register.schemas", SettingType::boolean, "true"},
    {"converter.encoding", SettingType::text, "UTF-8"},
    {"decimal.format", SettingType::text, "BASE64", "(case insensitive) [NUMERIC, BASE64]"},
    {"enhanced.avro.schema.support", SettingType::boolean, "false"},
    {"ignore.default.for.nullables", SettingType::boolean, "false"},
    {"key.subject.name.strategy", SettingType::text, ""},
    {"replace.null.with.default", SettingType::boolean, "true"},
    {"schema.registry.url", SettingType::list, ""},
    {"schemas.cache.size", SettingType::int32, "1000", "[0,...]", SettingUse::without_effect,
     "schemas are converted each time"},
    {"schemas.enable", SettingType::boolean, "true"},
    {"value.subject.name.strategy", SettingType::text, ""},
};
SettingsReport check_converter(const PropertiesText& text) {
  return check_settings(text, converter_rows);
}

/// Settings of internal topics; the brokers judge them when the topic is made.
SettingsReport check_topic(const PropertiesText&) { return {}; }

constexpr Section sections[] = {
    {"producer.", check_producer},
    {"consumer.", check_consumer},
    {"admin.", check_admin},
    {"key.converter.", check_converter},
    {"value.converter.", check_converter},
    {"config.storage.", check_topic},
    {"offset.storage.", check_topic},
    {"status.storage.", check_topic},
};

/// Rather a misspelt "offset.storage.partitions" than a topic's setting "partition".
bool is_a_slip(const std::string& key, std::string_view prefix) {
  constexpr std::size_t slip = 2;
  const auto table = worker_settings();
  return std::any_of(table.begin(), table.end(), [&](const SettingRow& row) {
    return row.name.starts_with(prefix) && edit_distance(row.name, key) <= slip;
  });
}

const Section* section_of(const std::string& key) {
  const auto* const found =
      std::find_if(std::begin(sections), std::end(sections),
                   [&key](const Section& section) { return key.starts_with(section.prefix); });
  // The config topic always has one partition; a worker only warns of this key.
  if (key == "config.storage.partitions") return nullptr;
  if (found == std::end(sections) || find_setting(worker_settings(), key) != nullptr ||
      is_a_slip(key, found->prefix))
    return nullptr;
  return found;
}

/// The settings of the worker itself.
PropertiesText own_settings(PropertiesText text) {
  std::erase_if(text.entries,
                [](const PropertyEntry& entry) { return section_of(entry.key) != nullptr; });
  return text;
}

std::string exactly_once_support(const PropertiesText& text) {
  const auto* entry = text.find("exactly.once.source.support");
  return entry == nullptr ? "disabled" : lower_case(trimmed_value(entry->value));
}

void add_section(SettingsReport& report, const PropertiesText& text, const Section& section) {
  PropertiesText part;
  for (auto entry : text.entries) {
    if (section_of(entry.key) != &section) continue;
    if ((entry.key == "producer.transactional.id" || entry.key == "producer.enable.idempotence") &&
        exactly_once_support(text) == "enabled") {
      report.notices.push_back(
          {Kind::without_effect, entry.key, entry.key_place,
           "with exactly.once.source.support=enabled, Connect sets it for each source task",
           entry.value});
      continue;
    }
    entry.key.erase(0, section.prefix.size());
    part.entries.push_back(std::move(entry));
  }
  if (part.entries.empty()) return;
  const auto add = [&section](std::vector<SettingRemark> remarks, std::vector<SettingRemark>& all) {
    for (auto& remark : remarks) {
      remark.key.insert(0, section.prefix);
      all.push_back(std::move(remark));
    }
  };
  auto found = section.check(part);
  add(std::move(found.problems), report.problems);
  add(std::move(found.notices), report.notices);
}

void check_converter_class(SettingsReport& report, const PropertiesText& text,
                           const std::string& key) {
  const auto* entry = text.find(key);
  if (entry == nullptr) return;
  const std::string name(trimmed_value(entry->value));
  const auto limits = converter_limits(text.values(), key);
  for (const ConfigProblem& limit : limits) {
    const auto* refused = text.find(limit.key);
    report.problems.push_back(
        {Kind::refused, limit.key, refused->value_place, limit.message, refused->value});
  }
  if (!limits.empty() || !converter_settings(name).empty()) return;
  report.problems.push_back(
      {Kind::unfit, key, entry->value_place,
       format("Class {} could not be found. Here are the converters that come with Kafka, such as "
              "JsonConverter and StringConverter, and Confluent's AvroConverter",
              name),
       name});
}

/// The port of the first listener: "http://host:8083".
std::optional<std::uint16_t> port_of(std::string_view listeners) {
  const auto list = list_value(listeners);
  if (list.empty()) return std::nullopt;
  const auto port = whole_number_value(list.front().substr(list.front().rfind(':') + 1), 1, 65535);
  if (!port) return std::nullopt;
  return static_cast<std::uint16_t>(*port);
}

void check_listeners(SettingsReport& report, const PropertiesText& text) {
  const auto* entry = text.find("listeners");
  if (entry == nullptr || port_of(entry->value) || list_value(entry->value).empty()) return;
  report.problems.push_back({Kind::unfit, "listeners", entry->value_place,
                             "Invalid scheme or port found in listener; expected http://host:port",
                             std::string(trimmed_value(entry->value))});
}

SettingsReport check_own_settings(const PropertiesText& text) {
  auto report = check_settings(own_settings(text), worker_settings());
  check_converter_class(report, text, "key.converter");
  check_converter_class(report, text, "value.converter");
  check_listeners(report, text);
  for (const std::string name : {"offset.storage.partitions", "status.storage.partitions"}) {
    const auto* entry = text.find(name);
    if (entry == nullptr || whole_number_value(entry->value).value_or(0) <= most_topic_partitions)
      continue;
    report.problems.push_back({Kind::refused, name, entry->value_place,
                               format("expected at most {} partitions", most_topic_partitions),
                               entry->value});
  }
  return report;
}

/// "segment.bytes" of "offset.storage.segment.bytes", for "offset.storage.topic".
Properties settings_below(const PropertiesText& text, std::string_view topic_property) {
  const auto prefix = topic_property.substr(0, topic_property.rfind('.') + 1);
  Properties settings;
  for (const auto& entry : text.entries) {
    if (entry.key.starts_with(prefix) && section_of(entry.key) != nullptr)
      settings[entry.key.substr(prefix.size())] = trimmed_value(entry.value);
  }
  return settings;
}

}  // namespace

Properties parse_properties(std::string_view text) { return read_properties(text).values(); }

SettingsReport check_worker_settings(const PropertiesText& text) {
  auto report = check_own_settings(text);
  std::erase_if(report.problems,
                [](const SettingRemark& problem) { return problem.kind == Kind::missing; });
  for (const auto& section : sections) add_section(report, text, section);
  report.settings = text.values();
  return report;
}

Result<WorkerConfig> WorkerConfig::from(std::string_view properties_text) {
  const auto text = read_properties(properties_text);
  const auto report = check_own_settings(text);
  if (const auto* problem = report.failure()) return Error{ErrorCode::config, to_string(*problem)};
  WorkerConfig worker;
  worker.properties = text.values();
  worker.bootstrap_servers = "localhost:9092";
  worker.config_topic = {.property = "config.storage.topic", .purpose = "connector configurations"};
  worker.offset_topic = {
      .property = "offset.storage.topic", .partitions = 25, .purpose = "source connector offsets"};
  worker.status_topic = {.property = "status.storage.topic",
                         .partitions = 5,
                         .purpose = "connector and task statuses"};
  const SettingBinder io(text);
  io("group.id", worker.group_id);
  io("bootstrap.servers", worker.bootstrap_servers);
  io("config.storage.topic", worker.config_topic.name);
  io("config.storage.replication.factor", worker.config_topic.replication);
  io("offset.storage.topic", worker.offset_topic.name);
  io("offset.storage.partitions", worker.offset_topic.partitions);
  io("offset.storage.replication.factor", worker.offset_topic.replication);
  io("status.storage.topic", worker.status_topic.name);
  io("status.storage.partitions", worker.status_topic.partitions);
  io("status.storage.replication.factor", worker.status_topic.replication);
  for (auto* topic : {&worker.config_topic, &worker.offset_topic, &worker.status_topic})
    topic->settings = settings_below(text, topic->property);
  io("offset.flush.interval.ms", worker.offset_flush_interval);
  io("offset.flush.timeout.ms", worker.offset_flush_timeout);
  io("task.shutdown.graceful.timeout.ms", worker.graceful_shutdown_timeout);
  io("session.timeout.ms", worker.session_timeout);
  io("heartbeat.interval.ms", worker.heartbeat_interval);
  io("rebalance.timeout.ms", worker.rebalance_timeout);
  io("worker.sync.timeout.ms", worker.sync_timeout);
  io("scheduled.rebalance.max.delay.ms", worker.longest_rebalance_delay);
  io("topic.tracking.enable", worker.tracks_topics);
  io("topic.tracking.allow.reset", worker.allows_topic_reset);
  std::string protocol;
  io("connect.protocol", protocol);
  worker.is_eager = lower_case(protocol) == "eager";
  worker.has_transactional_leader = exactly_once_support(text) != "disabled";
  worker.is_exactly_once = exactly_once_support(text) == "enabled";
  io("rest.advertised.host.name", worker.rest_host);
  if (const auto* listeners = text.find("listeners"); listeners != nullptr)
    worker.rest_port = port_of(listeners->value).value_or(worker.rest_port);
  for (const auto& problem : report.problems) {
    if (problem.kind == Kind::unknown) worker.unknown_settings.push_back(problem.key);
  }
  return worker;
}

kafka::Config WorkerConfig::client_config(const std::vector<sim::Address>& bootstrap,
                                          std::string_view client_id, const kafka::Config& base,
                                          std::string_view prefix) const {
  kafka::Config config = base;
  std::string servers;
  for (const auto& address : bootstrap)
    servers += (servers.empty() ? "" : ",") + to_string(address);
  config["bootstrap.servers"] = servers;
  config["client.id"] = std::string(client_id);
  if (prefix.empty()) {  // the worker's own clients
    for (const char* name :
         {"metadata.max.age.ms", "reconnect.backoff.max.ms", "reconnect.backoff.ms",
          "request.timeout.ms", "retry.backoff.max.ms", "retry.backoff.ms"}) {
      if (properties.contains(name)) config[name] = properties.at(name);
    }
    return config;
  }
  for (const auto& [name, value] : properties) {
    if (name.starts_with(prefix) && name != std::string(prefix) + "bootstrap.servers") {
      config[name.substr(prefix.size())] = value;
    }
  }
  return config;
}

std::vector<std::string> check_worker(const WorkerSettings& settings) {
  std::vector<std::string> problems;
  const auto text = read_properties(settings.properties);
  for (const auto& problem : check_worker_settings(text).problems) {
    if (problem.kind != Kind::unknown) problems.push_back(to_string(problem));
  }
  const auto config = WorkerConfig::from(settings.properties);
  if (!config.ok()) {
    if (problems.empty()) problems.push_back(config.error().message);
    return problems;
  }
  for (const std::string& server : list_value(config.value().bootstrap_servers)) {
    if (settings.resolve_cluster == nullptr) break;
    const auto found = settings.resolve_cluster(server);
    if (!found.ok()) problems.push_back("bootstrap.servers: " + found.error().message);
  }
  return problems;
}

}  // namespace logquake::connect
