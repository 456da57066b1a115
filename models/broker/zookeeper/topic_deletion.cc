// How topics go: every live replica is deleted first, then the znodes. While a replica's broker
// is down the topic is gone for clients, and its name is taken. Source: K-CTL-17, K-OPS-50 to 55.
#include <algorithm>

#include "models/broker/facts.h"
#include "models/broker/zookeeper/zookeeper_controller.h"

namespace logquake::kafka {

ZookeeperController::Step ZookeeperController::on_deletions_changed() {
  const auto doomed = store_.topics_to_delete(zookeeper::Watch::once);
  if (!doomed) return failed(doomed.error());
  for (const auto& topic : *doomed) {
    if (active_->rules.topics().contains(topic)) {
      active_->rules.mark_for_deletion(topic);
      continue;
    }
    const auto removed =
        store_.guarded(active_->term, {zookeeper::remove_op(znode::deleted_topic(topic))});
    if (!removed && !removed.is(zookeeper::ErrorCode::no_node)) return failed(removed.error());
  }
  return resume_deletions();
}

ZookeeperController::Step ZookeeperController::resume_deletions() {
  OrdersOf orders;
  for (const auto& topic : active_->rules.deletable_topics()) {
    if (active_->deleting.contains(topic)) continue;
    auto& waiting = active_->deleting[topic];
    for (const auto& [index, replicas] : active_->rules.topics().at(topic).partitions) {
      waiting.insert(replicas.begin(), replicas.end());
    }
    node_.record(DeletionOrdered{.topic = topic});
    active_->rules.tell_deletion(orders, topic);
  }
  if (!orders.empty()) channels_.send(std::move(orders));
  return Step::done;
}

void ZookeeperController::on_stopped(BrokerId broker, const StopReplicaRequest& request,
                                     const StopReplicaResponse& response) {
  if (!active_ || request.controller_epoch != active_->term.epoch) return;
  for (const auto& topic : request.topic_states) {
    const auto found = active_->deleting.find(topic.topic_name);
    if (found == active_->deleting.end()) continue;
    const bool all_gone =
        std::ranges::none_of(response.partition_errors, [&](const PartitionError& error) {
          return error.topic_name == topic.topic_name && error.error_code != ErrorCode::none;
        });
    if (all_gone) found->second.erase(broker);
  }
  put(Kind::replicas_deleted);
}

ZookeeperController::Step ZookeeperController::on_replicas_deleted() {
  std::vector<std::string> finished;
  for (const auto& [topic, waiting] : active_->deleting) {
    if (waiting.empty()) finished.push_back(topic);
  }
  for (const auto& topic : finished) {
    // Before the name is free: this process may not live to say it afterwards.
    node_.record(TopicDeleted{.topic = topic});
    const auto known = active_->rules.topics().find(topic);
    if (known != active_->rules.topics().end()) {
      const auto removed = store_.remove_topic(active_->term, topic, known->second);
      if (!removed) return failed(removed.error());
    }
    active_->deleting.erase(topic);
    active_->rules.forget_topic(topic);
    active_->listed.clear();  // one of the same name may come before the next look
  }
  return Step::done;
}

}  // namespace logquake::kafka
