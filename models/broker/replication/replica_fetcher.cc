#include "models/broker/replication/replica_fetcher.h"

#include <algorithm>
#include <cstdlib>
#include <limits>
#include <set>
#include <utility>

#include "models/broker/follower_facts.h"
#include "models/broker/replication_defects.h"
#include "models/broker/replication_probes.h"
#include "models/protocol/list_offsets.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"

namespace logquake::kafka {
namespace {

bool has_diverged(const FetchPartitionResult& result) {
  return result.diverging_epoch.end_offset != no_offset;
}

}  // namespace

ReplicaFetcher::ReplicaFetcher(sim::Node& node, Settings settings, const BrokerEndpoint& leader)
    : node_(node), settings_(settings), changed_(node, "something to follow") {
  move_to(leader);
}

void ReplicaFetcher::move_to(const BrokerEndpoint& leader) {
  const sim::Address address{leader.host, static_cast<std::uint16_t>(leader.port)};
  if (channel_ && channel_->address() == address) return;
  LOGQUAKE_CHECK(!channel_, "a simulated broker never moves to another address");
  channel_ = std::make_unique<Channel>(
      node_,
      Channel::Options{.address = address, .client_id = format("replica-{}", settings_.self)});
}

void ReplicaFetcher::add(Partition& partition, LeaderEpoch epoch) {
  remove(partition.id());
  Followed& followed = followed_[partition.id()];
  by_key_[partition.key().value()] = &followed;
  followed.partition = &partition;
  followed.epoch = epoch;
  followed.is_compared = settings_.truncates && settings_.truncates_by_fetch;
  followed.has_to_ask = settings_.truncates && !settings_.truncates_by_fetch;
  refresh(followed);
}

void ReplicaFetcher::remove(const TopicPartition& partition) {
  const auto found = followed_.find(partition);
  if (found != followed_.end()) {
    session_.want(partition, std::nullopt);
    std::erase(fresh_, &found->second);
    by_key_.erase(found->second.partition->key().value());
    followed_.erase(found);
  }
  changed_.notify_all();
}

void ReplicaFetcher::run() {
  while (true) {
    if (!settings_.truncates_by_fetch && ask_for_ends()) continue;
    look_at_fresh();
    if (session_.is_idle()) {
      changed_.wait(until_next());
      continue;
    }
    const auto response = channel_->call(next_request(), settings_.socket_timeout);
    if (!response) {
      fail();
    } else if (session_.take(*response)) {
      take(*response);
    }
  }
}

void ReplicaFetcher::fail() {
  session_.fail();
  for (auto& [id, followed] : followed_) {
    if (followed.asked) back_off(followed);
  }
}

void ReplicaFetcher::take(const FetchResponse& response) {
  if (!settings_.sends_leader_epoch) stop_comparing(response);
  const auto answered = node_.cause();
  for (const auto& topic : response.responses) {
    for (const auto& result : topic.partitions) {
      const auto found = followed_.find({topic.topic, result.partition_index});
      if (found == followed_.end() || !found->second.asked) {
        drop(result);
        continue;
      }
      if (std::ssize(result.records) >
          std::min(settings_.partition_max_bytes, settings_.response_max_bytes))
        oversized_ = found->first;
      node_.set_cause(answered);
      const FetchPosition asked = *found->second.asked;
      handle(*found->second.partition, asked, result);
    }
  }
}

Duration ReplicaFetcher::until_next() const {
  Duration shortest = sim::forever;
  for (const auto& [id, followed] : followed_) {
    if (followed.stopped || !followed.partition->position(followed.epoch)) continue;
    shortest = std::min(shortest, std::max(followed.not_before - node_.now(), Duration(1ms)));
  }
  return shortest;
}

// ---- what to cut, where fetches do not tell ----

bool ReplicaFetcher::ask_for_ends() {
  OffsetForLeaderEpochRequest request{.replica_id = settings_.self};
  std::map<TopicPartition, std::pair<const Partition*, FetchPosition>> asked;
  for (const auto& [id, followed] : followed_) {
    if (!followed.has_to_ask || followed.stopped || followed.not_before > node_.now()) continue;
    const auto position = followed.partition->position(followed.epoch);
    if (!position) continue;
    if (position->last_epoch == no_leader_epoch) {
      cut_as_told(*followed.partition, *position, {});  // there is nothing to ask about
      return true;
    }
    asked.try_emplace(id, followed.partition, *position);
    if (request.topics.empty() || request.topics.back().topic != id.topic)
      request.topics.push_back({id.topic, {}});
    request.topics.back().partitions.push_back(
        {id.partition, position->epoch, position->last_epoch});
  }
  if (asked.empty()) return false;
  const auto response = channel_->call(std::move(request), settings_.socket_timeout);
  if (!response) {
    for (const auto& [id, each] : asked)
      cut_as_told(*each.first, each.second, {.error_code = ErrorCode::network_exception});
    return true;
  }
  for (const auto& topic : response->topics) {
    for (const auto& told : topic.partitions) {
      const auto found = asked.find({topic.topic, told.partition});
      if (found == asked.end()) continue;
      const auto& [partition, position] = found->second;
      cut_as_told(*partition, position, told);
    }
  }
  return true;
}

void ReplicaFetcher::cut_as_told(const Partition& known, const FetchPosition& asked,
                                 const OffsetForLeaderPartitionResult& told) {
  Followed* followed = current(known, asked);
  if (followed == nullptr || followed->partition->position(asked.epoch) != asked) return;
  if (told.error_code == ErrorCode::fenced_leader_epoch) return stop(*followed);
  if (told.error_code != ErrorCode::none) return back_off(*followed);
  Partition& partition = *followed->partition;
  const bool is_told = told.end_offset != no_offset;
  const bool is_last = !is_told || partition.knows_epoch(told.leader_epoch);
  const auto cut = is_told ? partition.cut(asked, {told.leader_epoch, told.end_offset})
                           : partition.cut_to_high_watermark(asked);
  followed = current(known, asked);
  if (followed == nullptr) return;
  if (!cut) return stop(*followed);
  followed->has_to_ask = !is_last;
  refresh(*followed);
}

// ---- what to ask for ----

void ReplicaFetcher::refresh(Followed& followed) {
  if (!std::exchange(followed.is_fresh, true)) fresh_.push_back(&followed);
}

void ReplicaFetcher::back_off(Followed& followed) {
  followed.not_before = node_.now() + settings_.backoff;
  refresh(followed);
}

void ReplicaFetcher::stop(Followed& followed) {
  followed.stopped = true;
  refresh(followed);
}

LOGQUAKE_HOT void ReplicaFetcher::look_at_fresh() {
  for (Followed* followed : std::exchange(fresh_, {})) {
    followed->is_fresh = false;
    look_at(*followed);
  }
}

void ReplicaFetcher::look_at(Followed& followed) {
  const TopicPartition& id = followed.partition->id();
  const bool backs_off = followed.not_before > node_.now();
  followed.asked = followed.stopped || backs_off || followed.has_to_ask
                       ? std::nullopt
                       : followed.partition->position(followed.epoch);
  if (followed.asked) {
    const FetchPosition& position = *followed.asked;
    session_.want(
        id,
        FetchPartition{
            .partition = id.partition,
            .current_leader_epoch = settings_.sends_leader_epoch ? position.epoch : no_leader_epoch,
            .fetch_offset = position.offset,
            .last_fetched_epoch = followed.is_compared ? position.last_epoch : no_leader_epoch,
            .log_start_offset = position.log_start,
            .partition_max_bytes = settings_.partition_max_bytes});
  } else {
    session_.want(id, std::nullopt);
  }
  if (backs_off) return refresh(followed);
  followed.alarm.cancel();
  followed.alarm.set(*followed.partition, [this, &followed] { refresh(followed); });
}

LOGQUAKE_HOT FetchRequest ReplicaFetcher::next_request() {
  FetchRequest request;
  request.replica_id = settings_.self;
  request.max_wait_ms = static_cast<std::int32_t>(settings_.wait_max / 1ms);
  request.min_bytes = settings_.min_bytes;
  request.max_bytes = settings_.response_max_bytes;
  session_.prepare(request);
  // Only the first partition with data may exceed the limits, so it goes last next time (KIP-74).
  // Within a session the leader does that.
  if (const auto last = std::exchange(oversized_, std::nullopt); last && request.session_id == 0) {
    const auto topic = std::ranges::find(request.topics, last->topic, &FetchTopic::topic);
    if (topic == request.topics.end()) return request;
    auto& partitions = topic->partitions;
    const auto served = std::ranges::find(partitions, last->partition, &FetchPartition::partition);
    if (served != partitions.end()) std::rotate(partitions.begin(), served + 1, partitions.end());
    std::rotate(request.topics.begin(), topic + 1, request.topics.end());
  }
  return request;
}

// ---- what the answers say ----

// Only for the defect fetch.no-epoch-fencing: logs that agreed once are not compared again. What a
// session leaves out is as it was, so these agree, too.
void ReplicaFetcher::stop_comparing(const FetchResponse& response) {
  std::set<TopicPartition> diverged;
  for (const auto& topic : response.responses) {
    for (const auto& result : topic.partitions) {
      if (has_diverged(result)) diverged.insert({topic.topic, result.partition_index});
    }
  }
  for (auto& [id, followed] : followed_) {
    if (!followed.asked || !followed.is_compared || diverged.contains(id)) continue;
    followed.is_compared = false;
    refresh(followed);
  }
}

ReplicaFetcher::Followed* ReplicaFetcher::current(const Partition& known,
                                                  const FetchPosition& asked) {
  Followed** found = by_key_.find(known.key().value());
  return found == nullptr || (*found)->epoch != asked.epoch ? nullptr : *found;
}

void ReplicaFetcher::handle(const Partition& known, const FetchPosition& asked,
                            const FetchPartitionResult& result) {
  node_.yield(before_fetched_data);
  Followed* followed = current(known, asked);
  if (followed == nullptr || followed->partition->position(asked.epoch) != asked)
    return drop(result);
  switch (result.error_code) {
    case ErrorCode::none:
      handle_data(*followed, asked, result);
      return;
    case ErrorCode::offset_out_of_range:
      handle_out_of_range(known, asked);
      return;
    case ErrorCode::fenced_leader_epoch:
      stop(*followed);
      return;
    default:
      back_off(*followed);
      return;
  }
}

// K-REP-16. Records are asked for again, but a session tells a high watermark once: without it those
// who read here would wait until the next record.
void ReplicaFetcher::drop(const FetchPartitionResult& result) {
  if (result.error_code == ErrorCode::none && result.records.empty()) session_.fail();
}

void ReplicaFetcher::handle_data(Followed& followed, const FetchPosition& asked,
                                 const FetchPartitionResult& result) {
  Partition& partition = *followed.partition;
  const auto done = has_diverged(result) ? partition.cut(asked, result.diverging_epoch)
                                         : partition.apply(asked, result);
  if (done) return;
  // The call may have blocked: look the entry up again, it may be another one's by now.
  Followed* still = current(partition, asked);
  if (still == nullptr) return;
  if (done.error().code == ErrorCode::offset_out_of_range)
    node_.record(PartitionFailed{partition.id(), settings_.self, settings_.leader, asked.offset});
  if (done.error().code == ErrorCode::corrupt_message) {
    back_off(*still);
  } else {
    stop(*still);
  }
}

void ReplicaFetcher::handle_out_of_range(const Partition& known, const FetchPosition& asked) {
  const auto end = ask_offset(known.id(), asked.epoch, latest_timestamp);
  const auto start = end ? ask_offset(known.id(), asked.epoch, earliest_timestamp) : std::nullopt;
  Followed* followed = current(known, asked);
  if (followed == nullptr) return;
  if (!end || !start) {
    back_off(*followed);
    return;
  }
  const auto adapted = followed->partition->adapt_to(asked, *start, *end);
  followed = current(known, asked);
  if (followed == nullptr) return;
  if (!adapted) {
    stop(*followed);
  } else if (followed->partition->position(asked.epoch) == asked) {
    back_off(*followed);  // nothing to adapt: ask again, but not at once
  }
}

std::optional<Offset> ReplicaFetcher::ask_offset(const TopicPartition& id, LeaderEpoch epoch,
                                                 Timestamp which) {
  ListOffsetsRequest request;
  request.replica_id = settings_.self;
  ListOffsetsPartition partition;
  partition.partition_index = id.partition;
  partition.current_leader_epoch = settings_.sends_leader_epoch ? epoch : no_leader_epoch;
  partition.timestamp = which;
  request.topics.push_back({.name = id.topic, .partitions = {partition}});
  const auto response = channel_->call(std::move(request), settings_.socket_timeout);
  if (!response || response->topics.empty() || response->topics.front().partitions.empty())
    return std::nullopt;
  const auto& answer = response->topics.front().partitions.front();
  if (answer.error_code != ErrorCode::none || answer.offset == no_offset) return std::nullopt;
  return answer.offset;
}

// ---- all fetchers of a broker ----

ReplicaFetchers::ReplicaFetchers(sim::Node& node, const BrokerConfig& config)
    : node_(node), config_(config) {}

void ReplicaFetchers::follow(Partition& partition, LeaderEpoch epoch, BrokerId leader,
                             const BrokerEndpoint& endpoint) {
  stop(partition.id());
  const std::uint32_t wrapped =
      31U * static_cast<std::uint32_t>(java_string_hash(partition.id().topic)) +
      static_cast<std::uint32_t>(partition.id().partition);
  const auto hash = static_cast<std::int32_t>(wrapped);
  const std::int32_t spread = hash == std::numeric_limits<std::int32_t>::min() ? 0 : std::abs(hash);
  const Key key{leader, spread % config_.num_replica_fetchers};
  auto& fetcher = fetchers_[key];
  if (!fetcher) {
    const ReplicaFetcher::Settings settings{
        .self = BrokerId(config_.broker_id),
        .leader = leader,
        .wait_max = config_.replica_fetch_wait_max,
        .min_bytes = config_.replica_fetch_min_bytes,
        .partition_max_bytes = config_.replica_fetch_max_bytes,
        .response_max_bytes = config_.replica_fetch_response_max_bytes,
        .backoff = config_.replica_fetch_backoff * (node_.has(long_fetch_backoff) ? 200 : 1),
        .socket_timeout = config_.replica_socket_timeout,
        .sends_leader_epoch = !node_.has(no_fetch_fencing),
        .truncates = !node_.has(skip_truncation) && !node_.has(truncate_to_high_watermark),
        .truncates_by_fetch = config_.features().truncates_by_fetch};
    fetcher = std::make_unique<ReplicaFetcher>(node_, settings, endpoint);
    node_.spawn(format("replica-fetcher-{}-{}", key.leader, key.number),
                [&body = *fetcher] { body.run(); });
  }
  fetcher->move_to(endpoint);
  fetcher->add(partition, epoch);
}

void ReplicaFetchers::stop(const TopicPartition& partition) {
  for (auto& [key, fetcher] : fetchers_) fetcher->remove(partition);
}

}  // namespace logquake::kafka
