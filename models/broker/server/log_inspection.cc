#include "models/broker/server/log_inspection.h"

#include <algorithm>
#include <vector>

namespace logquake::kafka {

namespace {

std::vector<ActiveProducer> producers_of(const Log& log) {
  std::vector<ActiveProducer> producers;
  for (const auto& [id, state] : log.producers().producers())
    producers.push_back({id, state.epoch.value(),
                         state.batches.empty() ? no_sequence : state.batches.back().last_sequence,
                         state.last_timestamp, log.transactions().coordinator_epoch(id),
                         log.transactions().open_since(id)});
  return producers;
}

bool asks_for_log(const DescribeLogDirsRequest& request, const TopicPartition& partition) {
  return !request.topics || std::ranges::any_of(*request.topics, [&](const auto& topic) {
    return topic.topic == partition.topic &&
           std::ranges::count(topic.partitions, partition.partition) > 0;
  });
}

}  // namespace

DescribeProducersResponse LogInspection::handle(const DescribeProducersRequest& request) const {
  DescribeProducersResponse response;
  for (const auto& topic : request.topics) {
    response.topics.push_back({topic.name});
    for (const auto number : topic.partition_indexes) {
      const auto found = replicas.find(topic.name, number);
      DescribeProducersPartitionResult result{number, found ? ErrorCode::none : found.error().code};
      if (found) result.active_producers = producers_of((*found)->log());
      response.topics.back().partitions.push_back(std::move(result));
    }
  }
  return response;
}

DescribeLogDirsResponse LogInspection::handle(const DescribeLogDirsRequest& request) const {
  DescribeLogDirsResponse response;
  for (const auto& directory : config.directories()) {
    DescribeLogDirsResult result{.log_dir = directory};
    for (const auto& partition : logs.partitions()) {
      const Log* log = logs.find(partition);
      if (log == nullptr || log->folder() != format("{}/{}", directory, partition)) continue;
      if (log->is_offline()) result.error_code = ErrorCode::kafka_storage_error;
      if (log->is_offline() || !asks_for_log(request, partition)) continue;
      if (result.topics.empty() || result.topics.back().name != partition.topic)
        result.topics.push_back({partition.topic});
      result.topics.back().partitions.push_back({partition.partition, log->size_bytes()});
    }
    response.results.push_back(std::move(result));
  }
  return response;
}

}  // namespace logquake::kafka
