// What brokers state about topics that come, go, or cannot be created.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/ids.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::kafka {

/// A topic's znode was written (K-CTL-16).
struct TopicCreated {
  static constexpr std::string_view kind = "broker.topic-created";
  static constexpr sim::Level level = sim::Level::info;
  std::string topic;
  std::int32_t partitions = 0;
  std::int32_t replicas = 0;
  bool automatic = false;  // by somebody asking for its metadata
  std::string topic_id{};  // as tools print it: "mPf_hQTNQMS4vEjAehIYqg"
  std::string configs{};   // likewise: "cleanup.policy=compact,segment.bytes=104857600"
  LOGQUAKE_FIELDS(topic, partitions, replicas, automatic);
  template <class Io>
  void follows(Io& io) {
    io("topic_id", topic_id);
    io("configs", configs);
  }
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// The controller orders a topic's replicas deleted; again whenever a broker comes (K-CTL-17).
struct DeletionOrdered {
  static constexpr std::string_view kind = "controller.deletion-ordered";
  static constexpr sim::Level level = sim::Level::info;
  std::string topic;
  LOGQUAKE_FIELDS(topic);
  std::string sentence() const;
  std::string subject() const;
};

/// A topic's last replica is gone, and its znodes are about to (K-CTL-17).
struct TopicDeleted {
  static constexpr std::string_view kind = "broker.topic-deleted";
  static constexpr sim::Level level = sim::Level::info;
  std::string topic;
  LOGQUAKE_FIELDS(topic);
  std::string sentence() const;
  std::string subject() const;
};

/// A topic was asked for and cannot be created: by a client, or by the broker itself for whoever
/// needs it, as __consumer_offsets for groups. Stated once for each reason.
struct TopicRefused {
  static constexpr std::string_view kind = "broker.topic-refused";
  static constexpr sim::Level level = sim::Level::info;
  std::string topic;
  bool automatic = false;  // by somebody asking for its metadata or its coordinator
  std::string message;     // "Replication factor: 3 larger than available brokers: 1."
  std::string setting;  // that asked for it, where it was one: "offsets.topic.replication.factor"
  LOGQUAKE_FIELDS(topic, automatic, message, setting);
  std::string sentence() const;
};

/// A topic has got more partitions (K-OPS-10).
struct TopicGrown {
  static constexpr std::string_view kind = "broker.topic-grown";
  static constexpr sim::Level level = sim::Level::info;
  std::string topic;
  std::int32_t partitions = 0;  // all that it has now
  LOGQUAKE_FIELDS(topic, partitions);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A partition is on its way to other brokers, or, where nobody is added or removed, has arrived
/// (K-REP-43).
struct ReplicasAssigned {
  static constexpr std::string_view kind = "controller.replicas-assigned";
  static constexpr sim::Level level = sim::Level::info;
  TopicPartition partition;
  std::vector<BrokerId> replicas;
  std::vector<BrokerId> adding;
  std::vector<BrokerId> removing;
  LOGQUAKE_FIELDS(partition, replicas, adding, removing);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// Somebody changed settings while brokers run (K-OPS-41).
struct SettingsChanged {
  static constexpr std::string_view kind = "broker.settings-changed";
  static constexpr sim::Level level = sim::Level::info;
  std::string entity;    // "topics/orders", "brokers/1", "brokers/<default>"
  std::string settings;  // all that is set there now: "min.insync.replicas=2, retention.ms=60000"
  LOGQUAKE_FIELDS(entity, settings);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A broker obeys settings that were changed while it runs, or before it started.
struct SettingsObeyed {
  static constexpr std::string_view kind = "broker.settings-obeyed";
  static constexpr sim::Level level = sim::Level::debug;
  BrokerId broker;
  std::string entity;
  std::string settings;
  std::optional<std::string> topic{};  // where it is about one
  std::string configs{};               // of that topic, as tools print them
  LOGQUAKE_FIELDS(broker, entity, settings);
  template <class Io>
  void follows(Io& io) {
    io("topic", topic);
    io("configs", configs);
  }
  std::string sentence() const;
};

/// "min.insync.replicas=2, retention.ms=60000".
std::string text_of_settings(const std::map<std::string, std::string>& settings);

/// All that this file declares.
using TopicFacts = sim::FactList<TopicCreated, DeletionOrdered, TopicDeleted, TopicRefused,
                                 TopicGrown, ReplicasAssigned, SettingsChanged, SettingsObeyed>;

}  // namespace logquake::kafka
