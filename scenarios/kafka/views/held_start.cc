#include "scenarios/kafka/views/held_start.h"

#include "models/broker/config.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

std::optional<Phrase> hold_on_brokers(const ClusterSettings& cluster) {
  constexpr Duration soon = 100ms;  // chosen: nobody answers reliably in less
  const auto config = broker_config_of(cluster);
  if (!config || config->zookeeper_connection_timeout >= soon) return std::nullopt;
  return Phrase(
      "a broker waits at most {} for ZooKeeper (zookeeper.connection.timeout.ms, which defaults to "
      "zookeeper.session.timeout.ms)",
      config->zookeeper_connection_timeout);
}

std::optional<Phrase> hold_on_topic(const kafka::NewTopic& topic, const ClusterSettings& cluster) {
  const auto config = broker_config_of(cluster);
  if (!config) return std::nullopt;
  const bool is_default = topic.replication <= 0;
  const int replicas = is_default ? config->default_replication_factor : topic.replication;
  if (replicas <= cluster.brokers) return std::nullopt;
  return Phrase("{} asks for {} replicas, but there are only {} brokers",
                is_default ? "default.replication.factor" : Phrase("the topic"), replicas,
                cluster.brokers);
}

}  // namespace logquake::scenario
