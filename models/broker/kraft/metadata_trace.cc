#include "models/broker/kraft/metadata_trace.h"

#include <utility>

#include "models/broker/cluster_facts.h"
#include "models/broker/described_settings.h"
#include "models/broker/replication_facts.h"
#include "models/broker/topic_facts.h"
#include "models/kraft/facts.h"
#include "models/protocol/uuid_text.h"

namespace logquake::kafka::kraft {

namespace {

void trace_broker(sim::Node& node, const BrokerRecord* before, const BrokerRecord& after) {
  const char* state = after.is_shutting_down ? "shutting down" : "unfenced";
  if (after.is_fenced) state = "fenced";
  if (before == nullptr || before->epoch != after.epoch)
    state = after.was_clean ? "registered" : "registered after an unclean shutdown";
  node.record(BrokerStateChanged{after.id, after.epoch, state});
}

void trace_partition(sim::Node& node, ControllerEpoch epoch, bool has_elr,
                     const PartitionRecord& before, const PartitionRecord& after) {
  const auto id = after.id();
  const bool is_new = before.replicas.empty();
  if (!is_new && before.assignment() != after.assignment())
    node.record(ReplicasAssigned{id, after.replicas, after.adding, after.removing});
  if (is_new || before.leader_epoch != after.leader_epoch) {
    node.record(LeaderElected{id, after.leader, after.leader_epoch, after.isr, epoch,
                              after.is_unclean, after.replicas, has_elr});
  } else if (before.isr != after.isr) {
    node.record(IsrAltered{id, after.leader, after.leader_epoch, after.isr});
  }
  if (before.elr != after.elr) node.record(ElrChanged{id, after.elr});
}

}  // namespace

void MetadataTrace::on_committed(sim::Node& node, const BrokerConfig& config, std::int64_t offset,
                                 ControllerEpoch epoch, const MetadataState& before,
                                 const MetadataBatch& batch) {
  if (offset <= offset_) return;
  offset_ = offset;
  for (const auto& broker : batch.brokers) trace_broker(node, before.broker(broker.id), broker);
  for (const auto& topic : batch.topics) on_topic(node, config, topic, before, batch);
  for (const auto& each : batch.configs) {
    if (batch.topics.empty())
      node.record(SettingsChanged{each.entity, text_of_settings(each.values())});
  }
  MetadataState after = before;
  const auto cause = node.cause();
  for (const auto& partition : batch.partitions) {
    node.set_cause(cause);
    trace_partition(node, epoch, config.release.features.eligible_leader_replicas,
                    std::exchange(after.partitions[partition.id()], partition), partition);
  }
  after.apply(batch);
  if (!batch.brokers.empty()) {
    LiveBrokersChanged changed{config.broker_id, {}};
    for (const auto& [id, broker] : after.brokers) {
      if (!broker.is_fenced) changed.live.push_back(id);
    }
    node.record(changed);
  }
  node.record(MetadataChanged{offset, &before, &after});
}

// A topic counts as deleted when its last replica is, or when its name is used again.
void MetadataTrace::on_topic(sim::Node& node, const BrokerConfig& config, const TopicRecord& topic,
                             const MetadataState& before, const MetadataBatch& batch) {
  if (topic.id.is_none()) {
    auto& deletion = deletions_[topic.name] = {offset_, {}};
    for (const auto& [id, partition] : before.partitions) {
      if (id.topic == topic.name)
        deletion.holders.insert(partition.replicas.begin(), partition.replicas.end());
    }
    node.record(DeletionOrdered{topic.name});
    return;
  }
  if (deletions_.erase(topic.name) > 0) node.record(TopicDeleted{topic.name});
  node.record(TopicCreated{topic.name, static_cast<std::int32_t>(batch.partitions.size()),
                           static_cast<std::int32_t>(batch.partitions.front().replicas.size()),
                           topic.is_automatic, base64_of(topic.id),
                           described_settings(config, batch.configs.front().values())});
}

void MetadataTrace::on_published(sim::Node& node, BrokerId broker, std::int64_t end) {
  for (auto& [topic, deletion] : deletions_) {
    if (end > deletion.offset) deletion.holders.erase(broker);
    if (deletion.holders.empty()) node.record(TopicDeleted{topic});
  }
  std::erase_if(deletions_, [](const auto& entry) { return entry.second.holders.empty(); });
}

}  // namespace logquake::kafka::kraft
