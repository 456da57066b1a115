// What the clients and converters of a task are told: the framework's settings, over them the
// worker's, over these the connector's own. Pure. Source: C-SRC-2, C-SRC-9, C-OFF-5, C-CNV-11.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "models/client/config.h"
#include "models/connect/data/converter.h"
#include "models/connect/data/task_id.h"
#include "models/connect/worker/worker_config.h"
#include "sim/base/regex.h"

namespace logquake::connect {

/// How topics are made that do not exist yet: topic.creation.default.* (C-SRC-9).
struct TopicCreation {
  kafka::Config admin;
  std::int32_t partitions = -1;  // -1: the broker's default
  std::int16_t replication = -1;
  std::map<std::string, std::string> configs;
  std::vector<TopicCreation> groups{};  // topic.creation.groups
  std::vector<Regex> included{};        // of a group
  std::vector<Regex> excluded{};

  /// The first group that matches the topic, or else this default.
  const TopicCreation& rule_for(const std::string& topic) const;
};

struct TaskConverters {
  Converter key;
  Converter value;
};

/// All are lent for one call.
struct TaskClients {
  const WorkerConfig& worker;
  const std::vector<sim::Address>& bootstrap;
  const TaskId& id;
  const Properties& connector;

  /// Of a source task: acknowledged by all replicas, in order, without end.
  kafka::Config producer() const;
  /// The same with a transactional.id and idempotence, whatever the user has set for them (C-EOS-2).
  kafka::Config transactional_producer() const;
  std::string transactional_id() const;
  /// The least time between commits; zero for transaction.boundary=poll (C-EOS-5).
  Duration transaction_interval() const;
  /// Of a sink task: in the group connect-NAME, from the beginning.
  kafka::Config consumer() const;
  /// Of a sink task that writes dead letters.
  kafka::Config dead_letter_producer() const;
  /// Of whoever makes topics for a task, or asks for its offsets.
  kafka::Config admin() const;
  /// Errors: config.
  Result<TaskConverters> converters(const RegistryAccess& registry = {}) const;
  /// Nothing where the connector has no such settings or the worker forbids it. Errors: config.
  Result<std::optional<TopicCreation>> topic_creation() const;
};

}  // namespace logquake::connect
