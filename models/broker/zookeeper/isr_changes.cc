// What the controller says to leaders that ask for another ISR, and how it stores it. Source:
// K-ISR-6.
#include <algorithm>
#include <utility>

#include "models/broker/replication_facts.h"
#include "models/broker/replication_probes.h"
#include "models/broker/zookeeper/zookeeper_controller.h"

namespace logquake::kafka {

// ---- the rules ----

const std::string* Controller::topic_with(const Uuid& id) const {
  const auto found =
      std::ranges::find(topics_, id, [](const auto& entry) { return entry.second.topic_id; });
  return found == topics_.end() ? nullptr : &found->first;
}

Outcome<LeaderAndIsr> Controller::altered(const TopicPartition& partition,
                                          LeaderAndIsr wanted) const {
  const LeaderAndIsr* current = state(partition);
  if (current == nullptr) return ErrorCode::unknown_topic_or_partition;
  // The leader has heard of a controller after this one.
  if (wanted.version > current->version || wanted.leader_epoch > current->leader_epoch)
    return ErrorCode::not_controller;
  if (wanted.leader_epoch < current->leader_epoch) return ErrorCode::fenced_leader_epoch;
  if (wanted.leader == current->leader && wanted.isr == current->isr) return *current;
  if (wanted.version < current->version) return ErrorCode::invalid_update_version;
  if (!replicas_without(wanted.isr, staying()).empty()) return ErrorCode::ineligible_replica;
  wanted.controller_epoch = epoch_;
  return wanted;
}

// ---- their carrier ----

AlterPartitionResponse ZookeeperController::alter(const AlterPartitionRequest& request) {
  AlterPartitionResponse response;
  const bool was_done = is_active() && in_turn([&] { response = alter_now(request); });
  return was_done ? response : AlterPartitionResponse{.error_code = ErrorCode::not_controller};
}

AlterPartitionResponse ZookeeperController::alter_now(const AlterPartitionRequest& request) {
  const auto leader = active_->rules.brokers().find(request.broker_id);
  if (leader == active_->rules.brokers().end() || leader->second.epoch != request.broker_epoch)
    return {.error_code = ErrorCode::stale_broker_epoch};

  AlterPartitionResponse response;
  std::set<TopicPartition> changed;
  for (const auto& topic : request.topics) {
    response.topics.push_back({.topic_id = topic.topic_id});
    const std::string* name = active_->rules.topic_with(topic.topic_id);
    for (const auto& asked : topic.partitions) {
      auto& result = response.topics.back().partitions.emplace_back();
      result.partition_index = asked.partition_index;
      const auto stored = name == nullptr ? ErrorCode::unknown_topic_id
                                          : store_isr({*name, asked.partition_index},
                                                      request.broker_id, asked, changed);
      if (!active_) return {};
      if (!stored) {
        result.error_code = stored.error().code;
        continue;
      }
      result.leader_id = stored->leader;
      result.leader_epoch = stored->leader_epoch;
      result.isr = stored->isr;
      result.partition_epoch = stored->version;
    }
  }
  if (changed.empty()) return response;
  OrdersOf orders;
  active_->rules.tell_metadata(orders, changed);
  channels_.send(std::move(orders));
  put(Kind::isr_altered);  // the leader hears first
  return response;
}

Outcome<LeaderAndIsr> ZookeeperController::store_isr(const TopicPartition& partition,
                                                     BrokerId leader,
                                                     const AlterPartitionPartition& asked,
                                                     std::set<TopicPartition>& changed) {
  LeaderAndIsr wanted{
      .leader = leader, .leader_epoch = asked.leader_epoch, .version = asked.partition_epoch};
  for (const auto& member : asked.new_isr_with_epochs) wanted.isr.push_back(member.broker_id);
  auto next = active_->rules.altered(partition, std::move(wanted));
  if (!next) return next;
  if (*next == *active_->rules.state(partition)) {
    node_.probe(isr_write_repeated);
    return next;
  }
  const auto cause = node_.cause();
  node_.yield(before_controller_write);
  const auto version = store_.store_state(active_->term, {.partition = partition, .state = *next});
  if (!version) return answer_to(version.error());
  if (!*version) return ErrorCode::invalid_update_version;
  next->version = **version;
  active_->rules.set_state(partition, *next);
  changed.insert(partition);
  node_.record(IsrAltered{partition, leader, next->leader_epoch, next->isr}, cause);
  return next;
}

}  // namespace logquake::kafka
