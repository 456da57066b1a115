#include "models/broker/metadata/metadata_image.h"

namespace logquake::kafka {

std::vector<TopicPartition> MetadataImage::apply(const UpdateMetadataRequest& request) {
  controller_ = request.controller_id;
  brokers_.clear();
  live_.clear();
  for (const auto& broker : request.live_brokers) {
    if (broker.endpoints.empty()) continue;
    brokers_[broker.id] = {broker.endpoints.front().host, broker.endpoints.front().port,
                           broker.rack.value_or("")};
  }
  for (const auto& [id, endpoint] : brokers_) live_.push_back(id);

  std::vector<TopicPartition> removed;
  for (const auto& topic : request.topic_states) {
    for (const auto& state : topic.partition_states) {
      if (state.leader == leader_during_delete) {
        const auto found = topics_.find(topic.topic_name);
        if (found == topics_.end()) continue;
        if (found->second.partitions.erase(state.partition_index) > 0)
          removed.push_back({topic.topic_name, state.partition_index});
        if (found->second.partitions.empty()) topics_.erase(found);
        continue;
      }
      Topic& known = topics_[topic.topic_name];
      known.id = topic.topic_id;
      known.partitions[state.partition_index] = {.leader = state.leader,
                                                 .leader_epoch = state.leader_epoch,
                                                 .replicas = state.replicas,
                                                 .isr = state.isr,
                                                 .offline = state.offline_replicas};
      // Who is dead, and comes back, the list of the living tells.
      std::erase_if(known.partitions[state.partition_index].offline,
                    [this](BrokerId id) { return !is_alive(id); });
    }
  }
  return removed;
}

std::optional<sim::Address> MetadataImage::controller_address() const {
  const auto found = brokers_.find(controller_);
  if (found == brokers_.end()) return std::nullopt;
  return sim::Address{found->second.host, static_cast<std::uint16_t>(found->second.port)};
}

const MetadataImage::Topic* MetadataImage::topic(const std::string& topic) const {
  const auto found = topics_.find(topic);
  return found == topics_.end() ? nullptr : &found->second;
}

const MetadataImage::Partition* MetadataImage::partition(const TopicPartition& partition) const {
  const Topic* known = topic(partition.topic);
  if (known == nullptr) return nullptr;
  const auto found = known->partitions.find(partition.partition);
  return found == known->partitions.end() ? nullptr : &found->second;
}

void MetadataImage::replace(std::map<std::string, Topic> topics,
                            std::map<BrokerId, BrokerEndpoint> unfenced,
                            std::map<BrokerId, BrokerEpoch> active, BrokerId controller) {
  topics_ = std::move(topics);
  brokers_ = std::move(unfenced);
  epochs_ = std::move(active);
  controller_ = controller;
  live_.clear();
  for (const auto& [id, epoch] : epochs_) live_.push_back(id);
}

}  // namespace logquake::kafka
