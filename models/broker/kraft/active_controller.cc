#include "models/broker/kraft/active_controller.h"

#include <algorithm>

#include "sim/base/setting_values.h"

namespace logquake::kafka::kraft {

ActiveController::ActiveController(const BrokerConfig& config, Mistakes mistakes,
                                   MetadataState committed, Instant now, sim::Random random)
    : config_(config),
      mistakes_(mistakes),
      state_(std::move(committed)),
      now_(now),
      last_balancing_(now),
      last_unclean_round_(now),
      random_(random) {
  for (const auto& [id, broker] : state_.brokers) {
    if (!broker.is_fenced && !mistakes.starts_without_sessions) sessions_[id] = {now};
  }
}

void ActiveController::write(const MetadataBatch& records) {
  state_.apply(records);
  const auto add = [](auto& all, const auto& more) {
    all.insert(all.end(), more.begin(), more.end());
  };
  add(batch_.brokers, records.brokers);
  add(batch_.topics, records.topics);
  add(batch_.configs, records.configs);
  add(batch_.partitions, records.partitions);
  batch_.next_producer_id = std::max(batch_.next_producer_id, records.next_producer_id);
}

void ActiveController::write(const PartitionChange& change) {
  if (auto next = change.result()) write(MetadataBatch{.partitions = {std::move(*next)}});
}

PartitionChange ActiveController::change_of(const PartitionRecord& partition) const {
  const auto& defaults = config_.topic_defaults;
  return {.state = state_,
          .before = partition,
          .has_elr = config_.release.features.eligible_leader_replicas,
          .min_isr = state_.min_isr(partition, defaults.min_insync_replicas),
          .allows_unclean =
              boolean_value(state_.setting_of(partition.topic, "unclean.leader.election.enable"))
                  .value_or(defaults.unclean_leader_election_enable),
          .ends_moves_early = mistakes_.ends_moves_early};
}

bool ActiveController::has_session(BrokerId broker) const {
  const auto found = sessions_.find(broker);
  return found != sessions_.end() &&
         now_ - found->second.last_heartbeat < config_.kraft.session_timeout;
}

void ActiveController::change_broker(const BrokerRecord& broker, bool is_unclean) {
  write(MetadataBatch{.brokers = {broker}});
  for (const auto& [id, partition] : state_.partitions) {
    if (broker.is_active() ? partition.leader != no_broker : !has(partition.replicas, broker.id))
      continue;
    auto change = change_of(partition);
    if (!broker.is_active()) std::erase(change.isr, broker.id);
    if (is_unclean) change.unclean_broker = broker.id;
    write(change);
  }
}

// K-KR-42 to 44. In 3.7 a fenced id can be taken over at once (K-KR-30).
ControllerReply ActiveController::handle(const BrokerRegistration& request) {
  BrokerRecord broker = request.broker;
  const BrokerRecord* known = state_.broker(broker.id);
  if (known != nullptr && known->incarnation == broker.incarnation)
    return {.value = known->epoch.value()};
  if (known != nullptr && has_session(broker.id) &&
      (!known->is_fenced || config_.release.is_kafka_4()))
    return {ErrorCode::duplicate_broker_registration,
            "Another broker is registered with that broker id."};
  broker.was_clean = known == nullptr || known->epoch == request.previous_epoch ||
                     mistakes_.ignores_unclean_shutdowns;
  broker.epoch = BrokerEpoch(offset_);
  sessions_.erase(broker.id);
  if (mistakes_.registration_keeps_partitions) {
    write(MetadataBatch{.brokers = {broker}});
  } else {
    change_broker(broker, !broker.was_clean);
  }
  return {.value = offset_};
}

ControllerReply ActiveController::handle(const BrokerHeartbeat& request) {
  const BrokerRecord* known = state_.broker(request.broker);
  if (known == nullptr || known->epoch != request.epoch) return {ErrorCode::stale_broker_epoch};
  BrokerRecord broker = *known;
  auto& session = sessions_[broker.id];
  session.last_heartbeat = now_;
  session.metadata_end = request.metadata_end;
  const bool stops = request.wants_shutdown && (broker.is_fenced || may_shut_down(broker, session));
  const bool starts = !request.wants_shutdown && !request.wants_fence &&
                      request.metadata_end > broker.epoch.value();
  if (broker.is_fenced ? starts : stops) {
    broker.is_fenced = stops;
    change_broker(broker);
  }
  return {.value = stops ? 1 : 0};
}

// K-KR-35, K-KR-46: not before every other broker knows the new leaders.
bool ActiveController::may_shut_down(BrokerRecord broker, Session& session) {
  if (std::ranges::any_of(state_.partitions,
                          [&](const auto& entry) { return entry.second.leader == broker.id; })) {
    broker.is_shutting_down = true;
    change_broker(broker);
    session.shutdown_offset = offset_;
    return false;
  }
  if (session.shutdown_offset && mistakes_.moves_shutdown_offset) session.shutdown_offset = offset_;
  return std::ranges::all_of(sessions_, [&](const auto& other) {
    return !state_.is_active(other.first) || other.second.metadata_end > session.shutdown_offset;
  });
}

void ActiveController::tick() {
  std::vector<BrokerId> expired;
  for (const auto& [id, session] : sessions_) {
    if (!has_session(id) && !state_.broker(id)->is_fenced) expired.push_back(id);
  }
  // Kafka takes them in the order of a hash map, and the last one stays in the ISR.
  random_.shuffle(expired);
  for (const auto id : expired) {
    BrokerRecord broker = *state_.broker(id);
    broker.is_fenced = true;
    change_broker(broker);
  }
  const bool balances = config_.auto_leader_rebalance &&
                        now_ - last_balancing_ >= config_.leader_imbalance_check_seconds * 1s;
  const bool tries_unclean =
      config_.release.is_kafka_4() && now_ - last_unclean_round_ >= 5min;  // K-KR-47
  if (!balances && !tries_unclean) return;
  (balances ? last_balancing_ : last_unclean_round_) = now_;
  for (const auto& [id, partition] : state_.partitions) {
    auto change = change_of(partition);
    change.elects_preferred = balances;
    change.allows_unclean = change.allows_unclean && !balances;
    write(change);
  }
}

// K-ISR-6.
ErrorCode ActiveController::alter(BrokerId sender, const PartitionRecord& partition,
                                  const AlterPartitionPartition& asked) {
  if (asked.leader_epoch > partition.leader_epoch ||
      asked.partition_epoch > partition.partition_epoch)
    return ErrorCode::not_controller;
  if (asked.leader_epoch < partition.leader_epoch) return ErrorCode::fenced_leader_epoch;
  if (sender != partition.leader) return ErrorCode::invalid_request;
  if (asked.partition_epoch < partition.partition_epoch) return ErrorCode::invalid_update_version;
  auto change = change_of(partition);
  change.isr.clear();
  for (const auto& [id, epoch] : asked.new_isr_with_epochs) {
    if (!state_.is_active(id) || (epoch != no_broker_epoch && epoch != state_.broker(id)->epoch))
      return ErrorCode::ineligible_replica;
    change.isr.push_back(id);
  }
  write(change);
  // A reassignment has completed: the leader learns its new state from the metadata log.
  return partition.leader_epoch == asked.leader_epoch ? ErrorCode::none
                                                      : ErrorCode::new_leader_elected;
}

ControllerReply ActiveController::handle(const AlterPartitionRequest& request) {
  const BrokerRecord* sender = state_.broker(request.broker_id);
  if (sender == nullptr || sender->epoch != request.broker_epoch)
    return {ErrorCode::stale_broker_epoch};
  ControllerReply reply;
  for (const auto& topic : request.topics) {
    const auto named = std::ranges::find_if(
        state_.topics, [&topic](const auto& entry) { return entry.second == topic.topic_id; });
    reply.altered.topics.push_back({.topic_id = topic.topic_id});
    for (const auto& asked : topic.partitions) {
      AlterPartitionPartitionResult result{asked.partition_index, ErrorCode::unknown_topic_id};
      if (named != state_.topics.end()) {
        const auto& partition = state_.partitions.at({named->first, asked.partition_index});
        result.error_code = alter(request.broker_id, partition, asked);
        result.partition_epoch = partition.partition_epoch;
      }
      reply.altered.topics.back().partitions.push_back(result);
    }
  }
  return reply;
}

ControllerReply ActiveController::handle(const AllocateIds& /*request*/) {
  const auto first = state_.next_producer_id;
  write(MetadataBatch{.next_producer_id = first + producer_id_block});
  return {.value = first};
}

}  // namespace logquake::kafka::kraft
