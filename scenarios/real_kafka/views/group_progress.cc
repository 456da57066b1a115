#include "scenarios/real_kafka/views/group_progress.h"

#include "models/client/facts.h"
#include "scenarios/common/nodes.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "sim/base/format.h"

namespace logquake::scenario::real {

void GroupProgress::on_fact(const sim::TraceEvent& event) {
  namespace client = kafka::client;
  const auto own = [this](const auto& fact) -> Partition& {
    return partitions_[{fact.group, fact.partition}];
  };
  if (const auto* delivered = event.as<client::RecordDelivered>()) {
    if (delivered->group.empty()) return;
    auto& partition = own(*delivered);
    if (partition.reader == event.node_name) partition.position = delivered->offset.value() + 1;
  } else if (const auto* set = event.as<client::PositionSet>()) {
    auto& partition = own(*set);
    partition.position = set->offset.value();
    partition.reader = event.node_name;
  } else if (const auto* revoked = event.as<client::PartitionsRevoked>()) {
    for (const auto& each : revoked->partitions) {
      auto& reader = partitions_[{revoked->group, each}].reader;
      if (reader == event.node_name) reader.clear();
    }
  } else if (const auto node = machine_lost(event); !node.empty()) {
    for (auto& [key, partition] : partitions_) {
      if (partition.reader == node) partition.reader.clear();
    }
  }
}

const GroupProgress::Partition& GroupProgress::of(const std::string& group,
                                                  const kafka::TopicPartition& partition) const {
  const auto found = partitions_.find({group, partition});
  return found == partitions_.end() ? unread_ : found->second;
}

}  // namespace logquake::scenario::real
