#include "scenarios/real_kafka/views/cluster_state.h"

#include <algorithm>
#include <utility>

#include "models/broker/replication_facts.h"
#include "models/broker/topic_facts.h"
#include "models/protocol/uuid_text.h"
#include "sim/base/contains.h"
#include "sim/simulation.h"

namespace logquake::scenario::real {

void ClusterState::learn(sim::Node& node, kafka::BrokerId from,
                         const kafka::MetadataResponse& response) {
  const auto now = node.simulation().now();
  if (std::ranges::count(response.brokers, from, &kafka::MetadataBroker::node_id) > 0)
    last_serving[from] = now;
  for (const auto& topic : response.topics) {
    if (topic.partitions.empty()) continue;
    const auto known = topics.find(topic.name);
    if (known == topics.end() || known->second.id != topic.topic_id) {
      topics[topic.name] = {topic.topic_id, now};
      std::erase_if(partitions,
                    [&](const auto& each) { return each.second.id.topic == topic.name; });
      if (records_events_)
        node.record(kafka::TopicCreated{
            .topic = topic.name,
            .partitions = static_cast<std::int32_t>(topic.partitions.size()),
            .replicas = static_cast<std::int32_t>(topic.partitions.front().replica_nodes.size()),
            .topic_id = kafka::base64_of(topic.topic_id)});
    }
    for (const auto& each : topic.partitions) learn_partition(node, from, topic.name, each);
  }
}

// A broker that is cut off from the controller repeats old news, and Metadata has no number that
// orders the ISRs of one leader epoch. So within an epoch only what a broker says anew counts.
void ClusterState::learn_partition(sim::Node& node, kafka::BrokerId from, const std::string& topic,
                                   const kafka::MetadataPartition& said) {
  const kafka::TopicPartition id{topic, said.partition_index};
  auto& partition = partitions.try_emplace(id, Partition{id}).first->second;
  const auto before = partition.terms.empty() ? Term{} : partition.terms.back();
  const bool is_news =
      std::exchange(partition.isr_by_broker[from], said.isr_nodes) != said.isr_nodes;
  const bool is_election = partition.terms.empty() || said.leader_epoch > before.epoch;
  if (!is_election &&
      (said.leader_epoch < before.epoch || !is_news || said.isr_nodes == before.isr))
    return;
  const bool is_unclean = is_election && !partition.terms.empty() &&
                          said.leader_id != kafka::no_broker &&
                          !contains(before.isr, said.leader_id) &&
                          config(topic, "unclean.leader.election.enable") == "true";
  partition.replicas = said.replica_nodes;
  partition.terms.push_back(
      {node.simulation().now(), said.leader_id, said.leader_epoch, said.isr_nodes, is_unclean});
  if (!records_events_) return;

  auto removed = before.isr;
  std::erase_if(removed, [&said](auto broker) { return contains(said.isr_nodes, broker); });
  if (is_election) {
    node.record(kafka::LeaderElected{.partition = id,
                                     .leader = said.leader_id,
                                     .epoch = said.leader_epoch,
                                     .isr = said.isr_nodes,
                                     .controller_epoch = {},
                                     .unclean = is_unclean,
                                     .replicas = said.replica_nodes,
                                     .may_lack_isr = true});
  } else if (removed.empty()) {
    node.record(kafka::IsrAltered{id, said.leader_id, said.leader_epoch, said.isr_nodes});
  } else {
    node.record(kafka::IsrShrank{id, said.leader_id, said.leader_epoch, said.isr_nodes, removed});
  }
}

void ClusterState::keep_only(const kafka::MetadataResponse& response) {
  std::erase_if(topics, [&response](const auto& each) {
    return std::ranges::count(response.topics, each.first, &kafka::MetadataTopic::name) == 0;
  });
  std::erase_if(partitions,
                [this](const auto& each) { return !topics.contains(each.second.id.topic); });
}

std::string ClusterState::topic_with(const kafka::Uuid& id) const {
  for (const auto& [name, topic] : topics) {
    if (topic.id == id) return name;
  }
  return {};
}

std::string ClusterState::config(const std::string& topic, const std::string& name) const {
  const auto known = topics.find(topic);
  if (known == topics.end() || !known->second.configs.contains(name)) return {};
  return known->second.configs.at(name);
}

}  // namespace logquake::scenario::real
