// Settings of clients under Kafka's own names, validated as Kafka validates them. config_table.h
// has all of them, with types, defaults and ranges. Source: K-CFG, K-PRD-13, K-PRD-20; the messages
// are those of ConfigDef and ProducerConfig in 3.7.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/errors.h"
#include "models/protocol/wire/compression.h"
#include "sim/base/setting_table.h"
#include "sim/base/time.h"
#include "sim/network/connection.h"

namespace logquake::kafka {

/// "acks" -> "all". Names that Kafka does not know are not errors: it only warns of them.
using Config = std::map<std::string, std::string, std::less<>>;

struct LibraryBehaviour;
/// Returns the behaviour of the Java client 3.7.
const LibraryBehaviour* default_library();

/// What all three kinds of clients need.
struct ClientConfig {
  std::vector<sim::Address> bootstrap_servers{};
  std::string client_id{};
  Duration request_timeout = 30s;
  Duration metadata_max_age = 5min;
  Duration retry_backoff = 100ms;
  Duration retry_backoff_max = 1s;
  Duration reconnect_backoff = 50ms;
  Duration reconnect_backoff_max = 1s;
  Duration default_api_timeout = 60s;  // consumer and admin
  bool rebootstraps = false;           // metadata.recovery.strategy
  Duration rebootstrap_trigger = 5min;
  Duration connection_setup_timeout = 10s;
  Duration connection_setup_timeout_max = 30s;
  const LibraryBehaviour* library = default_library();
  bool operator==(const ClientConfig&) const = default;
};

/// Who chooses a record's partition where the application does not: the producer itself, Kafka's
/// RoundRobinPartitioner, or one of librdkafka's partitioners under its own name.
enum class Partitioning : std::uint8_t {
  built_in,
  round_robin,
  random,
  consistent,
  consistent_random,
  murmur2,
  murmur2_random,
  fnv1a_random
};
/// As settings name it: "consistent_random". The built-in one has no name.
std::string_view name_of(Partitioning partitioning);

struct ProducerConfig {
  ClientConfig client{};
  std::int16_t acks = -1;  // -1 is "all"
  std::int32_t retries = 2147483647;
  bool enable_idempotence = true;
  std::int32_t batch_size = 16384;
  Duration linger{};
  std::int64_t buffer_memory = 33554432;
  std::int32_t max_request_size = 1048576;
  std::int32_t max_in_flight = 5;
  Duration delivery_timeout = 120s;
  Duration max_block = 60s;
  bool partitioner_ignore_keys = false;
  bool partitioner_adaptive = true;
  Partitioning partitioning = Partitioning::built_in;
  wire::Compression compression = wire::Compression::none;
  std::optional<std::string> transactional_id{};
  Duration transaction_timeout = 60s;
  /// How long the broker may wait for its replicas. Java sends its request timeout.
  std::optional<Duration> replication_timeout{};
  bool operator==(const ProducerConfig&) const = default;
};

enum class OffsetReset : std::uint8_t { latest, earliest, none, by_duration };
std::string_view name_of(OffsetReset policy);

struct ConsumerConfig {
  ClientConfig client{};
  std::string group_id{};  // empty: no group
  std::optional<std::string> group_instance_id{};
  Duration session_timeout = 45s;
  Duration heartbeat_interval = 3s;
  Duration max_poll_interval = 5min;
  std::int32_t max_poll_records = 500;
  std::int32_t fetch_min_bytes = 1;
  Duration fetch_max_wait = 500ms;
  std::int32_t fetch_max_bytes = 52428800;
  std::int32_t max_partition_fetch_bytes = 1048576;
  bool enable_auto_commit = true;
  Duration auto_commit_interval = 5s;
  OffsetReset auto_offset_reset = OffsetReset::latest;
  Duration reset_duration{};  // for OffsetReset::by_duration
  bool allow_auto_create_topics = true;
  bool exclude_internal_topics = true;  // from subscriptions by pattern
  /// As members offer them, the first liked best.
  std::vector<std::string> assignors{"range", "cooperative-sticky"};
  std::string rack{};  // empty: it reads from leaders
  bool reads_committed = false;
  bool uses_consumer_protocol = false;  // group.protocol=consumer (KIP-848)
  std::optional<std::string> remote_assignor{};
  bool operator==(const ConsumerConfig&) const = default;
};

/// Errors: INVALID_CONFIG with Kafka's message, "Invalid value -2 for configuration acks: ...".
/// What Kafka has and this model has not (security) is refused by name.
Outcome<ProducerConfig> parse_producer_config(const Config& config);
Outcome<ConsumerConfig> parse_consumer_config(const Config& config);
Outcome<ClientConfig> parse_admin_config(const Config& config);

/// Everything that is to be said about a producer.properties and the like: all problems and
/// notices, with their places. `given` is what the program sets where the text does not, such as
/// the group of a consumer. `bootstrap.servers` may be missing.
SettingsReport check_producer_settings(const PropertiesText& text, const Config& given = {});
SettingsReport check_consumer_settings(const PropertiesText& text, const Config& given = {});
SettingsReport check_admin_settings(const PropertiesText& text, const Config& given = {});

/// The names in `config` that a client of that kind does not know, as Kafka warns of them.
std::vector<std::string> unknown_producer_settings(const Config& config);
std::vector<std::string> unknown_consumer_settings(const Config& config);

}  // namespace logquake::kafka
