// What differs between Kafka releases: API versions, setting defaults and features. The broker and
// the wire adapter for real clients both read them from here. Source: K-API 4.0, K-OPS-90 to 94.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/broker/protocol_level.h"
#include "models/protocol/api_key.h"

namespace logquake::kafka {

struct Release {
  /// The versions of one request that the real broker accepts. wire/api.h must have their codecs.
  struct Api {
    ApiKey key{};
    std::int16_t oldest = 0;
    std::int16_t newest = 0;

    bool accepts(std::int16_t version) const { return oldest <= version && version <= newest; }
    bool operator==(const Api&) const = default;
  };
  /// ProtocolLevel explains each one.
  struct Features {
    bool truncates_by_fetch = false;
    bool alters_through_controller = false;
    bool stores_topic_ids = false;
    bool kraft = false;
    bool pre_vote = false;                  // KIP-996
    bool eligible_leader_replicas = false;  // KIP-966
    bool consumer_groups = false;           // KIP-848
    bool share_groups = false;              // KIP-932
    int transaction_version = 0;            // 2: KIP-890

    bool operator==(const Features&) const = default;
  };

  std::vector<Api> apis{};
  /// Broker settings whose defaults differ from config_table.h. Topics inherit them as usual.
  std::map<std::string, std::string> defaults{};
  Features features{};
  std::string name = "3.7";
  /// Settings of the scenario's own clients whose defaults differ from those of 3.7.
  std::map<std::string, std::string> producer_defaults{};
  std::map<std::string, std::string> consumer_defaults{};
  /// Broker settings that this release ignores. A name that ends in '.' is a prefix.
  std::vector<std::string> removed_settings{};

  int metadata_version = 19;  // of a new cluster

  /// Real brokers run this release, so they also have the requests that `apis` lacks.
  bool has_further_apis = false;

  bool has_removed(std::string_view setting) const;
  bool is_at_least(std::string_view release) const { return name >= release; }
  bool is_kafka_4() const { return name.starts_with('4'); }

  /// Null if the release does not have this request.
  const Api* api(ApiKey key) const;
  /// The versions that a simulated broker accepts. Its handlers implement only some message forms
  /// (`api_ranges`), and the wire adapter translates every other version to the nearest of these.
  /// Empty if the release does not have this request, or if no handler implements it.
  std::optional<ApiRange> handled_versions(ApiKey key) const;
  /// The features that are enabled at this inter.broker.protocol.version.
  Features features_at(ProtocolLevel level) const;

  bool operator==(const Release&) const = default;
};

/// Returns "3.7", "3.8" and so on.
std::vector<std::string> release_names();
/// Returns that release with the feature levels of a new cluster, and without the requests that are
/// not simulated. Only Kafka 3 runs without KRaft.
Release release_named(std::string_view name, bool is_kraft = true);

inline Release kafka_3_7() { return release_named("3.7", false); }
inline Release kafka_4_3() { return release_named("4.3"); }

}  // namespace logquake::kafka
