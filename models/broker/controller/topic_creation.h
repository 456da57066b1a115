// Creates topics: judges what is asked for, places the replicas, stores them in the
// control plane. Source: K-API-19, K-CTL-16, K-CTL-18.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/broker/config.h"
#include "models/broker/metadata/control_plane.h"
#include "models/protocol/admin.h"
#include "models/protocol/errors.h"
#include "sim/node.h"

namespace logquake::kafka {

/// A topic that has been (or, with validate_only, could be) created.
struct CreatedTopic {
  Uuid id;
  std::int32_t partitions = 0;
  std::int16_t replication_factor = 0;
};

/// INVALID_TOPIC_EXCEPTION with the reason, or nothing for a legal name. Source: K-API-19.
std::optional<std::string> reason_against_topic_name(std::string_view name);

class TopicCreation {
 public:
  TopicCreation(sim::Node& node, const BrokerConfig& config, ControlPlane& control_plane);

  /// Blocks. Errors: those of K-API-19; UNKNOWN_SERVER_ERROR if the control plane fails.
  Outcome<CreatedTopic> create(const CreatableTopic& wanted, bool validate_only);
  /// With the broker's defaults, or those of an internal topic. Errors: as create().
  Outcome<CreatedTopic> create_by_default(const std::string& topic);
  /// How many partitions the internal topic of the groups has, by this broker's configuration.
  CreatableTopic defaults_of(const std::string& topic) const;
  /// The number asked for, explicitly, by assignments or by default; not validated.
  std::int64_t partitions_of(const CreatableTopic& wanted) const;

 private:
  Outcome<CreatedTopic> make(const CreatableTopic& wanted, bool validate_only, bool automatic);
  Outcome<CreatedTopic> try_to_make(const CreatableTopic& wanted, bool validate_only,
                                    bool automatic);
  Outcome<> check_free(const std::string& name);
  Outcome<TopicAssignment> assign(const CreatableTopic& wanted, const Racks& live);
  static Outcome<TopicAssignment> take_assignment(const CreatableTopic& wanted);
  Outcome<TopicSettings> check_settings(const CreatableTopic& wanted) const;

  sim::Node& node_;
  const BrokerConfig& config_;
  ControlPlane& control_plane_;
  sim::Random random_;
  std::map<std::string, std::string> refused_;  // the reason that was stated last, by topic
};

}  // namespace logquake::kafka
