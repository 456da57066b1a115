// How a GroupMembership commits and fetches offsets.
#include <algorithm>
#include <utility>

#include "models/client/facts.h"
#include "models/client/group_membership.h"
#include "models/client/library_behaviour.h"
#include "models/client/member_facts.h"
#include "models/client/probes.h"
#include "models/protocol/group_offsets.h"
#include "sim/base/format.h"

namespace logquake::kafka {

Outcome<> GroupMembership::commit(const Offsets& offsets, bool as_member, Duration timeout) {
  if (offsets.empty()) return {};
  const bool keeps_coordinator = as_member && cluster_.config().library->keeps_coordinator;
  if (keeps_coordinator && !knows_coordinator())
    return kafka::Error{ErrorCode::not_coordinator, "The member must join its group again"};
  const auto deadline = deadline_after(node_.now(), timeout);
  const auto number = ++commits_;
  const auto generation = generation_;
  const bool is_asynchronous = timeout <= Duration(1);
  const auto overtaken = [timeout]() -> Outcome<> {
    if (timeout == Duration::zero()) return {};  // nobody waits for an automatic commit
    return kafka::Error{ErrorCode::request_timed_out, "The commit was not sent in time"};
  };
  while (true) {
    auto result = find_coordinator();
    const auto asked = coordinator_;
    // Java seeks it once for all who wait, and serves them in their order.
    const bool is_late = number != commits_ || (as_member && generation != generation_);
    if (is_late && is_asynchronous) return overtaken();
    if (result) {
      auto sent = commit_once(offsets, as_member, is_asynchronous);
      if (!sent) return overtaken();
      result = std::move(*sent);
    }
    const auto error = result ? ErrorCode::none : result.error().code;
    for (const auto& [partition, committed] : offsets) {
      if (result) {
        node_.record(client::OffsetCommitted{cluster_.config().client_id, options_.group_id,
                                             member_id_, generation_, partition, committed.offset});
      } else {
        node_.record(client::OffsetCommitFailed{cluster_.config().client_id, options_.group_id,
                                                partition, committed.offset, error});
      }
    }
    if (!result && !is_retriable(error)) node_.probe(commit_refused);
    if (keeps_coordinator && is_retriable(error)) {
      coordinator_ = asked;
      back_off_or_restart(error);
      return result;
    }
    if (result || !is_retriable(error) || node_.now() + cluster_.config().retry_backoff > deadline)
      return result;
    back_off();
  }
}

std::optional<Outcome<>> GroupMembership::commit_once(const Offsets& offsets, bool as_member,
                                                      bool may_be_dropped) {
  OffsetCommitRequest request;
  request.group_id = options_.group_id;
  if (as_member) {
    if (options_.keeps_partitions && phase_ == Phase::joining) {
      return kafka::Error{
          ErrorCode::rebalance_in_progress,
          "Offset commit cannot be completed since the consumer is undergoing a rebalance for auto "
          "partition assignment. You can try completing the rebalance by calling poll() and then "
          "retry the operation."};
    }
    if (generation_ == no_generation) {
      return kafka::Error{
          ErrorCode::unknown_member_id,
          "Offset commit cannot be completed since the consumer is not part of an active group for "
          "auto "
          "partition assignment; it is likely that the consumer was kicked out of the group."};
    }
    request.generation_id = generation_;
    request.member_id = member_id_;
    request.group_instance_id = options_.group_instance_id;
  }
  for (const auto& [partition, committed] : offsets) {
    if (request.topics.empty() || request.topics.back().name != partition.topic) {
      request.topics.push_back({partition.topic, {}});
    }
    request.topics.back().partitions.push_back(
        {partition.partition, committed.offset, committed.leader_epoch, committed.metadata});
  }
  const auto number = commits_;
  auto* connection = coordinator();
  if (const auto connected = connection->connect(); !connected) {
    forget_coordinator();
    return client_error(connected.error());
  }
  // Java sends queued requests in order, so the later commit is the one that stays.
  if (may_be_dropped && number != commits_) return std::nullopt;
  const auto answer = connection->call(std::move(request), cluster_.config().request_timeout);
  if (!answer) {
    forget_coordinator();
    return client_error(answer.error());
  }
  for (const auto& topic : answer->topics) {
    for (const auto& partition : topic.partitions) {
      if (partition.error_code != ErrorCode::none) {
        return on_commit_error(partition.error_code, {topic.name, partition.partition_index});
      }
    }
  }
  return Outcome<>{};
}

Outcome<> GroupMembership::on_commit_error(ErrorCode error, const TopicPartition& partition) {
  if (concerns_coordinator(error)) forget_coordinator();
  switch (is_classic_ ? error : ErrorCode::none) {
    case ErrorCode::rebalance_in_progress:
      is_rejoin_wanted_ = true;
      break;
    case ErrorCode::illegal_generation:
      lose(false);
      break;
    case ErrorCode::unknown_member_id:
      lose(true);
      break;
    case ErrorCode::fenced_instance_id:
      lose(true);
      fail(error, "commit to");
      break;
    default:
      break;
  }
  return kafka::Error{error, format("Offset commit of group {} failed on partition {}",
                                    options_.group_id, partition)};
}

Outcome<Offsets> GroupMembership::committed(const std::vector<TopicPartition>& partitions,
                                            Duration timeout) {
  const auto deadline = deadline_after(node_.now(), timeout);
  OffsetFetchRequest request{options_.group_id, std::vector<OffsetFetchTopic>{}, true};
  auto sorted = partitions;
  std::sort(sorted.begin(), sorted.end());
  for (const auto& partition : sorted) {
    if (request.topics->empty() || request.topics->back().name != partition.topic) {
      request.topics->push_back({partition.topic, {}});
    }
    request.topics->back().partition_indexes.push_back(partition.partition);
  }
  while (true) {
    kafka::Error error;
    if (const auto found = find_coordinator(); !found) {
      error = found.error();
    } else if (const auto answer = coordinator()->call(request, cluster_.config().request_timeout);
               !answer) {
      error = client_error(answer.error());
    } else {
      error.code = answer->error_code;
      Offsets offsets;
      for (const auto& topic : answer->topics) {
        for (const auto& partition : topic.partitions) {
          if (partition.error_code != ErrorCode::none) error.code = partition.error_code;
          if (partition.committed_offset < Offset{0}) continue;
          offsets[{topic.name, partition.partition_index}] = {partition.committed_offset,
                                                              partition.committed_leader_epoch,
                                                              partition.metadata.value_or("")};
        }
      }
      if (error.code == ErrorCode::none) return offsets;
    }
    if (concerns_coordinator(error.code)) forget_coordinator();
    if (!is_retriable(error.code)) return error;
    if (node_.now() + cluster_.config().retry_backoff > deadline) {
      return kafka::Error{
          ErrorCode::request_timed_out,
          format("fetch the offsets of group {}: {}", options_.group_id, to_string(error))};
    }
    back_off();
  }
}

}  // namespace logquake::kafka
