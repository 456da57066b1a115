// The coordinator of the groups whose partition of __consumer_offsets this broker leads: carries
// the rules of models/groups/group.h. Its memory is a GroupStore, its positions are GroupOffsets.
// Source: K-API-10 to 16, K-GRP, K-OFS.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/broker/config.h"
#include "models/broker/coordinator/group_offsets.h"
#include "models/broker/coordinator/group_store.h"
#include "models/broker/log/log_manager.h"
#include "models/groups/group.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/internal_topics.h"
#include "sim/node.h"
#include "sim/random.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

inline constexpr std::string_view offsets_topic_name = offsets_topic;

/// Who sent a request.
struct GroupClient {
  std::string client_id;
  std::string host;         // the connection's other end
  bool joins_twice = true;  // first for its id: JoinGroup from version 4 on (K-GRP-4)
};

/// What the coordinator needs of its broker.
struct GroupServices {
  /// Appends to a partition this broker leads and waits until it is replicated (acks=-1): the base
  /// offset, or what a producer would be told. Blocks for at most `timeout`.
  std::function<Outcome<Offset>(const TopicPartition& partition, const RecordData& records,
                                Duration timeout)>
      append;
  /// Whether the partition is in the broker's metadata. Does not block.
  std::function<bool(const TopicPartition& partition)> exists;
  /// All topics in the broker's metadata. Does not block.
  std::function<std::map<std::string, GroupTopic>()> topics{};
  /// As `append`, but only while the partition has that leader epoch. KIP-848 groups need it.
  GroupStore::AppendInEpoch append_in_epoch{};
};

/// Owned by the broker's main task, which outlives the tasks that start() spawns. Requests are
/// calls that block as long as the group keeps its members waiting; each connection makes one at a
/// time.
class GroupCoordinator {
 public:
  GroupCoordinator(sim::Node& node, const BrokerConfig& config, LogManager& logs,
                   GroupServices services);
  GroupCoordinator(const GroupCoordinator&) = delete;
  GroupCoordinator& operator=(const GroupCoordinator&) = delete;

  /// Spawns loading, timers and the expiry of offsets.
  void start();
  /// How many partitions __consumer_offsets really has; until told, what the settings would give
  /// it. Kafka's coordinator reads it once, when it starts: the partition of a group follows from
  /// it (K-API-10).
  void set_partition_count(std::int32_t count) { groups_.set_partition_count(count); }

  /// This broker took up (or gave up) the leadership of a partition in `epoch`; topics other than
  /// __consumer_offsets are ignored. Does not block: loading goes on in the background, and
  /// meanwhile the groups of that partition answer COORDINATOR_LOAD_IN_PROGRESS (K-OFS-6).
  void on_leadership(const TopicPartition& partition, LeaderEpoch epoch, bool leads) {
    groups_.on_leadership(partition, epoch, leads);
  }

  /// The topics of these partitions are being deleted: no group keeps an offset of them (K-OFS-9).
  /// Does not block.
  void on_deleted(const std::vector<TopicPartition>& partitions) {
    offsets_.on_deleted(partitions);
  }

  JoinGroupResponse join(const JoinGroupRequest& request, const GroupClient& client);
  /// Before version 5 a request does not name its protocol.
  SyncGroupResponse sync(const SyncGroupRequest& request, bool names_its_protocol = true);
  HeartbeatResponse heartbeat(const HeartbeatRequest& request);
  LeaveGroupResponse leave(const LeaveGroupRequest& request);
  OffsetCommitResponse commit(const OffsetCommitRequest& request, bool has_member_epoch = true) {
    return offsets_.commit(request, has_member_epoch);
  }
  OffsetFetchResponse fetch(const OffsetFetchRequest& request) const {
    return offsets_.fetch(request);
  }
  DeleteGroupsResponse remove(const DeleteGroupsRequest& request) {
    return offsets_.remove(request);
  }
  OffsetDeleteResponse remove(const OffsetDeleteRequest& request) {
    return offsets_.remove(request);
  }
  GroupOffsets& offsets() { return offsets_; }
  const GroupStore& groups() const { return groups_; }
  GroupStore& groups() { return groups_; }
  /// From version 6 on, what is no classic group is an error instead of "Dead" (K-GRP-56).
  DescribeGroupsResponse describe(const DescribeGroupsRequest& request,
                                  bool refuses_unknown = false) const;
  ListGroupsResponse list(const ListGroupsRequest& request) const;

  // ---- consumer_groups.cc: both block until what they show is replicated ----

  /// In version 0 the coordinator generates the member id.
  ConsumerGroupHeartbeatResponse consumer_heartbeat(ConsumerGroupHeartbeatRequest request,
                                                    const GroupClient& client,
                                                    bool generates_id = false);
  ConsumerGroupDescribeResponse describe_consumers(const ConsumerGroupDescribeRequest& request);

 private:
  /// A request that the group keeps waiting.
  template <class Response>
  struct Waiting {
    explicit Waiting(sim::Node& node) : answered(node, "the group to answer") {}
    std::optional<Response> response;
    sim::Signal answered;
  };
  template <class Response>
  using WaitingOnes = std::map<ReplyTag, Waiting<Response>*>;
  using Place = GroupStore::Place;

  std::string new_member_id(const std::string& prefix);
  template <class Response, class Deed>
  Response wait_for(WaitingOnes<Response>& waiting, Deed deed);
  void perform(GroupEntry& entry, GroupEffects effects);
  void state_facts(GroupEntry& entry, const GroupEffects& effects);
  void state_assignment(const GroupEntry& entry);
  void store(const Place& place, const StoreGroup& what);
  void run_timers();

  using ConsumerInput = std::function<void(ConsumerGroup&, const ConsumerGroup::Context&)>;
  /// Gives a KIP-848 group one input, records what changed and starts to store it. Does not block.
  void apply(GroupEntry& entry, const GroupClient& client, const ConsumerInput& input);
  /// The same for a request. Blocks until the response may be sent.
  template <class Input>
  auto respond(GroupEntry& entry, const GroupClient& client, Input input) {
    decltype(input(*entry.consumers, ConsumerGroup::Context{})) response;
    apply(entry, client, [&](ConsumerGroup& group, const ConsumerGroup::Context& context) {
      response = input(group, context);
    });
    if (response.error_code != ErrorCode::none) return response;
    const auto error = groups_.await_saved(groups_.place_of(entry.group.id()));
    return error == ErrorCode::none ? response : decltype(response){.error_code = error};
  }
  Outcome<> convert_to_consumer(GroupEntry& entry, const ConsumerGroupHeartbeatRequest& request);
  void convert_to_classic(GroupEntry& entry, std::optional<GroupSnapshot> snapshot);
  void state_consumer_group(const GroupEntry& entry, bool has_new_target);

  Timestamp wall_clock() const { return unix_milliseconds(node_.wall_clock()); }

  sim::Node& node_;
  const BrokerConfig& config_;
  GroupStore groups_;
  GroupOffsets offsets_;
  WaitingOnes<JoinGroupResponse> joining_;
  WaitingOnes<SyncGroupResponse> syncing_;
  ReplyTag last_tag_{0};
  sim::Random member_ids_;
};

}  // namespace logquake::kafka
