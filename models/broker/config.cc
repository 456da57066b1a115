#include "models/broker/config.h"

#include <algorithm>
#include <concepts>
#include <utility>

#include "models/broker/config_table.h"
#include "models/protocol/partition_limit.h"
#include "models/security/security_config.h"
#include "sim/base/format.h"
#include "sim/base/setting_binder.h"
#include "sim/base/setting_values.h"
#include "sim/base/suggestion.h"

namespace logquake::kafka {
namespace {

using Kind = SettingRemark::Kind;

std::int64_t to_milliseconds(Duration value) {
  if (value == Duration::max()) return std::numeric_limits<std::int64_t>::max();
  return std::chrono::duration_cast<std::chrono::milliseconds>(value).count();
}

/// Writes fields as the texts that they are read from.
class Printer {
 public:
  template <class Field>
  void operator()(const char* name, const Field& field) {
    properties[name] = text(field);
  }
  void in_units(const char*, const Duration&, Duration) {}

  Properties properties;

 private:
  static std::string text(const std::string& value) { return value; }
  static std::string text(bool value) { return value ? "true" : "false"; }
  static std::string text(BrokerId value) { return std::to_string(value.value()); }
  static std::string text(Duration value) { return std::to_string(to_milliseconds(value)); }
  template <std::integral Number>
  static std::string text(Number value) {
    return std::to_string(value);
  }
};

template <class Config>
Properties print(Config config) {
  Printer printer;
  config.settings(printer);
  return std::move(printer.properties);
}

/// Kafka refuses to start with these; scenarios have them, and they are obeyed.
void allow_no_limit(SettingsReport& report) {
  const auto is_allowed = [](const SettingRemark& problem) {
    if (problem.key != "offsets.retention.minutes" && problem.key != "log.roll.hours") return false;
    return whole_number_value(problem.found, -1, 0).has_value();
  };
  for (const auto& problem : report.problems) {
    if (!is_allowed(problem)) continue;
    report.notices.push_back(
        {Kind::surprising, problem.key, problem.place,
         format("Kafka would not start with {}; here it means no limit", problem.found)});
  }
  std::erase_if(report.problems, is_allowed);
}

void check_kraft(SettingsReport& report, const PropertiesText& text) {
  const auto* roles = text.find("process.roles");
  const auto* entry = roles != nullptr ? roles : text.find("controller.quorum.voters");
  if (entry == nullptr || trimmed_value(entry->value).empty()) return;
  // A scenario takes the kind of quorum and the number of voters from these two.
  std::erase_if(report.notices, [](const auto& notice) {
    return notice.key == "process.roles" || notice.key == "controller.quorum.voters";
  });
  if (trimmed_value(entry->value) == "controller") {
    report.problems.push_back({Kind::refused, entry->key, entry->key_place,
                               "these are the settings of a KRaft controller; expected a broker's",
                               entry->value});
  }
}

/// Kafka sets no limit, and dies of a topic with millions of partitions.
void check_partition_counts(SettingsReport& report, const PropertiesText& text) {
  for (const auto* key :
       {"num.partitions", "offsets.topic.num.partitions", "transaction.state.log.num.partitions",
        "share.coordinator.state.topic.num.partitions"}) {
    const auto* entry = text.find(key);
    if (entry == nullptr || !whole_number_value(entry->value, partition_limit + 1, 2'147'483'647))
      continue;
    report.problems.push_back(
        {Kind::refused, key, entry->value_place,
         format("logquake supports at most {} partitions per topic", partition_limit),
         entry->value});
  }
}

void check_protocol_level(SettingsReport& report, const PropertiesText& text) {
  const auto* entry = text.find("inter.broker.protocol.version");
  if (entry == nullptr || ProtocolLevel::of(trimmed_value(entry->value))) return;
  report.problems.push_back(
      {Kind::refused, entry->key, entry->value_place,
       format("expected a version of Kafka from {} to 3.7, such as 2.6 or 2.7-IV1", oldest_level),
       entry->value});
}

void check_replica_selector(SettingsReport& report, const PropertiesText& text) {
  constexpr std::string_view own = "org.apache.kafka.common.replica.RackAwareReplicaSelector";
  const auto* entry = text.find("replica.selector.class");
  if (entry == nullptr || trimmed_value(entry->value).empty() || trimmed_value(entry->value) == own)
    return;
  report.problems.push_back({Kind::refused, entry->key, entry->value_place,
                             format("classes of your own are not modelled; expected {}", own),
                             entry->value});
}

}  // namespace

template <class Io>
void TopicConfig::settings(Io& io) {
  io("cleanup.policy", cleanup_policy);
  io("compression.type", compression_type);
  io("delete.retention.ms", delete_retention);
  io("file.delete.delay.ms", file_delete_delay);
  io("flush.messages", flush_messages);
  io("flush.ms", flush_interval);
  io("index.interval.bytes", index_interval_bytes);
  io("max.compaction.lag.ms", max_compaction_lag);
  io("max.message.bytes", max_message_bytes);
  io("message.downconversion.enable", message_downconversion_enable);
  io.in_units("message.timestamp.difference.max.ms", timestamp_after_max, 1ms);
  io.in_units("message.timestamp.difference.max.ms", timestamp_before_max, 1ms);
  io("message.timestamp.after.max.ms", timestamp_after_max);
  io("message.timestamp.before.max.ms", timestamp_before_max);
  io("message.timestamp.type", timestamp_type);
  io("min.cleanable.dirty.ratio", min_cleanable_dirty_ratio);
  io("min.compaction.lag.ms", min_compaction_lag);
  io("min.insync.replicas", min_insync_replicas);
  io("preallocate", preallocate);
  io("retention.bytes", retention_bytes);
  io("retention.ms", retention);
  io("segment.bytes", segment_bytes);
  io("segment.index.bytes", segment_index_bytes);
  io("segment.jitter.ms", segment_jitter);
  io("segment.ms", segment_age);
  io("unclean.leader.election.enable", unclean_leader_election_enable);
}

template <class Io>
void BrokerConfig::settings(Io& io) {
  io("broker.id", broker_id);
  io("log.dirs", log_dirs);
  io("zookeeper.connect", zookeeper_connect);
  io("port", port);
  io("broker.rack", rack);
  io("inter.broker.protocol.version", inter_broker_protocol_version);
  io("replica.selector.class", replica_selector);
  io("zookeeper.session.timeout.ms", zookeeper_session_timeout);
  io("zookeeper.connection.timeout.ms", zookeeper_connection_timeout);

  io("num.partitions", num_partitions);
  io("default.replication.factor", default_replication_factor);
  io("auto.create.topics.enable", auto_create_topics);
  io("delete.topic.enable", delete_topics);

  io("replica.lag.time.max.ms", replica_lag_time_max);
  io("replica.fetch.wait.max.ms", replica_fetch_wait_max);
  io("replica.fetch.min.bytes", replica_fetch_min_bytes);
  io("replica.fetch.max.bytes", replica_fetch_max_bytes);
  io("replica.fetch.response.max.bytes", replica_fetch_response_max_bytes);
  io("replica.fetch.backoff.ms", replica_fetch_backoff);
  io("replica.socket.timeout.ms", replica_socket_timeout);
  io("num.replica.fetchers", num_replica_fetchers);
  io("replica.high.watermark.checkpoint.interval.ms", high_watermark_checkpoint_interval);
  io("auto.leader.rebalance.enable", auto_leader_rebalance);
  io("leader.imbalance.per.broker.percentage", leader_imbalance_percentage);
  io("leader.imbalance.check.interval.seconds", leader_imbalance_check_seconds);
  io("controller.socket.timeout.ms", controller_socket_timeout);
  io("controlled.shutdown.enable", controlled_shutdown);
  io("controlled.shutdown.max.retries", controlled_shutdown_max_retries);
  io("controlled.shutdown.retry.backoff.ms", controlled_shutdown_retry_backoff);

  io("socket.request.max.bytes", socket_request_max_bytes);
  io("fetch.max.bytes", fetch_max_bytes);
  io("max.incremental.fetch.session.cache.slots", fetch_session_slots);
  io("request.timeout.ms", request_timeout);
  io("connections.max.idle.ms", connections_max_idle);

  io("log.flush.scheduler.interval.ms", log_flush_scheduler_interval);
  io("log.flush.offset.checkpoint.interval.ms", flush_offset_checkpoint_interval);
  io("log.flush.start.offset.checkpoint.interval.ms", start_offset_checkpoint_interval);
  io("log.retention.check.interval.ms", retention_check_interval);
  io("producer.id.expiration.ms", producer_id_expiration);
  io("producer.id.expiration.check.interval.ms", producer_id_expiration_check_interval);
  io("log.cleaner.enable", log_cleaner_enable);
  io("log.cleaner.backoff.ms", log_cleaner_backoff);
  io("log.cleaner.dedupe.buffer.size", log_cleaner_dedupe_bytes);

  io("offsets.topic.num.partitions", offsets_topic_num_partitions);
  io("offsets.topic.replication.factor", offsets_topic_replication_factor);
  io("offsets.topic.segment.bytes", offsets_topic_segment_bytes);
  io.in_units("offsets.retention.minutes", offsets_retention, 1min);
  io("offsets.retention.check.interval.ms", offsets_retention_check_interval);
  io("offsets.commit.timeout.ms", offsets_commit_timeout);
  io("offset.metadata.max.bytes", offset_metadata_max_bytes);
  io("group.max.size", group_max_size);
  io("group.initial.rebalance.delay.ms", group_initial_rebalance_delay);
  io("group.min.session.timeout.ms", group_min_session_timeout);
  io("group.max.session.timeout.ms", group_max_session_timeout);

  io("transaction.state.log.num.partitions", transaction_topic_num_partitions);
  io("transaction.state.log.replication.factor", transaction_topic_replication_factor);
  io("transaction.state.log.min.isr", transaction_topic_min_isr);
  io("transaction.state.log.segment.bytes", transaction_topic_segment_bytes);
  io("group.consumer.session.timeout.ms", consumer_groups.session_timeout);
  io("group.consumer.heartbeat.interval.ms", consumer_groups.heartbeat_interval);
  io("group.consumer.max.size", consumer_groups.max_size);
  io("group.share.session.timeout.ms", shares.usual.session_timeout);
  io("group.share.heartbeat.interval.ms", shares.usual.heartbeat_interval);
  io("group.share.record.lock.duration.ms", shares.usual.lock_duration);
  io("group.share.min.record.lock.duration.ms", shares.shortest_lock);
  io("group.share.max.record.lock.duration.ms", shares.longest_lock);
  io("group.share.delivery.count.limit", shares.usual.delivery_limit);
  io("group.share.partition.max.record.locks", shares.usual.max_locks);
  io("share.coordinator.state.topic.num.partitions", shares.state_partitions);
  io("share.coordinator.state.topic.replication.factor", shares.state_replication_factor);
  io("share.coordinator.state.topic.min.isr", shares.state_min_isr);
  io("broker.heartbeat.interval.ms", kraft.heartbeat_interval);
  io("broker.session.timeout.ms", kraft.session_timeout);
  io("initial.broker.registration.timeout.ms", kraft.registration_timeout);
  io("controller.quorum.election.timeout.ms", kraft.election_timeout);
  io("controller.quorum.election.backoff.max.ms", kraft.election_backoff);
  io("controller.quorum.fetch.timeout.ms", kraft.fetch_timeout);
  io("controller.quorum.request.timeout.ms", kraft.request_timeout);
  io("controller.quorum.retry.backoff.ms", kraft.retry_backoff);
  io("metadata.max.idle.interval.ms", kraft.idle_interval);
  io("metadata.log.max.record.bytes.between.snapshots", kraft.snapshot_bytes);
  io("metadata.log.max.snapshot.interval.ms", kraft.snapshot_interval);
  io("transaction.max.timeout.ms", transactions.max_timeout);
  io("transaction.abort.timed.out.transaction.cleanup.interval.ms",
     transactions.timeout_check_interval);
  io("transactional.id.expiration.ms", transactions.id_expiration);
  io("transaction.remove.expired.transaction.cleanup.interval.ms",
     transactions.expiration_check_interval);
  io("transaction.partition.verification.enable", transactions.verifies_partitions);

  // What topics inherit, under the names that brokers use. Where several names fill one field, the
  // last that is written counts, as in KafkaConfig: milliseconds before minutes before hours.
  TopicConfig& topic = topic_defaults;
  io("compression.type", topic.compression_type);
  io("log.cleaner.delete.retention.ms", topic.delete_retention);
  io("log.cleaner.max.compaction.lag.ms", topic.max_compaction_lag);
  io("log.cleaner.min.cleanable.ratio", topic.min_cleanable_dirty_ratio);
  io("log.cleaner.min.compaction.lag.ms", topic.min_compaction_lag);
  io("log.cleanup.policy", topic.cleanup_policy);
  io("log.flush.interval.messages", topic.flush_messages);
  io.in_units("log.flush.scheduler.interval.ms", topic.flush_interval, 1ms);
  io("log.flush.interval.ms", topic.flush_interval);
  io("log.index.interval.bytes", topic.index_interval_bytes);
  io("log.index.size.max.bytes", topic.segment_index_bytes);
  io("log.message.downconversion.enable", topic.message_downconversion_enable);
  io.in_units("log.message.timestamp.difference.max.ms", topic.timestamp_after_max, 1ms);
  io.in_units("log.message.timestamp.difference.max.ms", topic.timestamp_before_max, 1ms);
  io("log.message.timestamp.after.max.ms", topic.timestamp_after_max);
  io("log.message.timestamp.before.max.ms", topic.timestamp_before_max);
  io("log.message.timestamp.type", topic.timestamp_type);
  io("log.preallocate", topic.preallocate);
  io("log.retention.bytes", topic.retention_bytes);
  io.in_units("log.retention.hours", topic.retention, 1h);
  io.in_units("log.retention.minutes", topic.retention, 1min);
  io("log.retention.ms", topic.retention);
  io.in_units("log.roll.jitter.hours", topic.segment_jitter, 1h);
  io("log.roll.jitter.ms", topic.segment_jitter);
  io.in_units("log.roll.hours", topic.segment_age, 1h);
  io("log.roll.ms", topic.segment_age);
  io("log.segment.bytes", topic.segment_bytes);
  io("log.segment.delete.delay.ms", topic.file_delete_delay);
  io("message.max.bytes", topic.max_message_bytes);
  io("min.insync.replicas", topic.min_insync_replicas);
  io("unclean.leader.election.enable", topic.unclean_leader_election_enable);
}

Result<Properties> parse_properties(std::string_view text) {
  return read_properties(text).values();
}

SettingsReport check_broker_settings(const PropertiesText& text) {
  auto report = check_settings(text, broker_settings());
  allow_no_limit(report);
  check_security(report, text);
  check_kraft(report, text);
  check_partition_counts(report, text);
  check_protocol_level(report, text);
  check_replica_selector(report, text);
  return report;
}

SettingsReport check_topic_settings(const PropertiesText& text) {
  return check_settings(text, topic_settings());
}

Result<TopicConfig> TopicConfig::with(const Properties& overrides) const {
  const auto text = properties_of(overrides);
  if (const auto report = check_topic_settings(text); !report.ok()) {
    const auto& problem = report.problems.front();
    // Unlike a broker's, a topic's unknown setting is an error. Source: LogConfig.validateNames.
    return logquake::Error{logquake::ErrorCode::invalid_argument,
                           problem.kind == Kind::unknown
                               ? format("Unknown topic config name: {}", problem.key)
                               : to_string(problem)};
  }
  TopicConfig config = *this;
  const SettingBinder bind(text);
  config.settings(bind);
  return config;
}

std::optional<wire::Compression> TopicConfig::codec() const {
  if (compression_type == "uncompressed") return wire::Compression::none;
  return wire::codec_named(compression_type);
}

ProtocolLevel BrokerConfig::protocol_level() const {
  return ProtocolLevel::of(inter_broker_protocol_version).value_or(ProtocolLevel{});
}

Properties TopicConfig::to_properties() const { return print(*this); }

Result<BrokerConfig> BrokerConfig::from(const Properties& properties) {
  return of_release(kafka_3_7(), properties);
}

Result<BrokerConfig> BrokerConfig::of_release(const Release& release,
                                              const Properties& properties) {
  Result<BrokerConfig> defaults = BrokerConfig{.release = release};
  if (!release.defaults.empty()) defaults = defaults->with(release.defaults);
  if (!defaults) return defaults;
  defaults->written = {};
  auto known = properties;
  std::erase_if(known, [&](const auto& entry) { return release.has_removed(entry.first); });
  auto config = defaults->with(known);
  const std::string timeout = "zookeeper.connection.timeout.ms";
  if (config && !properties.contains(timeout) && !release.defaults.contains(timeout))
    config->zookeeper_connection_timeout = config->zookeeper_session_timeout;
  return config;
}

Result<BrokerConfig> BrokerConfig::with(const Properties& overrides) const {
  const auto text = properties_of(overrides);
  if (const auto report = check_broker_settings(text); !report.ok())
    return logquake::Error{logquake::ErrorCode::invalid_argument,
                           to_string(report.problems.front())};
  BrokerConfig config = *this;
  const SettingBinder bind(text);
  config.settings(bind);
  for (const auto& [name, value] : overrides) config.written.names.insert(name);
  return config;
}

std::vector<std::string> BrokerConfig::directories() const {
  std::vector<std::string> paths;
  for (auto path : list_value(log_dirs)) {
    while (path.size() > 1 && path.ends_with('/')) path.pop_back();
    if (!path.empty() && std::ranges::find(paths, path) == paths.end())
      paths.push_back(std::move(path));
  }
  if (paths.empty()) paths.push_back(BrokerConfig().log_dirs);
  return paths;
}

Properties BrokerConfig::to_properties() const {
  auto properties = print(*this);
  properties["offsets.retention.minutes"] =
      std::to_string(std::chrono::duration_cast<std::chrono::minutes>(offsets_retention).count());
  return properties;
}

TopicConfig BrokerConfig::offsets_topic() const {
  TopicConfig config = topic_defaults;
  config.cleanup_policy = "compact";
  config.segment_bytes = offsets_topic_segment_bytes;
  config.compression_type = "producer";
  return config;
}

}  // namespace logquake::kafka
