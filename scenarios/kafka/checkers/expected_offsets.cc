#include "scenarios/kafka/checkers/expected_offsets.h"

#include "models/protocol/transactions.h"

namespace logquake::scenario {

void ExpectedOffsets::on_record(const kafka::OffsetEntry& entry, kafka::Offset at,
                                kafka::ProducerId producer, bool is_loaded) {
  auto& partition = partitions_[entry.key.partition];
  if (is_loaded && producer == kafka::no_producer_id) {
    std::erase_if(partition.commits,
                  [](const Commit& each) { return each.producer == kafka::no_producer_id; });
    partition.floor = entry.value ? at : kafka::no_offset;
    partition.may_be_absent = !entry.value;
  }
  if (entry.value) partition.commits.push_back({at, *entry.value, producer, is_loaded});
}

void ExpectedOffsets::on_marker(kafka::ProducerId producer, bool commits) {
  for (auto& [name, partition] : partitions_) {
    for (auto& each : partition.commits) {
      if (each.producer == producer)
        (commits ? each.has_commit_marker : each.has_abort_marker) = true;
    }
  }
}

void ExpectedOffsets::apply_marker(kafka::ProducerId producer, kafka::Offset end) {
  for (auto& [name, partition] : partitions_) {
    for (auto& each : partition.commits) {
      // After markers of both kinds, the one that was replicated in time decides.
      if (each.producer != producer || each.at >= end || !each.is_confirmed) continue;
      if (each.has_commit_marker && !each.has_abort_marker) raise_floor(partition, each.at);
      if (each.has_commit_marker) each.producer = kafka::no_producer_id;
    }
    std::erase_if(partition.commits, [&](const Commit& each) {
      return each.producer == producer && each.at < end && each.is_confirmed;
    });
  }
}

void ExpectedOffsets::raise_floor(Partition& partition, kafka::Offset at) const {
  if (may_cancel_) return;
  partition.floor = std::max(partition.floor, at);
  partition.may_be_absent = false;
}

void ExpectedOffsets::remove(const kafka::TopicPartition& partition) {
  for (auto& [name, known] : partitions_) {
    if (name != partition) continue;
    const auto floor = std::exchange(known.floor, kafka::no_offset);
    std::erase_if(known.commits, [&](const Commit& each) { return each.at == floor; });
    known.may_be_absent = true;
  }
}

void ExpectedOffsets::check_expiry(const kafka::TopicPartition& partition,
                                   const kafka::OffsetCommitRequest& commit,
                                   const Preconditions& step) const {
  for (const auto& topic : commit.topics) {
    for (const auto& each : topic.partitions)
      step.require(
          may_cancel_ || partition != kafka::TopicPartition{topic.name, each.partition_index},
          "K-OFS-7", "an offset expires while a commit of it is pending", partition);
  }
}

void ExpectedOffsets::prune(kafka::Offset end) {
  for (auto& [name, partition] : partitions_) {
    const auto below = std::min(end, partition.floor);
    std::erase_if(partition.commits, [below](const Commit& each) {
      return each.at < below && (each.producer == kafka::no_producer_id || each.has_abort_marker ||
                                 each.has_commit_marker);
    });
  }
}

template <class Request>
void ExpectedOffsets::check_commit(const Request& request,
                                   const std::vector<kafka::OffsetCommitTopicResult>& results,
                                   kafka::Offset from, kafka::Offset to,
                                   const Preconditions& step) {
  auto producer = kafka::no_producer_id;
  if constexpr (std::is_same_v<Request, kafka::TxnOffsetCommitRequest>)
    producer = request.producer_id;
  for (std::size_t topic = 0; topic < results.size(); ++topic) {
    for (std::size_t i = 0; i < results[topic].partitions.size(); ++i) {
      if (results[topic].partitions[i].error_code != kafka::ErrorCode::none) continue;
      const auto& asked = request.topics.at(topic).partitions.at(i);
      const kafka::TopicPartition name{results[topic].name, asked.partition_index};
      auto& partition = partitions_[name];
      const auto record = std::ranges::find_if(partition.commits, [&](const Commit& each) {
        return each.at >= from && each.at < to && !each.is_confirmed && each.producer == producer &&
               each.value.offset == asked.committed_offset &&
               each.value.leader_epoch == asked.committed_leader_epoch &&
               each.value.metadata == asked.committed_metadata.value_or("");
      });
      if (record == partition.commits.end())
        return step.fail("K-OFS-5",
                         "an offset commit is acknowledged before its own record is replicated",
                         to_string(name));
      record->is_confirmed = true;
      if (producer == kafka::no_producer_id) raise_floor(partition, record->at);
    }
  }
}

void ExpectedOffsets::on_response(const sim::Payload& request, const sim::Payload& response,
                                  kafka::Offset log_end, kafka::Offset high_watermark,
                                  const Preconditions& step) {
  if (const auto* plain = response.as<kafka::OffsetCommitResponse>()) {
    check_commit(*request.as<kafka::OffsetCommitRequest>(), plain->topics, log_end, high_watermark,
                 step);
  } else if (const auto* transactional = response.as<kafka::TxnOffsetCommitResponse>()) {
    check_commit(*request.as<kafka::TxnOffsetCommitRequest>(), transactional->topics, log_end,
                 high_watermark, step);
  } else if (const auto* fetched = response.as<kafka::OffsetFetchResponse>()) {
    const bool is_stable = request.as<kafka::OffsetFetchRequest>()->require_stable;
    for (const auto& topic : fetched->topics) {
      for (const auto& each : topic.partitions) {
        if (each.error_code == kafka::ErrorCode::none)
          check_fetched({topic.name, each.partition_index}, each, is_stable, high_watermark, step);
      }
    }
  }
}

void ExpectedOffsets::check_fetched(const kafka::TopicPartition& name,
                                    const kafka::OffsetFetchPartitionResult& result, bool is_stable,
                                    kafka::Offset high_watermark, const Preconditions& step) {
  const auto& partition = partitions_[name];
  bool is_found = result.committed_offset == kafka::no_offset && partition.may_be_absent;
  for (const auto& each : partition.commits) {
    const bool is_committed = each.producer == kafka::no_producer_id || each.has_commit_marker;
    if (is_stable && !may_cancel_ && each.is_confirmed && !is_committed && !each.has_abort_marker)
      return step.fail("K-OFS-8",
                       "a stable OffsetFetch succeeds while a transaction has a pending offset",
                       to_string(name));
    is_found = is_found || (is_committed && each.at >= partition.floor &&
                            (each.is_confirmed || each.at < high_watermark) &&
                            each.value.offset == result.committed_offset &&
                            each.value.leader_epoch == result.committed_leader_epoch &&
                            each.value.metadata == result.metadata);
  }
  if (!is_found)
    step.fail("K-OFS-6", "OffsetFetch does not return the latest commit in its log",
              format("offset {} of {}", result.committed_offset, name));
}

}  // namespace logquake::scenario
