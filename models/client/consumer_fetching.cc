// The consumer's background work at the brokers: metadata, committed offsets, resets, validation,
// fetches.
#include <algorithm>
#include <utility>

#include "models/client/consumer_core.h"
#include "models/client/facts.h"
#include "models/client/probes.h"
#include "models/protocol/list_offsets.h"
#include "models/protocol/milliseconds.h"
#include "models/protocol/offset_for_leader_epoch.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"
#include "sim/base/small_vector.h"

namespace logquake::kafka {
namespace {

using Phase = ConsumerPositions::Phase;

ListOffsetsRequest list_offsets_request(const ClusterClient& cluster, const ConsumerConfig& config,
                                        const std::map<TopicPartition, Timestamp>& wanted) {
  ListOffsetsRequest request;
  if (config.reads_committed) request.isolation_level = IsolationLevel::read_committed;
  for (const auto& [partition, timestamp] : wanted) {
    if (request.topics.empty() || request.topics.back().name != partition.topic) {
      request.topics.push_back({partition.topic, {}});
    }
    request.topics.back().partitions.push_back(
        {partition.partition, cluster.metadata().leader_epoch(partition), timestamp});
  }
  return request;
}

}  // namespace

void ConsumerCore::keep_metadata() {
  const auto lacks_a_leader = [this] {
    return std::ranges::any_of(positions_.assigned(), [this](const auto& partition) {
      return !cluster_.metadata().leader(partition);
    });
  };
  bool was_leader_missing = false;
  while (!is_closed_) {
    if (!lacks_a_leader() && !cluster_.wants_refresh()) {
      if (std::exchange(was_leader_missing, false)) {  // another call has learnt of it meanwhile
        follow_metadata();
        wake();
      }
      cluster_.wait_for_request(config_.client.metadata_max_age);
      continue;
    }
    if (cluster_.refresh()) follow_metadata();
    wake();
    was_leader_missing = lacks_a_leader();
    cluster_.pause_after_refresh();
    // A subscribed topic that does not exist yet is asked for until it does.
    for (const auto& topic : topics_) {
      if (!cluster_.metadata().partition_count(topic)) cluster_.request_refresh();
    }
  }
}

void ConsumerCore::follow_metadata() {
  if (is_closed_) return;  // it was closed while the metadata was on its way
  if (pattern_) match_topics();
  for (const auto& partition : positions_.assigned()) {
    positions_.on_leader_epoch(partition, cluster_.metadata().leader_epoch(partition));
  }
  for (const auto broker : cluster_.metadata().brokers()) {
    auto& link = links_[broker];
    if (link) continue;
    link = std::make_unique<Link>(node_);
    link->broker = broker;
    const auto self = shared_from_this();
    auto* raw = link.get();
    node_.spawn(format("consumer/{}/broker-{}", config_.client.client_id, broker),
                [self, raw] { self->fetch_from(*raw); });
  }
}

// Where a position comes from elsewhere, a new session of strictly increasing offsets begins
// (K-CON-12).
void ConsumerCore::tell_changes() {
  const auto learnt = node_.cause();
  for (const auto& change : positions_.take_changes()) {
    const auto event =
        node_.record(client::PositionSet{config_.client.client_id, config_.group_id,
                                         change.partition, change.offset, change.why},
                     learnt);
    sessions_[change.partition] = event.value();
    if (change.why == "truncation") node_.probe(position_truncated);
  }
}

void ConsumerCore::keep_offsets() {
  while (!is_closed_) {
    const auto waiting = positions_.in_phase(Phase::needs_committed);
    if (waiting.empty()) {
      offsets_wanted_.wait();
      continue;
    }
    Outcome<Offsets> committed = Offsets{};
    if (group_) committed = group_->committed(waiting, config_.client.request_timeout);
    if (is_closed_) return;
    if (!committed) {
      node_.sleep_for(config_.client.retry_backoff);
      continue;
    }
    for (const auto& partition : waiting) {
      const auto found = committed->find(partition);
      if (found != committed->end()) cluster_.hear_of(partition, found->second.leader_epoch);
      positions_.on_committed(
          partition, found == committed->end() ? std::nullopt : std::optional(found->second));
    }
    tell_changes();
    wake();
    // Without a reset policy nothing changes until the application does something.
    if (config_.auto_offset_reset == OffsetReset::none &&
        !positions_.in_phase(Phase::needs_committed).empty()) {
      offsets_wanted_.wait();
    }
  }
}

std::vector<TopicPartition> ConsumerCore::led_by(
    BrokerId broker, const std::vector<TopicPartition>& partitions) const {
  std::vector<TopicPartition> led;
  for (const auto& partition : partitions) {
    const auto leader = cluster_.metadata().leader(partition);
    if (leader && leader->leader_id == broker) led.push_back(partition);
  }
  return led;
}

LOGQUAKE_HOT std::vector<TopicPartition> ConsumerCore::fetched_from(BrokerId broker) const {
  std::vector<TopicPartition> partitions;
  positions_.for_each_fetchable([&](const TopicPartition& partition) {
    if (is_fetched_from(broker, partition)) partitions.push_back(partition);
  });
  return partitions;
}

LOGQUAKE_HOT bool ConsumerCore::fetches_from(BrokerId broker) const {
  bool any = false;
  positions_.for_each_fetchable(
      [&](const TopicPartition& partition) { any = any || is_fetched_from(broker, partition); });
  return any;
}

bool ConsumerCore::is_fetched_from(BrokerId broker, const TopicPartition& partition) const {
  const auto leader = cluster_.metadata().leader(partition);
  return leader && read_replicas_.of(partition).value_or(leader->leader_id) == broker;
}

bool ConsumerCore::is_sent_elsewhere(BrokerId broker, const TopicPartition& partition,
                                     const FetchPartitionResult& result) {
  if (result.preferred_read_replica != no_broker) {
    read_replicas_.prefer(partition, result.preferred_read_replica,
                          cluster_.metadata().leader_epoch(partition),
                          deadline_after(node_.now(), config_.client.metadata_max_age));
    if (!cluster_.metadata().address(result.preferred_read_replica)) cluster_.request_refresh();
    wake();
    return true;
  }
  if (result.error_code == ErrorCode::none) return false;
  const auto leader = cluster_.metadata().leader(partition);
  if (config_.rack.empty() || (leader && leader->leader_id == broker)) return false;
  if (read_replicas_.drop(partition)) wake();
  // What a follower has not got, its leader may have.
  return result.error_code == ErrorCode::offset_out_of_range;
}

void ConsumerCore::fetch_from(Link& link) {
  while (!is_closed_) {
    if (read_replicas_.drop_stale(cluster_.metadata(), node_.now())) wake();
    const bool has_work =
        (!positions_.are_all_fetching() &&
         (!led_by(link.broker, positions_.in_phase(Phase::needs_reset)).empty() ||
          !led_by(link.broker, positions_.in_phase(Phase::needs_validation)).empty())) ||
        (!has_news_ && fetches_from(link.broker));
    if (!has_work) {
      link.work.wait();
      continue;
    }
    auto* connection = cluster_.connection(link.broker);
    if (!connection || !connection->connect()) {
      if (read_replicas_.drop(link.broker)) wake();
      cluster_.request_refresh();
      const auto retry_at =
          connection ? connection->next_attempt() : node_.now() + config_.client.retry_backoff;
      node_.sleep_for(std::max(retry_at - node_.now(), Duration(1)));
      continue;
    }
    std::optional done = false;
    if (!positions_.are_all_fetching()) {
      done = reset_positions(link.broker, *connection);
      if (done && !*done) done = validate_positions(link.broker, *connection);
    }
    if (done && !*done) done = fetch(link, *connection);
    if (is_closed_) return;
    tell_changes();
    changed_.notify_all();
    if (!done) {
      cluster_.request_refresh();
      node_.sleep_for(config_.client.retry_backoff);
    }
  }
}

std::optional<bool> ConsumerCore::reset_positions(BrokerId broker, BrokerConnection& connection) {
  const auto all = led_by(broker, positions_.in_phase(Phase::needs_reset));
  if (all.empty()) return false;
  bool failed = false;
  for (const auto policy : {OffsetReset::earliest, OffsetReset::latest, OffsetReset::by_duration}) {
    auto timestamp = policy == OffsetReset::earliest ? earliest_timestamp : latest_timestamp;
    if (policy == OffsetReset::by_duration)
      timestamp =
          std::max(Timestamp{0}, unix_milliseconds(node_.wall_clock() - config_.reset_duration));
    std::map<TopicPartition, Timestamp> wanted;
    for (const auto& each : all) {
      if (positions_.is_assigned(each) && positions_.reset_policy(each) == policy)
        wanted[each] = timestamp;
    }
    while (!wanted.empty()) {
      const auto answer =
          connection.call(list_offsets_request(cluster_, config_, std::exchange(wanted, {})),
                          config_.client.request_timeout);
      if (!answer) return std::nullopt;
      for (const auto& topic : answer->topics) {
        for (const auto& each : topic.partitions) {
          const TopicPartition partition{topic.name, each.partition_index};
          if (each.error_code != ErrorCode::none) {
            failed = true;
          } else if (each.offset == no_offset && timestamp >= 0) {
            wanted[partition] = latest_timestamp;  // No record is new enough.
          } else {
            positions_.on_reset(partition, policy, each.offset, each.leader_epoch);
          }
        }
      }
      timestamp = latest_timestamp;
    }
  }
  return failed ? std::nullopt : std::optional(true);
}

std::optional<bool> ConsumerCore::validate_positions(BrokerId broker,
                                                     BrokerConnection& connection) {
  const auto partitions = led_by(broker, positions_.in_phase(Phase::needs_validation));
  if (partitions.empty()) return false;
  if (mistakes_.resets_at_new_leader) {
    for (const auto& name : partitions) positions_.request_reset(name, OffsetReset::latest);
    return true;
  }
  std::map<TopicPartition, ReadPosition> asked;
  OffsetForLeaderEpochRequest request;
  for (const auto& name : partitions) {
    asked[name] = *positions_.position(name);
    if (request.topics.empty() || request.topics.back().topic != name.topic)
      request.topics.push_back({name.topic, {}});
    request.topics.back().partitions.push_back(
        {name.partition, asked[name].leader_epoch, asked[name].offset_epoch});
  }
  const auto answer = connection.call(std::move(request), config_.client.request_timeout);
  if (!answer) return std::nullopt;
  bool failed = false;
  for (const auto& topic : answer->topics) {
    for (const auto& partition : topic.partitions) {
      const TopicPartition name{topic.topic, partition.partition};
      failed = failed || partition.error_code != ErrorCode::none;
      if (partition.error_code != ErrorCode::none || !asked.contains(name)) continue;
      positions_.on_epoch_end(name, asked[name], {partition.leader_epoch, partition.end_offset});
    }
  }
  return failed ? std::nullopt : std::optional(true);
}

LOGQUAKE_HOT std::optional<bool> ConsumerCore::fetch(Link& link, BrokerConnection& connection) {
  const auto partitions = fetched_from(link.broker);
  if (has_news_ || partitions.empty()) return false;
  FetchRequest request;
  request.max_wait_ms = milliseconds(config_.fetch_max_wait);
  request.min_bytes = config_.fetch_min_bytes;
  request.max_bytes = config_.fetch_max_bytes;
  request.rack_id = config_.rack;
  if (config_.reads_committed) request.isolation_level = IsolationLevel::read_committed;
  SmallVector<Offset, 8> asked;  // in the order of `partitions`, which is sorted
  std::vector<FetchSessionHandler::Wanted> wanted;

  wanted.reserve(partitions.size());
  for (const auto& name : partitions) {
    const auto position = *positions_.position(name);
    asked.push_back(position.offset);
    FetchPartition partition;
    partition.partition = name.partition;
    partition.current_leader_epoch = position.leader_epoch;
    partition.fetch_offset = position.offset;
    partition.partition_max_bytes = config_.max_partition_fetch_bytes;
    wanted.push_back({&name, partition});
  }
  link.session.prepare(wanted, request);
  const auto answer = connection.call(std::move(request), config_.client.request_timeout);
  if (!answer) {
    link.session.fail();
    if (read_replicas_.drop(link.broker)) wake();
    return std::nullopt;
  }
  if (!link.session.take(*answer)) return true;  // all is asked for anew
  bool backs_off = false;
  for (const auto& topic : answer->responses) {
    for (const auto& partition : topic.partitions) {
      const TopicPartition name{topic.topic, partition.partition_index};
      const auto at = std::lower_bound(partitions.begin(), partitions.end(), name);
      if (at == partitions.end() || *at != name || is_sent_elsewhere(link.broker, name, partition))
        continue;
      const auto effects =
          positions_.on_fetched(name, *(asked.begin() + (at - partitions.begin())), partition);
      if (effects.refresh_metadata) cluster_.request_refresh();
      backs_off = backs_off || effects.back_off;
    }
  }
  has_news_ = has_news_ || (!answer->responses.empty() && positions_.has_records());
  if (backs_off) {
    changed_.notify_all();  // an error is for the application to see now
    node_.sleep_for(config_.client.retry_backoff);
  }
  return true;
}

Outcome<std::map<TopicPartition, Offset>> ConsumerCore::list_offsets(
    const std::vector<TopicPartition>& partitions, Timestamp timestamp) {
  std::map<TopicPartition, Timestamp> wanted;
  for (const auto& partition : partitions) wanted[partition] = timestamp;
  const auto found = look_up_offsets(wanted);
  if (!found) return found.error();
  std::map<TopicPartition, Offset> offsets;
  for (const auto& [partition, result] : *found) offsets[partition] = result.offset;
  return offsets;
}

Outcome<std::map<TopicPartition, OffsetAndTimestamp>> ConsumerCore::offsets_for_times(
    const std::map<TopicPartition, Timestamp>& times) {
  for (const auto& [partition, time] : times) {
    if (time >= Timestamp{0}) continue;
    return Error{ErrorCode::invalid_request,
                 format("The target time for partition {} is {}. The target time cannot be "
                        "negative.",
                        partition, time)};
  }
  const auto found = look_up_offsets(times);
  if (!found) return found.error();
  std::map<TopicPartition, OffsetAndTimestamp> offsets;
  for (const auto& [partition, result] : *found) {
    if (result.offset == no_offset) continue;
    offsets[partition] = {result.offset, result.timestamp, result.leader_epoch};
  }
  return offsets;
}

Outcome<ConsumerCore::ListedOffsets> ConsumerCore::look_up_offsets(
    const std::map<TopicPartition, Timestamp>& wanted) {
  const auto deadline = deadline_after(node_.now(), config_.client.default_api_timeout);
  for (const auto& [partition, time] : wanted) {
    const auto count = cluster_.await_topic(partition.topic, partition.partition,
                                            config_.client.default_api_timeout);
    if (!count) return count.error();
  }
  while (true) {
    auto offsets = look_up_once(wanted);
    if (offsets || !is_retriable(offsets.error().code)) return offsets;
    if (node_.now() + config_.client.retry_backoff > deadline) {
      return Error{ErrorCode::request_timed_out, "list offsets: " + to_string(offsets.error())};
    }
    node_.sleep_for(config_.client.retry_backoff);
    (void)cluster_.refresh();
    // This refresh may be the only one that learns of a new leader.
    follow_metadata();
    wake();
  }
}

Outcome<ConsumerCore::ListedOffsets> ConsumerCore::look_up_once(
    const std::map<TopicPartition, Timestamp>& wanted) {
  std::map<BrokerId, std::map<TopicPartition, Timestamp>> by_leader;
  for (const auto& [partition, time] : wanted) {
    const auto leader = cluster_.metadata().leader(partition);
    if (!leader) return Error{ErrorCode::leader_not_available, to_string(partition)};
    by_leader[leader->leader_id][partition] = time;
  }
  ListedOffsets offsets;
  for (const auto& [leader, led] : by_leader) {
    // Metadata may have forgotten the broker while another was asked.
    auto* connection = cluster_.connection(leader);
    if (!connection) return Error{ErrorCode::leader_not_available, to_string(led.begin()->first)};
    // Connect and Streams ask with an admin client, whose request does not wait behind a fetch.
    // Their consumers without a group stand in for it, and have no other use for this connection.
    if (!group_) connection = &cluster_.coordinator(*cluster_.metadata().address(leader));
    const auto answer = connection->call(list_offsets_request(cluster_, config_, led),
                                         config_.client.request_timeout);
    if (!answer) return client_error(answer.error());
    for (const auto& topic : answer->topics) {
      for (const auto& partition : topic.partitions) {
        const TopicPartition name{topic.name, partition.partition_index};
        if (partition.error_code != ErrorCode::none)
          return Error{partition.error_code, to_string(name)};
        offsets[name] = partition;
      }
    }
  }
  return offsets;
}

}  // namespace logquake::kafka
