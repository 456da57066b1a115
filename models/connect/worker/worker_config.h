// connect-distributed.properties, read and checked. worker_config_table.h has all settings, with
// types, defaults and ranges. Source: C-WRK-1 to 6, 8; Apache Kafka 3.7.0, DistributedConfig.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "models/client/config.h"
#include "models/connect/api/connector.h"
#include "models/connect/data/config_definition.h"
#include "sim/base/setting_table.h"

namespace logquake::connect {

/// Reads a properties text as Java does (sim/base/properties_text.h).
Properties parse_properties(std::string_view text);

/// One internal topic.
struct StorageTopic {
  std::string property;  // "config.storage.topic"
  std::string name;
  std::int32_t partitions = 1;
  std::int16_t replication = 3;
  std::string purpose;    // "connector configurations", for messages
  Properties settings{};  // of the topic: "segment.bytes" for offset.storage.segment.bytes
  bool operator==(const StorageTopic&) const = default;
};

/// The start of a task's failure if its predecessors could not be fenced. The error follows.
inline constexpr std::string_view fencing_failed = "Failed to perform zombie fencing: ";

/// The defaults of the workers' Java client, where they differ from those of models/client.
struct ClientDefaults {
  kafka::Config producer;
  kafka::Config consumer;
  bool operator==(const ClientDefaults&) const = default;
};

struct WorkerConfig {
  Properties properties;
  std::string group_id;
  std::string bootstrap_servers;  // as written
  StorageTopic config_topic;
  StorageTopic offset_topic;
  StorageTopic status_topic;
  Duration offset_flush_interval = 60s;
  Duration offset_flush_timeout = 5s;
  Duration graceful_shutdown_timeout = 5s;
  std::uint16_t rest_port = 8083;
  std::string rest_host;                      // advertised; empty: the node's name
  std::vector<std::string> unknown_settings;  // the real worker only warns of them
  bool tracks_topics = true;
  bool allows_topic_reset = true;
  // Of its group.
  bool is_eager = false;  // connect.protocol
  Duration session_timeout = 10s;
  Duration heartbeat_interval = 3s;
  Duration rebalance_timeout = 60s;
  Duration sync_timeout = 3s;
  Duration longest_rebalance_delay = 5min;  // scheduled.rebalance.max.delay.ms
  // exactly.once.source.support (C-EOS-1).
  bool has_transactional_leader = false;  // preparing or enabled
  bool is_exactly_once = false;           // enabled
  ClientDefaults client_defaults{};       // of WorkerSettings

  /// Errors: config, in ConfigDef's words. What is wrong under "producer." and the like is found by
  /// the tasks that need it, and by check_worker_settings().
  static Result<WorkerConfig> from(std::string_view properties_text);

  /// The worker's settings for a kind of client: those under `prefix` ("producer."), laid over
  /// `base`, with the bootstrap servers of the simulated world. Without a prefix `base` is all.
  kafka::Config client_config(const std::vector<sim::Address>& bootstrap,
                              std::string_view client_id, const kafka::Config& base,
                              std::string_view prefix) const;

  bool operator==(const WorkerConfig&) const = default;
};

/// Everything a worker is started with.
struct WorkerSettings {
  std::string properties;  // the text of connect-distributed.properties
  /// What a database's host and port in a connector's URL means here.
  Resolver resolve;
  /// What one entry of bootstrap.servers means here; "localhost:9092" is the whole simulated
  /// cluster.
  std::function<logquake::Result<std::vector<sim::Address>>(std::string_view host_and_port)>
      resolve_cluster;
  DriverSettings driver;
  /// While the worker runs, it keeps here what stops it in order, as SIGTERM does. May be null.
  std::shared_ptr<std::function<void()>> stop_switch{};
  /// The source connectors that store their offsets after each poll, and not only after
  /// offset.flush.interval.ms. A run uses this to settle quickly. May be null.
  std::shared_ptr<const std::set<std::string>> new_sources{};
  /// Of a standalone worker: what it creates at each start, as bodies of POST /connectors.
  std::optional<std::vector<std::string>> standalone_connectors{};
  /// The transaction timeout of zombie fencing, and so the time that the coordinator waits for replication. Kafka 3.7.0 sends 1 ms, which slow followers miss (KAFKA-16047).
  std::int32_t fencing_timeout_ms = 1;
  ClientDefaults client_defaults{};
};

/// Everything that is to be said about a connect-distributed.properties: all problems and notices,
/// with their places, also those of the clients that it configures. Settings may be missing.
SettingsReport check_worker_settings(const PropertiesText& text);

/// Problems of the settings that need no run: for `logquake check`. Messages name the property.
std::vector<std::string> check_worker(const WorkerSettings& settings);

}  // namespace logquake::connect
