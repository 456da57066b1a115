#include "models/broker/server/partition_handler.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "models/broker/metadata/size_limits.h"

namespace logquake::kafka {

namespace {

Duration patience(std::int32_t timeout_ms) {
  return std::chrono::milliseconds(std::max(timeout_ms, 0));
}

/// The topic's entry: partitions come in their order, so it is the last one, or new.
template <class Topics>
auto& entry_for(Topics& topics, const std::string& name, std::string Topics::value_type::*field) {
  if (topics.empty() || topics.back().*field != name) {
    topics.emplace_back();
    topics.back().*field = name;
  }
  return topics.back();
}

std::optional<std::string> message_of(const Error& error) {
  if (error.message.empty()) return std::nullopt;
  return error.message;
}

}  // namespace

// ---- more partitions ----

bool PartitionHandler::has_leaders(const std::string& topic, std::int32_t partitions) const {
  const auto* known = metadata_.topic(topic);
  return known != nullptr && static_cast<std::int32_t>(known->partitions.size()) >= partitions &&
         std::ranges::all_of(known->partitions,
                             [](const auto& entry) { return entry.second.leader >= BrokerId(0); });
}

CreatePartitionsResponse PartitionHandler::handle(const CreatePartitionsRequest& request) {
  CreatePartitionsResponse response;
  std::map<std::string, std::int32_t> grown;
  std::map<std::string, int> mentions;
  std::int64_t added = 0;
  for (const auto& topic : request.topics) {
    ++mentions[topic.name];
    // A topic that will be refused by itself still costs a lookup.
    const auto* known = metadata_.topic(topic.name);
    const std::int64_t before = known == nullptr ? 0 : std::ssize(known->partitions);
    added +=
        topic.count > before && check_partitions_of_topic(topic.count) ? topic.count - before : 1;
  }
  const auto fits = check_partitions_of_request(added);
  for (const auto& topic : request.topics) {
    CreatePartitionsTopicResult result;
    result.name = topic.name;
    Outcome<std::int32_t> count = Error{ErrorCode::invalid_request, "Duplicate topic in request."};
    if (!fits) {
      count = fits.error();
    } else if (mentions[topic.name] == 1) {
      count = controller_.grow(topic, request.validate_only);
    }
    if (count) {
      grown[topic.name] = *count;
    } else {
      result.error_code = count.error().code;
      result.error_message = message_of(count.error());
    }
    response.results.push_back(std::move(result));
  }
  if (request.validate_only) return response;
  const auto is_over = [&](const CreatePartitionsTopicResult& result) {
    const auto found = grown.find(result.name);
    return found == grown.end() || has_leaders(result.name, found->second);
  };
  metadata_changed_.wait_until([&] { return std::ranges::all_of(response.results, is_over); },
                               patience(request.timeout_ms));
  for (auto& result : response.results) {
    if (request.timeout_ms <= 0 ? grown.contains(result.name) : !is_over(result))
      result.error_code = ErrorCode::request_timed_out;  // though they are there, or will be
  }
  return response;
}

// ---- elections ----

std::set<TopicPartition> PartitionHandler::all_partitions() const {
  std::set<TopicPartition> partitions;
  for (const auto& [name, topic] : metadata_.topics()) {
    for (const auto& [number, partition] : topic.partitions) partitions.insert({name, number});
  }
  return partitions;
}

ElectLeadersResponse PartitionHandler::handle(const ElectLeadersRequest& request) {
  std::set<TopicPartition> partitions;
  if (request.topic_partitions) {
    for (const auto& topic : *request.topic_partitions) {
      for (const auto number : topic.partitions) partitions.insert({topic.topic, number});
    }
  } else {
    partitions = all_partitions();
  }
  const auto elections = controller_.elect(request.election_type, partitions);
  const auto is_heard = [this](const auto& election) {
    const auto& [partition, leader] = election;
    const auto* known = metadata_.partition(partition);
    return !leader || (known != nullptr && known->leader == *leader);
  };
  metadata_changed_.wait_until([&] { return std::ranges::all_of(elections, is_heard); },
                               patience(request.timeout_ms));
  ElectLeadersResponse response;
  for (const auto& election : elections) {
    const auto& [partition, leader] = election;
    if (!request.topic_partitions && leader.is(ErrorCode::election_not_needed)) continue;
    PartitionElectionResult result;
    result.partition_id = partition.partition;
    if (!leader) {
      result.error_code = leader.error().code;
      result.error_message = message_of(leader.error());
    } else if (!is_heard(election)) {
      result.error_code = ErrorCode::request_timed_out;
    }
    entry_for(response.replica_election_results, partition.topic, &ReplicaElectionResult::topic)
        .partition_result.push_back(std::move(result));
  }
  return response;
}

// ---- partitions that move ----

AlterPartitionReassignmentsResponse PartitionHandler::handle(
    const AlterPartitionReassignmentsRequest& request) {
  std::map<TopicPartition, std::optional<Replicas>> targets;
  for (const auto& topic : request.topics) {
    for (const auto& partition : topic.partitions)
      targets[{topic.name, partition.partition_index}] = partition.replicas;
  }
  AlterPartitionReassignmentsResponse response;
  const auto outcomes = controller_.reassign(targets);
  if (outcomes.empty() && !targets.empty()) response.error_code = ErrorCode::not_controller;
  for (const auto& [partition, outcome] : outcomes) {
    ReassignablePartitionResponse result;
    result.partition_index = partition.partition;
    if (!outcome) {
      result.error_code = outcome.error().code;
      result.error_message = message_of(outcome.error());
    }
    entry_for(response.responses, partition.topic, &ReassignableTopicResponse::name)
        .partitions.push_back(std::move(result));
  }
  return response;
}

ListPartitionReassignmentsResponse PartitionHandler::handle(
    const ListPartitionReassignmentsRequest& request) {
  ListPartitionReassignmentsResponse response;
  const auto moving = controller_.reassignments();
  if (!moving) {
    response.error_code = ErrorCode::not_controller;
    return response;
  }
  const auto is_wanted = [&request](const TopicPartition& partition) {
    return !request.topics ||
           std::ranges::any_of(*request.topics, [&](const ListPartitionReassignmentsTopic& topic) {
             const auto& numbers = topic.partition_indexes;
             return topic.name == partition.topic &&
                    std::ranges::find(numbers, partition.partition) != numbers.end();
           });
  };
  for (const auto& [partition, assignment] : *moving) {
    if (!is_wanted(partition)) continue;
    entry_for(response.topics, partition.topic, &OngoingTopicReassignment::name)
        .partitions.push_back({.partition_index = partition.partition,
                               .replicas = assignment.replicas,
                               .adding_replicas = assignment.adding,
                               .removing_replicas = assignment.removing});
  }
  return response;
}

}  // namespace logquake::kafka
