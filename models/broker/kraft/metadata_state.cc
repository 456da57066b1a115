#include "models/broker/kraft/metadata_state.h"

#include "sim/base/setting_values.h"

namespace logquake::kafka::kraft {

ConfigRecord ConfigRecord::of(std::string entity, const TopicSettings& settings) {
  ConfigRecord record{std::move(entity)};
  for (const auto& [name, value] : settings) record.settings.push_back({name, value});
  return record;
}

TopicSettings ConfigRecord::values() const {
  TopicSettings all;
  for (const auto& [name, value] : settings) all[name] = value;
  return all;
}

void MetadataState::apply(const MetadataBatch& batch) {
  for (const auto& each : batch.brokers) brokers[each.id] = each;
  for (const auto& each : batch.topics) {
    topics[each.name] = each.id;
    if (!each.id.is_none()) continue;
    topics.erase(each.name);
    configs.erase(topic_entity(each.name));
    std::erase_if(partitions,
                  [&each](const auto& entry) { return entry.first.topic == each.name; });
  }
  for (const auto& each : batch.configs) configs[each.entity] = each.values();
  for (const auto& each : batch.partitions) partitions[each.id()] = each;
  next_producer_id = std::max(next_producer_id, batch.next_producer_id);
}

MetadataBatch MetadataState::snapshot() const {
  MetadataBatch batch{.next_producer_id = next_producer_id};
  for (const auto& [id, each] : brokers) batch.brokers.push_back(each);
  for (const auto& [name, id] : topics) batch.topics.push_back({name, id});
  for (const auto& [entity, settings] : configs)
    batch.configs.push_back(ConfigRecord::of(entity, settings));
  for (const auto& [id, each] : partitions) batch.partitions.push_back(each);
  return batch;
}

const BrokerRecord* MetadataState::broker(BrokerId id) const {
  const auto found = brokers.find(id);
  return found == brokers.end() ? nullptr : &found->second;
}

TopicSettings MetadataState::settings_at(const std::string& entity) const {
  const auto found = configs.find(entity);
  return found == configs.end() ? TopicSettings{} : found->second;
}

std::string MetadataState::setting_of(const std::string& topic, const std::string& name) const {
  for (const auto& entity : {topic_entity(topic), broker_entity(std::nullopt)}) {
    const auto settings = configs.find(entity);
    if (settings == configs.end()) continue;
    const auto value = settings->second.find(name);
    if (value != settings->second.end() && !value->second.empty()) return value->second;
  }
  return {};
}

std::size_t MetadataState::min_isr(const PartitionRecord& partition, std::int32_t otherwise) const {
  const auto wanted =
      whole_number_value(setting_of(partition.topic, "min.insync.replicas")).value_or(otherwise);
  return std::min(static_cast<std::size_t>(wanted), partition.replicas.size());
}

Racks MetadataState::placeable(std::size_t replicas) const {
  Racks racks;
  for (const auto& [id, each] : brokers) {
    if (each.is_active()) racks[id] = each.rack;
  }
  for (const auto& [id, each] : brokers) {
    if (!racks.empty() && racks.size() < replicas) racks[id] = each.rack;
  }
  return racks;
}

}  // namespace logquake::kafka::kraft
