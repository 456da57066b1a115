// Replicas of brokers that live on although one of their log directories has failed. Source:
// K-CTL-19.
#include <algorithm>
#include <utility>

#include "models/broker/zookeeper/zookeeper_controller.h"

namespace logquake::kafka {

// ---- the rules ----

bool Controller::mark_offline(BrokerId broker, const TopicPartition& partition) {
  return brokers_.contains(broker) && offline_[broker].insert(partition).second;
}

bool Controller::is_online(BrokerId broker, const TopicPartition& partition) const {
  const auto offline = offline_.find(broker);
  return brokers_.contains(broker) &&
         (offline == offline_.end() || !offline->second.contains(partition));
}

std::vector<BrokerId> Controller::online(std::vector<BrokerId> brokers,
                                         const TopicPartition& partition) const {
  std::erase_if(brokers, [&](BrokerId id) { return !is_online(id, partition); });
  return brokers;
}

void Controller::tell_hosted(OrdersOf& orders, BrokerId broker) const {
  for (const auto& [topic, assignment] : topics_) {
    if (deleting_.contains(topic)) continue;
    for (const auto& [index, replicas] : assignment.partitions) {
      if (std::ranges::find(replicas, broker) != replicas.end())
        add_leader_and_isr(orders, broker, {topic, index}, false);
    }
  }
}

// ---- their carrier ----

ZookeeperController::Step ZookeeperController::on_directory_failed() {
  const auto failures = store_.directory_failures(zookeeper::Watch::once);
  if (!failures) return failed(failures.error());
  for (const auto& [path, broker] : *failures) {
    OrdersOf orders;
    active_->rules.tell_hosted(orders, broker);
    channels_.send(std::move(orders));
    const auto removed = store_.guarded(active_->term, {zookeeper::remove_op(path)});
    if (!removed && !removed.is(zookeeper::ErrorCode::no_node)) return failed(removed.error());
  }
  return Step::done;
}

void ZookeeperController::on_roles_taken(BrokerId broker, const LeaderAndIsrResponse& response) {
  if (!active_) return;
  const auto known = active_->gone_offline.size();
  for (const auto& error : response.partition_errors) {
    const TopicPartition partition{error.topic_name, error.partition_index};
    if (error.error_code == ErrorCode::kafka_storage_error &&
        active_->rules.mark_offline(broker, partition))
      active_->gone_offline.insert(partition);
  }
  if (active_->gone_offline.size() > known) put(Kind::replicas_offline);
}

ZookeeperController::Step ZookeeperController::on_replicas_offline() {
  const auto partitions = std::exchange(active_->gone_offline, {});
  if (carry_out_and_tell([this] { return active_->rules.plan(); }) == Step::failed)
    return Step::failed;
  OrdersOf orders;
  active_->rules.tell_metadata(orders, partitions);
  channels_.send(std::move(orders));
  return Step::done;
}

}  // namespace logquake::kafka
