// Strimzi's custom resources. Source: Strimzi, "Custom Resource API Reference".
#pragma once

#include <string_view>
#include <vector>

#include "importers/deployment/created_topics.h"
#include "importers/yaml.h"

namespace logquake::scenario::config {

/// The resources of one kind, also those in a `kind: List`.
std::vector<YamlNode> resources_of(const std::vector<YamlNode>& documents, std::string_view kind);

/// Whether the label strimzi.io/cluster of a node pool or a topic names another Kafka.
bool is_of_other_cluster(const YamlNode& resource, const YamlNode& kafka);
/// The containers of StatefulSets and Deployments, for images that read their variables.
std::vector<ComposeService> containers_of(const std::vector<YamlNode>& documents);

/// Each of these reports the fields of `spec` that it does not read.
Settings strimzi_broker_settings(const YamlNode& kafka, Problems& problems);
Settings strimzi_worker_settings(const YamlNode& connect, Problems& problems);
Settings strimzi_connector_settings(const YamlNode& connector, Problems& problems);

/// Reports a mix of ephemeral and persistent storage, which is not simulated.
bool has_only_ephemeral_storage(const std::vector<YamlNode>& documents, Problems& problems);

/// Of the node pools with the broker role, or else spec.kafka.replicas; zero if neither is there.
/// `at` gets the place of the number.
int strimzi_broker_count(const YamlNode& kafka, const std::vector<YamlNode>& documents,
                         Location& at);

}  // namespace logquake::scenario::config
