#include "scenarios/real/views/group_progress.h"

#include "models/client/facts.h"
#include "scenarios/common/nodes.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "sim/base/format.h"

namespace logquake::scenario::real {

GroupProgress::GroupProgress(const KafkaPlan& plan) {
  int member = 0;
  for (const auto& group : plan.consume) {
    for (const int last = member + group.members; member < last;) {
      ++member;
      if (group.workload.processing == Duration::zero() && group.workload.to.empty())
        instant_.insert(format("consumer-{}", member));
    }
  }
}

void GroupProgress::on_fact(const sim::TraceEvent& event) {
  namespace client = kafka::client;
  const auto own = [this](const auto& fact) -> Partition& {
    return partitions_[{fact.group, to_string(fact.partition)}];
  };
  const auto process = [&event](Reading& reading) {
    if (reading.times++ == 0) reading.first = event.id;
  };
  if (const auto* delivered = event.as<client::RecordDelivered>()) {
    if (delivered->group.empty()) return;
    auto& partition = own(*delivered);
    const auto offset = delivered->offset.value();
    auto& reading = partition.readings[{offset, delivered->value_digest}];
    if (reading.times <= 1) reading.jumps = partition.jumps.size();
    if (instant_.contains(event.node_name)) process(reading);
    partition.last_fetched[offset] = delivered->value_digest;
    if (partition.reader == event.node_name) partition.position = offset + 1;
  } else if (const auto* processed = event.as<RecordProcessed>()) {
    auto& partition = partitions_[{processed->group, processed->partition}];
    const auto offset = processed->offset.value();
    process(partition.readings[{offset, partition.last_fetched[offset]}]);
  } else if (const auto* set = event.as<client::PositionSet>()) {
    auto& partition = own(*set);
    partition.jumps.push_back({set->offset.value(), set->why,
                               partition.has_unanswered_commit ? 0 : partition.committed,
                               partition.has_committed, event.id});
    partition.position = set->offset.value();
    partition.reader = event.node_name;
  } else if (const auto* committed = event.as<client::OffsetCommitted>()) {
    own(*committed).committed = committed->offset.value();
    own(*committed).has_committed = true;
  } else if (const auto* failed = event.as<client::OffsetCommitFailed>()) {
    own(*failed).has_unanswered_commit |= failed->error == kafka::ErrorCode::network_exception ||
                                          failed->error == kafka::ErrorCode::request_timed_out;
  } else if (const auto* revoked = event.as<client::PartitionsRevoked>()) {
    for (const auto& each : revoked->partitions) {
      auto& reader = partitions_[{revoked->group, to_string(each)}].reader;
      if (reader == event.node_name) reader.clear();
    }
  } else if (const auto node = machine_lost(event); !node.empty()) {
    for (auto& [key, partition] : partitions_) {
      if (partition.reader == node) partition.reader.clear();
    }
  }
}

const GroupProgress::Partition& GroupProgress::of(const std::string& group,
                                                  const std::string& partition) const {
  const auto found = partitions_.find({group, partition});
  return found == partitions_.end() ? unread_ : found->second;
}

}  // namespace logquake::scenario::real
