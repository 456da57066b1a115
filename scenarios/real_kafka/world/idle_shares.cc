#include "scenarios/real_kafka/world/idle_shares.h"

#include <utility>

namespace logquake::scenario::real {

std::vector<kafka::ShareFetchEmpty> IdleShares::on_fetch(const kafka::ShareFetchRequest& request,
                                                         const kafka::ShareFetchResponse& response,
                                                         const BrokerTraffic& traffic) {
  if (response.error_code != kafka::ErrorCode::none || request.is_renew_ack) return {};
  const auto name = [&traffic](const kafka::Uuid& topic, std::int32_t index) {
    return kafka::TopicPartition{traffic.cluster->topic_with(topic), index};
  };
  if (request.share_session_epoch == 0) idle_.clear();
  for (const auto& topic : request.topics) {
    for (const auto& each : topic.partitions)
      idle_.try_emplace(name(topic.topic_id, each.partition_index));
  }
  for (const auto& topic : request.forgotten_topics) {
    for (const auto index : topic.partitions) idle_.erase(name(topic.topic_id, index));
  }
  for (const auto& topic : response.responses) {
    for (const auto& each : topic.partitions) {
      const auto partition = name(topic.topic_id, each.partition_index);
      if (!each.acquired_records.empty()) delivered_.insert(partition);
      if (const auto failed = idle_.find(partition);
          failed != idle_.end() && each.error_code != kafka::ErrorCode::none)
        failed->second.seen = -1;
    }
  }

  std::vector<kafka::ShareFetchEmpty> facts;
  for (auto& [partition, offsets] : idle_) {
    const auto log = traffic.logs.find(partition);
    if (delivered_.contains(partition) || log == traffic.logs.end() || log->second.batches.empty())
      continue;
    // Only a batch that was there before this request was sent counts.
    const auto before = std::exchange(offsets.seen, log->second.batches.rbegin()->first);
    if (before <= offsets.reported) continue;
    offsets.reported = before;
    facts.push_back({request.group_id.value_or(""), partition, before});
  }
  return facts;
}

}  // namespace logquake::scenario::real
