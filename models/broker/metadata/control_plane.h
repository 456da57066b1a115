// Where a cluster keeps its metadata, as the parts of a broker see it: here they register, create
// topics, alter partitions, take producer ids and read configurations, and do not know who answers.
// ZooKeeper does (zookeeper_store.h), or the KRaft quorum (kraft_control_plane.h).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/broker/metadata/cluster_metadata.h"
#include "models/broker/metadata/placement.h"
#include "models/protocol/errors.h"
#include "models/protocol/ids.h"

namespace logquake::kafka {

/// A topic's settings as text.
using TopicSettings = std::map<std::string, std::string>;

/// Whose settings can change while brokers run, as Kafka spells it in ZooKeeper: "topics/orders".
std::string topic_entity(std::string_view topic);
std::string group_entity(std::string_view group);
/// Without a broker: all of them.
std::string broker_entity(std::optional<BrokerId> broker);

/// What is known of a topic's name.
enum class TopicPresence : std::uint8_t { absent, present, being_deleted };

/// Every call blocks for as long as nobody can be reached. Errors of all, besides those named:
/// STALE_BROKER_EPOCH (the registration has ended meanwhile), UNKNOWN_SERVER_ERROR.
class ControlPlane {
 public:
  ControlPlane() = default;
  ControlPlane(const ControlPlane&) = delete;
  ControlPlane& operator=(const ControlPlane&) = delete;
  virtual ~ControlPlane() = default;

  // ---- brokers ----
  /// Registers this broker; the epoch of its registration (K-CTL-3). Errors:
  /// DUPLICATE_BROKER_REGISTRATION (somebody else has this id, or an earlier life has not ended
  /// yet).
  virtual Outcome<BrokerEpoch> enroll(BrokerId self, const BrokerEndpoint& endpoint) = 0;
  /// Who is registered.
  virtual Outcome<Racks> enrolled_brokers() = 0;
  /// Those on which a new topic with so many replicas is placed.
  virtual Outcome<Racks> brokers_for(std::size_t /*replicas*/) { return enrolled_brokers(); }

  // ---- topics ----
  virtual Outcome<std::vector<std::string>> topic_names() = 0;
  virtual Outcome<TopicPresence> presence_of(const std::string& topic) = 0;
  /// Errors: TOPIC_ALREADY_EXISTS.
  virtual Outcome<> add_topic(const std::string& topic, const TopicAssignment& assignment,
                              const TopicSettings& settings) = 0;
  /// The same for a topic that is created automatically; it may return before that is done.
  virtual Outcome<> add_missing_topic(const std::string& topic, const TopicAssignment& assignment,
                                      const TopicSettings& settings) {
    return add_topic(topic, assignment, settings);
  }
  /// Has the topic deleted, some time; asking again is no error.
  virtual Outcome<> delete_topic(const std::string& topic) = 0;
  /// Empty where there are none.
  virtual Outcome<TopicSettings> settings_of(const std::string& topic) = 0;

  // ---- settings ----
  /// What was set for an entity while brokers run; empty where nothing was.
  virtual Outcome<TopicSettings> settings_at(const std::string& entity) = 0;
  /// Replaces all that was set there, and has every broker look at it.
  virtual Outcome<> change_settings(const std::string& entity, const TopicSettings& settings) = 0;

  // ---- partitions ----
  /// Stores what the partition's leader has decided, if the partition still has the epoch
  /// `state.version`: its new epoch, or nothing where the controller was faster (K-ISR-7, K-ISR-8).
  /// Waits for the next registration rather than to fail.
  virtual Outcome<std::optional<std::int32_t>> alter_partition(const TopicPartition& partition,
                                                               const LeaderAndIsr& state) = 0;
  /// Has the controller look at partitions that were altered without it. Waits as above.
  virtual Outcome<> announce_altered(const std::vector<TopicPartition>& partitions) = 0;

  // ---- producers ----
  /// The next block of a thousand ids (K-API-22).
  virtual Outcome<ProducerIdBlock> allocate_producer_ids(BrokerId self) = 0;

  // ---- size limits of the store: none by default. These calls do not block. ----
  /// Errors: INVALID_REPLICA_ASSIGNMENT.
  virtual Outcome<> check_assignment_size(const TopicAssignment&) const { return {}; }
  /// Errors: INVALID_CONFIG.
  virtual Outcome<> check_settings_size(const TopicSettings&) const { return {}; }
};

}  // namespace logquake::kafka
