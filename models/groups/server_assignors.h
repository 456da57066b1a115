// The assignors that the coordinator runs for KIP-848 groups. Source: K-ASG-9 to K-ASG-11.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "models/groups/group_topics.h"
#include "models/protocol/consumer_group_messages.h"
#include "models/protocol/ids.h"

namespace logquake::kafka {

/// A partition as KIP-848 names it: a topic that is created again has other partitions.
struct TopicIdPartition {
  Uuid topic{};
  std::int32_t partition = 0;
  auto operator<=>(const TopicIdPartition&) const = default;
};
using TopicIdPartitions = std::set<TopicIdPartition>;

std::vector<HeartbeatTopic> to_heartbeat_topics(const TopicIdPartitions& partitions);
TopicIdPartitions from_heartbeat_topics(const std::vector<HeartbeatTopic>& topics);
/// Leaves out deleted topics.
DescribedAssignment described_assignment(const TopicIdPartitions& partitions,
                                         const GroupTopics& topics);

struct AssignorMember {
  std::optional<std::string> instance_id{};
  std::map<Uuid, std::int32_t> topics{};  // subscribed, with their partition counts
  TopicIdPartitions target{};             // the previous one, which the assignor replaces
};
using AssignorMembers = std::map<std::string, AssignorMember>;

inline constexpr std::string_view uniform_assignor = "uniform";

/// Balances the partitions of all topics together and moves few. `extras_go_first` is an injected bug.
void assign_uniform_targets(AssignorMembers& members, bool extras_go_first = false);
/// Consecutive ranges of each topic, static members first.
void assign_range_targets(AssignorMembers& members);

}  // namespace logquake::kafka
