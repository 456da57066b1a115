#include "models/groups/server_assignors.h"

#include <algorithm>
#include <iterator>
#include <tuple>

namespace logquake::kafka {

namespace {

constexpr int most_balancing_rounds = 16;  // K-ASG-10

struct SubscribedTopic {
  Uuid id{};
  std::int32_t partitions = 0;
  std::vector<AssignorMember*> subscribers{};
};

std::vector<SubscribedTopic> subscribed_topics_of(AssignorMembers& members) {
  std::vector<SubscribedTopic> topics;
  for (auto& [name, member] : members) {
    for (const auto& [id, count] : member.topics) {
      auto found = std::ranges::find(topics, id, &SubscribedTopic::id);
      if (found == topics.end()) found = topics.insert(found, SubscribedTopic{id, count});
      found->subscribers.push_back(&member);
    }
  }
  return topics;
}

/// Drops what members no longer subscribe to. Returns the partitions that keep an owner.
TopicIdPartitions keep_subscribed(AssignorMembers& members) {
  TopicIdPartitions kept;
  for (auto& each : members) {
    std::erase_if(each.second.target, [&](const TopicIdPartition& owned) {
      const auto topic = each.second.topics.find(owned.topic);
      return topic == each.second.topics.end() || owned.partition >= topic->second ||
             !kept.insert(owned).second;
    });
  }
  return kept;
}

// Source: K-ASG-9.
void assign_equal_subscriptions(AssignorMembers& members, bool extras_go_first) {
  const auto kept = keep_subscribed(members);
  std::vector<TopicIdPartition> unowned;
  for (const auto& [topic, count] : members.begin()->second.topics) {
    for (std::int32_t i = 0; i < count; ++i) {
      if (!kept.contains({topic, i})) unowned.push_back({topic, i});
    }
  }
  const auto least = (kept.size() + unowned.size()) / members.size();
  auto extras = (kept.size() + unowned.size()) % members.size();
  std::vector<std::size_t> quotas;
  for (auto& [id, member] : members) {
    auto& target = member.target;
    const bool gets_extra = extras > 0 && (extras_go_first || target.size() > least ||
                                           members.size() - quotas.size() <= extras);
    if (gets_extra) --extras;
    quotas.push_back(gets_extra ? least + 1 : least);
    const auto surplus = std::next(
        target.begin(), static_cast<std::ptrdiff_t>(std::min(quotas.back(), target.size())));
    unowned.insert(unowned.end(), surplus, target.end());
    target.erase(surplus, target.end());
  }
  auto next = unowned.begin();
  auto quota = quotas.begin();
  for (auto& [id, member] : members) {
    while (member.target.size() < *quota) member.target.insert(*next++);
    ++quota;
  }
}

AssignorMember& least_loaded_subscriber(const SubscribedTopic& topic) {
  return **std::ranges::min_element(topic.subscribers, {},
                                    [](const AssignorMember* each) { return each->target.size(); });
}

/// Whether moving a partition of the topic made the targets more even.
bool move_one_partition(const SubscribedTopic& topic) {
  AssignorMember* giver = nullptr;
  for (auto* each : topic.subscribers) {
    const auto first = each->target.lower_bound({topic.id, 0});
    if (first == each->target.end() || first->topic != topic.id) continue;
    if (giver == nullptr || each->target.size() >= giver->target.size()) giver = each;
  }
  auto& taker = least_loaded_subscriber(topic);
  if (giver == nullptr || giver->target.size() <= taker.target.size() + 1) return false;
  taker.target.insert(
      giver->target.extract(std::prev(giver->target.lower_bound({topic.id, topic.partitions}))));
  return true;
}

// Source: K-ASG-10.
void assign_unequal_subscriptions(AssignorMembers& members) {
  const auto kept = keep_subscribed(members);
  auto topics = subscribed_topics_of(members);
  std::sort(topics.begin(), topics.end(), [](const auto& left, const auto& right) {
    return std::tuple(right.partitions * std::ssize(left.subscribers), left.subscribers.size(),
                      left.id) < std::tuple(left.partitions * std::ssize(right.subscribers),
                                            right.subscribers.size(), right.id);
  });
  for (const auto& topic : topics) {
    for (std::int32_t i = 0; i < topic.partitions; ++i) {
      if (!kept.contains({topic.id, i}))
        least_loaded_subscriber(topic).target.insert({topic.id, i});
    }
  }
  for (int round = 0; round < most_balancing_rounds; ++round) {
    bool has_moved = false;
    for (const auto& topic : topics) {
      while (move_one_partition(topic)) has_moved = true;
    }
    if (!has_moved) return;
  }
}

}  // namespace

DescribedAssignment described_assignment(const TopicIdPartitions& partitions,
                                         const GroupTopics& topics) {
  DescribedAssignment described;
  for (const auto& topic : to_heartbeat_topics(partitions)) {
    if (const auto name = topic_name_in(topics, topic.topic_id))
      described.topic_partitions.push_back({topic.topic_id, *name, topic.partitions});
  }
  return described;
}

std::vector<HeartbeatTopic> to_heartbeat_topics(const TopicIdPartitions& partitions) {
  std::vector<HeartbeatTopic> topics;
  for (const auto& [topic, partition] : partitions) {
    if (topics.empty() || topics.back().topic_id != topic) topics.push_back({topic});
    topics.back().partitions.push_back(partition);
  }
  return topics;
}

TopicIdPartitions from_heartbeat_topics(const std::vector<HeartbeatTopic>& topics) {
  TopicIdPartitions partitions;
  for (const auto& topic : topics) {
    for (const auto partition : topic.partitions) partitions.insert({topic.topic_id, partition});
  }
  return partitions;
}

void assign_uniform_targets(AssignorMembers& members, bool extras_go_first) {
  for (const auto& [id, member] : members) {
    if (member.topics != members.begin()->second.topics)
      return assign_unequal_subscriptions(members);
  }
  if (!members.empty()) assign_equal_subscriptions(members, extras_go_first);
}

void assign_range_targets(AssignorMembers& members) {
  for (auto& [id, member] : members) member.target.clear();
  for (auto& topic : subscribed_topics_of(members)) {
    std::stable_sort(topic.subscribers.begin(), topic.subscribers.end(),
                     [](const auto* left, const auto* right) {
                       return left->instance_id &&
                              (!right->instance_id || *left->instance_id < *right->instance_id);
                     });
    auto waiting = std::ssize(topic.subscribers);
    std::int32_t next = 0;
    for (auto* member : topic.subscribers) {
      const auto end = next + (topic.partitions - next + waiting - 1) / waiting;
      while (next < end) member->target.insert({topic.id, next++});
      --waiting;
    }
  }
}

}  // namespace logquake::kafka
