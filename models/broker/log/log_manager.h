// All the logs of one broker, in all its directories. Source: K-LOG-17, K-REC-2 to 6.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "models/broker/config.h"
#include "models/broker/log/directory_logs.h"
#include "models/broker/log/log.h"
#include "sim/node.h"

namespace logquake::kafka {

/// Owned by the broker's main task, which must outlive the tasks that start() spawns.
class LogManager {
 public:
  /// What the configuration of a topic is; asked while loading and when a log is created, which
  /// then follows its changes.
  using ConfigOf = std::function<CurrentTopicConfig(const std::string& topic)>;

  LogManager(sim::Node& node, const BrokerConfig& config, ConfigOf config_of);
  LogManager(const LogManager&) = delete;
  LogManager& operator=(const LogManager&) = delete;

  /// Loads every log found on disk, recovering them all after an unclean stop. Blocks.
  /// Errors: KAFKA_STORAGE_ERROR (every directory is offline: Kafka stops the broker).
  Outcome<> load();
  /// Spawns the upkeep: checkpoints, flushes, retention, compaction, expiry of producers.
  void start();
  /// Flushes and closes every log, writes the checkpoints and, if loading had finished, the marker
  /// of a clean shutdown (K-REC-3). Blocks.
  Outcome<> shutdown();

  /// Whether the last stop was clean; known after load().
  bool was_clean() const;
  /// Whether every directory has failed.
  bool is_offline() const;
  /// Whether the one with this log has.
  bool is_offline(const TopicPartition& partition) const;
  bool is_any_offline() const;
  /// Blocks until every directory is offline. Kafka's broker halts when its last one fails.
  void wait_until_offline();
  /// Spawns tasks that call `deed` whenever a directory fails while another one works.
  void on_failure(const std::function<void()>& deed);

  /// The log, or null. Valid until the process ends, also after remove(): a removed log answers
  /// KAFKA_STORAGE_ERROR.
  Log* find(const TopicPartition& partition);
  /// Creates an empty log where there is none, with this configuration or the one that its topic
  /// has, in the directory that has fewest. May block. Errors: KAFKA_STORAGE_ERROR.
  Outcome<Log*> get_or_create(const TopicPartition& partition, const TopicConfig* config = nullptr);
  /// The same with a configuration that changes while the log is open.
  Outcome<Log*> get_or_create_following(const TopicPartition& partition,
                                        const CurrentTopicConfig& config);
  /// Blocks.
  CurrentTopicConfig config_of(const std::string& topic) const { return config_of_(topic); }
  /// Deletes a partition's log: StopReplica with deletion, or a stray. May block. Errors:
  /// KAFKA_STORAGE_ERROR, also where none is found while a directory is offline.
  Outcome<> remove(const TopicPartition& partition);
  std::vector<TopicPartition> partitions() const;
  /// Takes a topic's new configuration over into its logs.
  void set_config(const std::string& topic, const TopicConfig& config);
  /// What can change while the broker runs is obeyed from now on.
  void set_config(const BrokerConfig& config);

  /// Writes replication-offset-checkpoint now. Blocks.
  Outcome<> checkpoint_high_watermarks();
  /// Writes recovery-point-offset-checkpoint now. Blocks.
  Outcome<> checkpoint_recovery_points();
  Outcome<> checkpoint_log_starts();

 private:
  DirectoryLogs* home_of(const TopicPartition& partition) const;
  Outcome<Log*> find_or_open(const TopicPartition& partition,
                             const std::function<CurrentTopicConfig()>& config);
  /// Does it in each directory that works. Errors: the last one, where none works any more.
  Outcome<> in_each(const std::function<Outcome<>(DirectoryLogs&)>& deed);

  sim::Node& node_;
  BrokerId broker_;
  ConfigOf config_of_;
  std::vector<std::unique_ptr<DirectoryLogs>> directories_;
};

}  // namespace logquake::kafka
