#include "models/streams/runtime/group_leader.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/streams/facts.h"
#include "models/streams/runtime/placement.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/packing.h"

namespace logquake::streams {
namespace {

Error trouble_of(const kafka::Error& error) {
  const bool passes = is_retriable(error.code);
  return {passes ? ErrorCode::timed_out : ErrorCode::invalid_argument, to_string(error)};
}

Bytes bytes_of(const ThreadAssignment& assignment) { return to_bytes(packed(assignment)); }

}  // namespace

GroupLeader::Shares GroupLeader::assign(const Members& members) {
  auto shares = try_to_assign(members);
  if (shares) return std::move(*shares);
  const bool may_pass = shares.is(ErrorCode::timed_out);
  const auto told = may_pass ? ThreadAssignment{.join_again_after = 1s}
                             : ThreadAssignment{.error = shares.error().message};
  Shares kept;
  for (const auto& member : members) kept[member.member_id] = {member.owned, bytes_of(told)};
  return kept;
}

Result<PartitionCounts> GroupLeader::count() {
  const auto& topology = instance_->topology;
  std::map<std::string, std::int32_t> sources;
  for (const auto& part : instance_->parts) {
    for (const auto& topic : part.sources) {
      if (topology.internal_topics().contains(topic)) continue;
      const auto described = admin_.describe_topic(topic);
      if (described.is(kafka::ErrorCode::unknown_topic_or_partition)) {
        return Error{ErrorCode::invalid_argument,
                     "MissingSourceTopicException: One or more source topics were missing during "
                     "rebalance: " +
                         topic};
      }
      if (!described) return trouble_of(described.error());
      sources[topic] = static_cast<std::int32_t>(described->partitions.size());
    }
  }
  return count_partitions(topology, std::move(sources));
}

Status GroupLeader::make_topic(const kafka::NewTopic& topic) {
  const auto name = format("{}/{}", topic.name, topic.partitions);
  if (made_.contains(name)) return {};
  auto described = admin_.describe_topic(topic.name);
  if (described.is(kafka::ErrorCode::unknown_topic_or_partition)) {
    const auto created = admin_.create_topic(topic);
    // Brokers may be away for a while only.
    if (created.is(kafka::ErrorCode::topic_already_exists) ||
        created.is(kafka::ErrorCode::invalid_replication_factor))
      return Error{ErrorCode::timed_out, to_string(created.error())};
    if (!created) return trouble_of(created.error());
  } else if (!described) {
    return trouble_of(described.error());
  } else if (std::ssize(described->partitions) != topic.partitions) {
    return Error{
        ErrorCode::invalid_argument,
        format("Existing internal topic {} has invalid partitions: expected: {}; actual: {}.",
               topic.name, topic.partitions, described->partitions.size())};
  }
  made_.insert(name);
  return {};
}

Status GroupLeader::make_topics(const PartitionCounts& counts) {
  const auto& config = instance_->config;
  std::vector<kafka::NewTopic> topics;
  const auto add = [&](std::string name, std::int32_t partitions,
                       std::map<std::string, std::string> settings) {
    settings["message.timestamp.type"] = "CreateTime";
    for (const auto& [key, value] : config.topic) settings[key] = value;
    topics.push_back({std::move(name), partitions,
                      static_cast<std::int16_t>(config.replication_factor), std::move(settings)});
  };
  for (const auto& [topic, asked] : instance_->topology.internal_topics()) {
    add(instance_->topic_named(topic), counts.of_topics.at(topic),
        {{"cleanup.policy", "delete"}, {"retention.ms", "-1"}, {"segment.bytes", "52428800"}});
  }
  for (std::size_t part = 0; part < counts.tasks.size(); ++part) {
    const TaskId first{static_cast<std::int32_t>(part), 0};
    for (const auto& store : instance_->logged_stores(first)) {
      const auto& spec = instance_->topology.stores().at(store);
      const auto kept = std::to_string(spec.retention + config.additional_retention / 1ms);
      std::map<std::string, std::string> settings{{"cleanup.policy", "compact"}};
      if (spec.kind == StoreKind::versioned) {
        settings["min.compaction.lag.ms"] = kept;
      } else if (spec.kind != StoreKind::key_value) {
        settings = {{"cleanup.policy", "compact,delete"}, {"retention.ms", kept}};
      }
      add(instance_->changelog_of(store, first).topic, counts.tasks[part], std::move(settings));
    }
  }
  for (const auto& topic : topics) {
    if (auto made = make_topic(topic); !made) return made;
  }
  return {};
}

Result<std::int64_t> GroupLeader::changelog_ends(TaskId task) {
  std::int64_t sum = 0;
  for (const auto& store : instance_->logged_stores(task)) {
    const auto end = admin_.offset_at(instance_->changelog_of(store, task), -1);
    if (!end) return Error{ErrorCode::timed_out, to_string(end.error())};
    sum += end->value();
  }
  return sum;
}

std::vector<kafka::TopicPartition> GroupLeader::partitions_of(TaskId task,
                                                              const PartitionCounts& counts) const {
  std::vector<kafka::TopicPartition> partitions;
  for (const auto& topic :
       instance_->parts.at(static_cast<std::size_t>(task.sub_topology)).sources) {
    if (task.partition < counts.of_topics.at(topic))
      partitions.push_back({instance_->topic_named(topic), task.partition});
  }
  return partitions;
}

Result<GroupLeader::Shares> GroupLeader::try_to_assign(const Members& members) {
  std::map<std::string, Candidate> candidates;
  std::map<std::string, ThreadSubscription> subscriptions;     // by process
  std::map<std::string, std::vector<std::string>> members_of;  // likewise
  std::multimap<kafka::TopicPartition, std::string> owners;
  for (const auto& member : members) {
    const auto subscription = unpacked<ThreadSubscription>(text_of(member.user_data));
    if (!subscription) continue;
    if (subscription->ends_application)
      return Error{ErrorCode::invalid_argument, "another instance has asked all to shut down"};
    ++candidates[subscription->process_id].threads;
    subscriptions[subscription->process_id] = *subscription;
    members_of[subscription->process_id].push_back(member.member_id);
    for (const auto& partition : member.owned) owners.emplace(partition, member.member_id);
  }
  const auto counts = count();
  if (!counts) return counts.error();
  for (const auto& topics : counts->unnoticed)
    instance_->node.record(NotCopartitioned{instance_->config.application_id, topics});
  if (const auto made = make_topics(*counts); !made) return made.error();

  std::set<TaskId> stateful;
  std::set<TaskId> stateless;
  for (TaskId task; task.sub_topology < std::ssize(counts->tasks); ++task.sub_topology) {
    const auto tasks = counts->tasks[static_cast<std::size_t>(task.sub_topology)];
    for (task.partition = 0; task.partition < tasks; ++task.partition)
      (instance_->logged_stores(task).empty() ? stateless : stateful).insert(task);
  }
  for (const auto& task : stateful) {
    const auto end = changelog_ends(task);
    if (!end) return end.error();
    for (auto& [process, candidate] : candidates)
      candidate.lags[task] =
          std::max<std::int64_t>(0, *end - subscriptions[process].offset_sums[task]);
  }
  const auto placement = place_tasks(candidates, stateful, stateless, instance_->config);

  Shares shares;
  std::map<std::string, ThreadAssignment> told;
  std::map<std::string, std::int64_t> tasks_of;  // by process, then by member
  for (const auto& [task, process] : placement.active) ++tasks_of[process];
  for (const auto& [task, process] : placement.active) {
    const auto partitions = partitions_of(task, *counts);
    std::set<std::string> had;
    for (const auto& partition : partitions) {
      for (auto [at, end] = owners.equal_range(partition); at != end; ++at) had.insert(at->second);
    }
    const auto& threads = members_of[process];
    const auto quota = (tasks_of[process] + std::ssize(threads) - 1) / std::ssize(threads);
    const auto& member = *std::ranges::min_element(threads, {}, [&](const std::string& each) {
      return std::pair(!had.contains(each) || tasks_of[each] >= quota, tasks_of[each]);
    });
    ++tasks_of[member];
    // What another still has is nobody's until that has given it up and joins again (S-ASG-7).
    had.erase(member);
    auto& share = shares[member].partitions;
    if (had.empty()) share.insert(share.end(), partitions.begin(), partitions.end());
  }
  for (const auto& [task, processes] : placement.standby) {
    for (const auto& process : processes) {
      const auto& threads = members_of[process];
      told[threads[static_cast<std::size_t>(task.partition) % threads.size()]].standby.push_back(
          task);
    }
  }
  if (placement.needs_probing)
    told[members.front().member_id].join_again_after = instance_->config.probing_rebalance_interval;
  for (const auto& member : members) {
    auto& share = shares[member.member_id];
    for (const auto& partition : partitions_of({}, *counts)) {
      if (instance_->mistakes.assigns_twice && !contains(share.partitions, partition))
        share.partitions.push_back(partition);
    }
    share.user_data = bytes_of(told[member.member_id]);
  }
  return shares;
}

}  // namespace logquake::streams
