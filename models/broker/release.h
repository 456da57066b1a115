// What differs between Kafka releases: API versions, setting defaults and features. The broker and
// the wire adapter for real clients both read them from here. Source: K-API 4.0, K-OPS-90 to 94.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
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

    bool operator==(const Features&) const = default;
  };

  std::vector<Api> apis{};
  /// Broker settings whose defaults differ from config_table.h. Topics inherit them as usual.
  std::map<std::string, std::string> defaults{};
  Features features{};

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

/// Kafka 3.7.0 in ZooKeeper mode, without the requests that are not simulated.
Release kafka_3_7();

}  // namespace logquake::kafka
