// Clusters and topics as Terraform, Helm values and Kafka's own tools describe them.
#pragma once

#include "importers/code/symbols.h"
#include "importers/deployment/created_topics.h"

namespace logquake::scenario::config {

struct ClusterDefinition {
  bool has_cluster = false;  // otherwise it has topics at most
  Setting brokers{};         // empty: not known
  std::string version{};
  Settings settings{};
  std::vector<TopicDefinition> topics{};
  bool lacks_volumes = false;  // no broker has a persistent volume
  bool is_spread = false;      // The brokers are in several zones.
  bool has_racks = false;      // Each broker has its zone as broker.rack.
  int zones = 0;               // It is zero if the files do not say.
};

/// Reads Strimzi's `rack`, and the spread constraints and affinities of the brokers' pods.
void read_zone_spread(const std::vector<YamlNode>& documents, ClusterDefinition& cluster);

inline constexpr std::string_view mixed_storage =
    "only some pods lack a persistent volume, and the simulated ones all keep their disks; "
    "cluster.ephemeral_storage = true makes all brokers lose them";

/// A setting of a broker or topic that is not understood. One that decides about durability gets its
/// usual values, the safest first.
Setting unreadable_setting(const std::string& name, const Location& at, const std::string& doubt);
/// All those that decide about durability, for a configuration that cannot be read at all.
Settings unreadable_configuration(const Location& at, const std::string& doubt);
/// Broker settings on which the candidates differ are one of several. An absent one has its default.
Settings one_of_configurations(const std::vector<Settings>& candidates, const std::string& doubt);
/// What production must share with a development cluster or topic for the application to work.
Settings needed_by_applications(Settings settings);

/// Amazon MSK, and the topics of the Mongey, Confluent and Aiven providers. Variables come from the
/// Terraform files in `symbols`.
ClusterDefinition terraform_cluster(const SourceCode& code, const Symbols& symbols,
                                    Problems& problems);

/// The values of Bitnami's, Confluent's and the incubator's Kafka chart, also under `kafka` of a parent.
bool has_helm_cluster(const YamlNode& values);
/// Bitnami's version comes from Chart.lock or Chart.yaml, or else from the keys that are used.
ClusterDefinition helm_cluster(const YamlNode& values, Problems& problems);
/// A chart's template with the plain references to its values filled in; nothing if it needs more.
std::optional<PlacedText> with_helm_values(PlacedText text, Problems& problems);

/// The output of `kafka-topics --describe` and `kafka-configs --describe`.
bool is_described_cluster(std::string_view text);
ClusterDefinition described_cluster(const PlacedText& text, Problems& problems);

}  // namespace logquake::scenario::config
