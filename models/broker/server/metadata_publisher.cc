#include "models/broker/server/metadata_publisher.h"

#include <map>
#include <set>
#include <string>
#include <vector>

#include "models/broker/log/checkpoint_files.h"
#include "models/broker/log/log_topic_id.h"
#include "models/broker/replication_facts.h"
#include "sim/disk/disk_faults.h"

namespace logquake::kafka {

bool MetadataPublisher::hosts(const kraft::MetadataState& state, const TopicPartition& id) const {
  const auto found = state.partitions.find(id);
  return found != state.partitions.end() &&
         kraft::has(found->second.replicas, data_.config.broker_id);
}

void MetadataPublisher::prepare(const kraft::MetadataState& state) {
  apply_settings(state);
  for (const auto& directory : data_.config.directories()) {
    std::set<std::string> folders;
    for (const auto& path : node_.disk().list(directory))
      folders.insert(path.substr(0, path.rfind('/')));
    folders.erase(directory);
    for (const auto& folder : folders) {
      const auto id = parse_topic_partition(folder.substr(folder.rfind('/') + 1));
      if (!id) continue;
      if (hosts(state, *id)) {
        const auto stored = read_text(node_, format("{}/{}", folder, topic_id_file));
        // Log::belong_to() mends a torn file.
        if (!stored || !names_another_topic(*stored, state.topics.at(id->topic))) continue;
      }
      if (!node_.disk().remove_folder(folder)) node_.exit("its log directory has failed");
      node_.record(ReplicaDeleted{data_.config.broker_id, *id});
    }
  }
}

void MetadataPublisher::apply_settings(const kraft::MetadataState& state) {
  const auto of_all = broker_entity(std::nullopt);
  const auto own = broker_entity(data_.config.broker_id);
  const auto of_topics = topic_entity("");
  for (const auto& [entity, settings] : state.configs) {
    const auto known = published_.configs.find(entity);
    const bool is_new = known == published_.configs.end();
    if (!is_new && known->second == settings) continue;
    if (entity.starts_with(of_topics)) {
      current_.set_topic(entity.substr(of_topics.size()), settings);
      if (!is_new) data_.record_settings(entity);
    } else if (const auto of_groups = group_entity(""); entity.starts_with(of_groups)) {
      current_.set_group(entity.substr(of_groups.size()), settings);
    } else if (entity == of_all || entity == own) {
      current_.set_brokers(state.settings_at(of_all), state.settings_at(own));
      data_.logs.set_config(data_.config);
      data_.record_settings(entity);
    }
  }
  published_.configs = state.configs;
}

void MetadataPublisher::replace_image(const kraft::MetadataState& state) {
  std::map<std::string, MetadataImage::Topic> topics;
  for (const auto& [name, id] : state.topics) topics[name].id = id;
  for (const auto& [id, each] : state.partitions)
    topics[id.topic].partitions[id.partition] = {
        each.leader, each.leader_epoch, each.replicas,         each.isr,
        {},          each.elr,          each.last_known_leader};
  std::map<BrokerId, BrokerEndpoint> unfenced;
  std::map<BrokerId, BrokerEpoch> active;
  for (const auto& [id, broker] : state.brokers) {
    if (!broker.is_fenced) unfenced[id] = {broker.host, broker.port, broker.rack};
    if (broker.is_active()) active[id] = broker.epoch;
  }
  // Clients cannot reach a controller. Kafka names any live broker, which forwards.
  const BrokerId self = data_.config.broker_id;
  const BrokerId named =
      unfenced.empty() || unfenced.contains(self) ? self : unfenced.begin()->first;
  data_.metadata.replace(std::move(topics), std::move(unfenced), std::move(active), named);
}

void MetadataPublisher::publish(kraft::MetadataState state) {
  std::vector<TopicPartition> deleted;
  for (const auto& [id, partition] : published_.partitions) {
    const auto topic = state.topics.find(id.topic);
    const bool is_deleted =
        topic == state.topics.end() || topic->second != published_.topics.at(id.topic);
    if (is_deleted) deleted.push_back(id);
    if (kraft::has(partition.replicas, data_.config.broker_id) && (is_deleted || !hosts(state, id)))
      data_.replicas.remove(id);
  }
  apply_settings(state);
  replace_image(state);
  if (!deleted.empty()) data_.groups.on_deleted(deleted);
  const auto cause = node_.cause();
  for (const auto& [id, each] : state.partitions) {
    if (!kraft::has(each.replicas, data_.config.broker_id) ||
        (data_.replicas.hosted(id) != nullptr && published_.partitions[id] == each))
      continue;
    node_.set_cause(cause);
    const auto leader = data_.metadata.brokers().find(each.leader);
    data_.replicas.assume(id, state.topics.at(id.topic),
                          {.leader = each.leader,
                           .leader_epoch = each.leader_epoch,
                           .isr = each.isr,
                           .replicas = each.replicas,
                           .partition_epoch = each.partition_epoch},
                          leader == data_.metadata.brokers().end() ? nullptr : &leader->second);
  }
  published_ = std::move(state);
  data_.metadata_changed.notify_all();
  if (node_.disk().faults().is_damaged() && data_.replicas.has_caught_up())
    node_.disk().faults().declare_repaired();
}

}  // namespace logquake::kafka
