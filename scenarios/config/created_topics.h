// Topics that a deployment creates when it starts.
#pragma once

#include <string>
#include <vector>

#include "scenarios/config/compose.h"

namespace logquake::scenario::config {

struct TopicDefinition {
  std::string name;
  std::string partitions;  // empty: the broker's default
  std::string replicas;
  Settings settings;
  Location at;
};

/// By wurstmeister's KAFKA_CREATE_TOPICS, Debezium's CREATE_TOPICS, and `kafka-topics --create` in
/// any service's command.
std::vector<TopicDefinition> topics_created_by(const std::vector<ComposeService>& services,
                                               Problems& problems);

}  // namespace logquake::scenario::config
