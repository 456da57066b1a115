// The members of a share group and their assignment, as a pure state machine. The coordinator stores
// data() after each input, and answers once that is replicated. Source: K-SHR-1.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/groups/group_topics.h"
#include "models/groups/server_assignors.h"
#include "models/protocol/share_group_messages.h"
#include "sim/base/time.h"

namespace logquake::kafka {

struct ShareGroupMember {
  std::string id{};
  std::int32_t epoch = 0;
  std::int32_t previous_epoch = -1;
  std::optional<std::string> rack_id{};
  std::string client_id{};
  std::string client_host{};
  std::vector<std::string> topics{};  // sorted
  std::vector<HeartbeatTopic> assigned{};
  std::vector<HeartbeatTopic> target{};
  bool operator==(const ShareGroupMember&) const = default;
  LOGQUAKE_FIELDS(id, epoch, previous_epoch, rack_id, client_id, client_host, topics, assigned,
                  target);
};

/// All that survives a change of coordinator.
struct ShareGroupData {
  std::int32_t epoch = 1;
  std::int32_t assignment_epoch = 1;  // Invariant: member epochs <= assignment_epoch <= epoch
  std::vector<HeartbeatTopic> subscribed{};   // the partitions when `epoch` began
  std::vector<HeartbeatTopic> initialized{};  // the share coordinator has their state
  std::vector<ShareGroupMember> members{};
  bool operator==(const ShareGroupData&) const = default;
  LOGQUAKE_FIELDS(epoch, assignment_epoch, subscribed, initialized, members);
};

class ShareGroup {
 public:
  /// What comes with every input.
  struct Context {
    Instant now{};
    GroupTopics topics{};
    Duration session_timeout = 45s;
    Duration heartbeat_interval = 5s;
    std::string client_id{};
    std::string client_host{};
  };

  /// New, or as loaded: all sessions start now.
  ShareGroup(ShareGroupData data, Instant session_end);

  const ShareGroupData& data() const { return data_; }
  std::string_view state() const { return data_.members.empty() ? "Empty" : "Stable"; }

  /// Checks what needs no group. Errors: INVALID_REQUEST.
  static Outcome<> validate(const ShareGroupHeartbeatRequest& request);
  /// For a valid request. An error changes nothing.
  ShareGroupHeartbeatResponse heartbeat(const ShareGroupHeartbeatRequest& request,
                                        const Context& context);

  /// Returns the subscribed partitions that have no state, and that no earlier call has returned.
  /// The flag says that the group knew the partition's topic before.
  std::map<TopicIdPartition, bool> begin_initialization(const GroupTopics& topics);
  /// Only a partition with state is assigned.
  void end_initialization(const TopicIdPartition& partition, bool has_state);
  void forget_topic(const Uuid& topic);

  std::optional<Instant> next_deadline() const;
  /// Removes the members whose sessions have timed out.
  void on_time(const Context& context);

 private:
  TopicIdPartitions partitions_of(const ShareGroupMember& member, const GroupTopics& topics) const;
  TopicIdPartitions subscribed_partitions(const GroupTopics& topics) const;
  bool has_unassigned(const GroupTopics& topics) const;
  void raise_epoch(const GroupTopics& topics);
  void compute_target(const GroupTopics& topics);
  void remove(const std::string& member, const GroupTopics& topics);

  ShareGroupData data_;
  std::map<std::string, Instant> session_ends_;  // of every member
  TopicIdPartitions initializing_;
  std::optional<Instant> assigned_at_;
};

}  // namespace logquake::kafka
