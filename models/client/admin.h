// The admin client, in blocking style. Source: K-API-19, K-API-20, K-API-3, K-API-32.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/client/config.h"
#include "models/protocol/elect_leaders.h"
#include "models/protocol/errors.h"
#include "models/protocol/ids.h"
#include "sim/node.h"

namespace logquake::kafka {

struct NewTopic {
  std::string name{};
  std::int32_t partitions = -1;   // -1: the broker's default
  std::int16_t replication = -1;  // -1: the broker's default
  std::map<std::string, std::string> configs{};
};

struct TopicDescription {
  struct Partition {
    std::int32_t index = 0;
    BrokerId leader = no_broker;
    LeaderEpoch leader_epoch = no_leader_epoch;
    std::vector<BrokerId> replicas{};
    std::vector<BrokerId> isr{};
  };
  std::string name{};
  bool is_internal = false;
  std::vector<Partition> partitions{};
};

/// Settings to set, or, without a value, to take back.
using ConfigChanges = std::map<std::string, std::optional<std::string>>;

/// A partition that is on its way to other brokers (K-REP-43).
struct MovingPartition {
  TopicPartition partition{};
  std::vector<BrokerId> replicas{};  // all who have it, or are to have it
  std::vector<BrokerId> adding{};
  std::vector<BrokerId> removing{};
};

class AdminCore;
struct DescribedConfig;
struct DescribedGroup;
struct FindCoordinatorResponse;
struct ListedGroup;
struct MetadataTopic;
enum class ConfigResourceType : std::int8_t;

/// Asks and changes the cluster. Every call blocks, and retries what can be retried for at most
/// default.api.timeout.ms; then REQUEST_TIMED_OUT, and the outcome is unknown.
class Admin {
 public:
  /// Errors: INVALID_CONFIG.
  static Outcome<Admin> create(sim::Node& node, const Config& config);
  Admin(Admin&&) = default;
  Admin& operator=(Admin&&) = default;
  ~Admin();

  /// Errors: TOPIC_ALREADY_EXISTS, INVALID_REPLICATION_FACTOR, INVALID_TOPIC_EXCEPTION, ...
  /// (K-API-19).
  Outcome<> create_topic(const NewTopic& topic);
  /// The same with the brokers of each partition, the first of them its preferred leader.
  Outcome<> create_topic(const NewTopic& topic, const std::vector<std::vector<BrokerId>>& placed);
  /// Errors: UNKNOWN_TOPIC_OR_PARTITION, TOPIC_DELETION_DISABLED (K-API-20).
  Outcome<> delete_topic(const std::string& name);
  /// The names, internal topics included, in order.
  Outcome<std::vector<std::string>> list_topics();
  /// Errors: UNKNOWN_TOPIC_OR_PARTITION.
  Outcome<TopicDescription> describe_topic(const std::string& name);
  /// All that a broker knows of these topics, or of every topic, each with an error of its own; see
  /// models/protocol/metadata.h.
  Outcome<std::vector<MetadataTopic>> metadata_of(
      const std::optional<std::vector<std::string>>& topics);
  /// The settings of a topic, of a broker, or (with an empty name) of all brokers, with what they
  /// come from; see models/protocol/admin.h. Errors: UNKNOWN_TOPIC_OR_PARTITION, INVALID_REQUEST.
  Outcome<std::vector<DescribedConfig>> describe_configs(ConfigResourceType type,
                                                         const std::string& name);
  /// The topic's settings. Errors: UNKNOWN_TOPIC_OR_PARTITION.
  Outcome<std::map<std::string, std::string>> describe_topic_configs(const std::string& name);
  /// The rest stays as it is. Errors: UNKNOWN_TOPIC_OR_PARTITION, INVALID_CONFIG (K-OPS-40).
  Outcome<> alter_topic_configs(const std::string& name, const ConfigChanges& changes);
  /// Of one broker, or of all. Errors: INVALID_REQUEST (among others what cannot be changed while a
  /// broker runs).
  Outcome<> alter_broker_configs(std::optional<BrokerId> broker, const ConfigChanges& changes);
  /// Only share groups have settings here. Errors: INVALID_CONFIG.
  Outcome<> alter_group_configs(const std::string& group, const ConfigChanges& changes);
  /// `count` is the new total; the controller places the replicas unless `placed` has a list for
  /// each new partition. Errors: INVALID_PARTITIONS, INVALID_REPLICA_ASSIGNMENT, ... (K-API-37).
  Outcome<> create_partitions(const std::string& topic, std::int32_t count,
                              const std::vector<std::vector<BrokerId>>& placed = {});
  /// Errors: ELECTION_NOT_NEEDED, PREFERRED_LEADER_NOT_AVAILABLE, ELIGIBLE_LEADERS_NOT_AVAILABLE
  /// (K-REP-42).
  Outcome<> elect_leader(ElectionType type, const TopicPartition& partition);
  /// Begins to move the partition to these brokers, or, without any, takes back what is under way.
  /// Errors: INVALID_REPLICA_ASSIGNMENT, NO_REASSIGNMENT_IN_PROGRESS (K-REP-43).
  Outcome<> reassign(const TopicPartition& partition,
                     const std::optional<std::vector<BrokerId>>& replicas);
  /// All that is on its way.
  Outcome<std::vector<MovingPartition>> list_reassignments();
  /// Deletes what lies before `offset`, or, with -1, all that is committed; where the partition
  /// begins now. Errors: OFFSET_OUT_OF_RANGE, POLICY_VIOLATION, ... (K-LOG-34).
  Outcome<Offset> delete_records(const TopicPartition& partition, Offset offset);
  /// The groups that each broker coordinates; see models/protocol/group_admin.h.
  Outcome<std::vector<ListedGroup>> list_groups();
  /// A group that nobody knows is "Dead" and has no members.
  Outcome<DescribedGroup> describe_group(const std::string& group);
  /// Whom the group's members ask.
  Outcome<FindCoordinatorResponse> coordinator_of(const std::string& group);
  /// All that the group has committed.
  Outcome<std::map<TopicPartition, Offset>> group_offsets(const std::string& group);
  /// Commits in the group's name, which must have no members. Errors: UNKNOWN_MEMBER_ID (it has).
  Outcome<> alter_group_offsets(const std::string& group,
                                const std::map<TopicPartition, Offset>& offsets);
  /// The first record that is as young as `time`, in milliseconds since 1970; -1: the partition's
  /// end, -2: its beginning. -1 where no record is as young.
  Outcome<Offset> offset_at(const TopicPartition& partition, std::int64_t time);
  /// Errors: NON_EMPTY_GROUP, GROUP_ID_NOT_FOUND (K-API-15/16/42).
  Outcome<> delete_group(const std::string& group);
  /// Deletes what the group has committed for the partition. Errors: GROUP_SUBSCRIBED_TO_TOPIC,
  /// GROUP_ID_NOT_FOUND (K-API-47).
  Outcome<> delete_group_offset(const std::string& group, const TopicPartition& partition);
  /// The brokers that are alive as far as one of them knows, in order.
  Outcome<std::vector<BrokerId>> brokers();
  /// The id that the cluster got when its first broker started.
  Outcome<std::string> cluster_id();

 private:
  explicit Admin(std::shared_ptr<AdminCore> core);
  std::shared_ptr<AdminCore> core_;
};

}  // namespace logquake::kafka
