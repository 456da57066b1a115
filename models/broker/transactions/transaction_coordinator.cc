#include "models/broker/transactions/transaction_coordinator.h"

#include <utility>

#include "models/broker/transaction_defects.h"
#include "models/broker/transaction_facts.h"
#include "models/broker/transaction_probes.h"
#include "models/protocol/internal_topics.h"

namespace logquake::kafka {
namespace {

struct TimeoutMistakes {
  bool never_aborts;
};

struct StoreMistakes {
  bool does_not_wait;
};

}  // namespace

TopicPartition transaction_partition(const std::string& id, const MetadataImage& metadata,
                                     const BrokerConfig& config) {
  const std::string name(transactions_topic);
  const auto* topic = metadata.topic(name);
  return {name, partition_of_group(id, topic == nullptr
                                           ? config.transaction_topic_num_partitions
                                           : static_cast<std::int32_t>(topic->partitions.size()))};
}

TransactionCoordinator::TransactionCoordinator(sim::Node& node, const BrokerConfig& config,
                                               const MetadataImage& metadata,
                                               ReplicaManager& replicas, ProducerIds& producer_ids)
    : node_(node),
      config_(config),
      metadata_(metadata),
      replicas_(replicas),
      producer_ids_(producer_ids),
      markers_(node, config, metadata),
      topic_(node, std::string(transactions_topic),
             {.append =
                  [this](const TopicPartition& partition, const RecordData& records,
                         Duration timeout) {
                    return replicas_.append_and_wait(
                        partition, records, timeout,
                        {.leader_epoch = topic_.leader_epoch_of(partition.partition)});
                  },
              .load = std::bind_front(&TransactionCoordinator::load, this),
              .on_loaded =
                  [this](const TopicPartition&, LeaderEpoch, Shard& shard) {
                    for (const auto& [id, entry] : shard) {
                      const auto& state = entry.state;
                      if (state.is_preparing()) {
                        node_.probe(txn_loaded_while_preparing);
                        node_.record(TransactionMarkerRepeated{id, state.producer_id, state.epoch});
                      }
                      take_effect(id, state);
                    }
                  },
              .on_unload = [](const TopicPartition&, LeaderEpoch, Shard&) {}}) {}

void TransactionCoordinator::on_leadership(const TopicPartition& partition, LeaderEpoch epoch,
                                           bool leads) {
  if (partition.topic != transactions_topic) return;
  if (!std::exchange(is_started_, true)) start();
  // Under KRaft a re-elected leader loads again. With ZooKeeper it keeps its state and its coordinator epoch (K-TXN-20).
  if (!leads || config_.release.features.kraft) topic_.on_leadership(partition, epoch, false);
  if (leads) topic_.on_leadership(partition, epoch, true);
}

void TransactionCoordinator::start() {
  node_.spawn("transaction-loader", [this] { topic_.load_for_ever(); });
  node_.spawn("transaction-timeouts", [this] {
    while (true) {
      node_.sleep_for(config_.transactions.timeout_check_interval);
      for (const auto& id : ids()) {
        const auto entry = find(id);
        if (entry && rules_for(**entry).has_timed_out())
          node_.spawn("abort-transaction", [this, id] { abort_if_timed_out(id); });
      }
    }
  });
  node_.spawn("transaction-expiry", [this] {
    while (true) {
      node_.sleep_for(config_.transactions.expiration_check_interval);
      for (const auto& id : ids()) expire_if_unused(id);
    }
  });
}

std::optional<TransactionCoordinator::Shard> TransactionCoordinator::load(
    const TopicPartition& partition, const IsWanted& is_wanted) {
  Shard shard;
  const auto take = [&shard](const Record& record, Offset) -> Outcome<> {
    auto entry = read_transaction_record(record);
    if (!entry) return entry.error();
    shard.erase(entry->id);
    if (auto& state = entry->state) shard[entry->id].state = std::move(*state);
    return {};
  };
  const Partition* hosted = replicas_.hosted(partition);
  if (hosted == nullptr || !read_records(node_, &hosted->log(), is_wanted, take))
    return std::nullopt;
  return shard;
}

std::vector<std::string> TransactionCoordinator::ids() const {
  std::vector<std::string> all;
  topic_.for_each([&all](const Term&, const Shard& shard) {
    for (const auto& entry : shard) all.push_back(entry.first);
  });
  return all;
}

std::int32_t TransactionCoordinator::partition_of(const std::string& id) const {
  return transaction_partition(id, metadata_, config_).partition;
}

Outcome<TransactionCoordinator::Entry*> TransactionCoordinator::find(const std::string& id) {
  if (id.empty()) return Error{ErrorCode::invalid_request};
  const auto partition = partition_of(id);
  if (const auto error = topic_.check(partition); error != ErrorCode::none) return Error{error};
  auto& shard = topic_.at(partition);
  const auto found = shard.find(id);
  if (found == shard.end() || found->second.state.producer_id == no_producer_id)
    return Error{ErrorCode::invalid_producer_id_mapping};
  return &found->second;
}

Outcome<ProducerId> TransactionCoordinator::fresh_id_for(const std::string& id, bool may_be_new) {
  const auto entry = find(id);
  if (!entry && !(may_be_new && entry.is(ErrorCode::invalid_producer_id_mapping)))
    return entry.error();
  if (entry && !(*entry)->state.is_exhausted()) return no_producer_id;
  if (entry) node_.probe(txn_epoch_exhausted);
  const auto fresh = producer_ids_.handle({});
  if (fresh.error_code != ErrorCode::none) return Error{fresh.error_code};
  return fresh.producer_id;
}

TransactionRules TransactionCoordinator::rules_for(const Entry& entry, ProducerId fresh_id) const {
  return {.state = entry.state,
          .is_pending = entry.is_pending,
          .now = now(),
          .cluster_has_v2 = config_.release.features.transaction_version >= 2,
          .fresh_id = fresh_id,
          .checks_epoch_first = node_.has(epoch_before_pending),
          .bumps_twice = node_.has(fence_bumps_twice)};
}

// ---- requests ----

InitProducerIdResponse TransactionCoordinator::init(const std::string& id,
                                                    const InitProducerIdRequest& request) {
  if (id.empty() ||
      (request.producer_id == no_producer_id) != (request.producer_epoch == no_producer_epoch))
    return {.error_code = ErrorCode::invalid_request};
  if (request.transaction_timeout_ms <= 0 ||
      request.transaction_timeout_ms * 1ms > config_.transactions.max_timeout)
    return {.error_code = ErrorCode::invalid_transaction_timeout};
  const auto fresh = fresh_id_for(id, true);
  if (!fresh) return {.error_code = fresh.error().code};
  if (const auto error = topic_.check(partition_of(id)); error != ErrorCode::none)
    return {.error_code = error};
  const auto rules = rules_for(topic_.at(partition_of(id))[id], *fresh);
  auto step =
      rules.init({request.producer_id, request.producer_epoch}, request.transaction_timeout_ms);
  if (!step.next) return {.error_code = step.error};
  if (rules.state.producer_id == no_producer_id && node_.buggify(epoch_near_limit))
    step.next->epoch = ProducerEpoch(INT16_MAX - 3);
  if (step.next->is_preparing())
    node_.record(TransactionAbortForced{id, step.next->producer_id, false});
  if (const auto error = perform(id, step); error != ErrorCode::none) return {.error_code = error};
  return {.producer_id = step.next->producer_id, .producer_epoch = step.next->epoch};
}

ErrorCode TransactionCoordinator::add(const std::string& id, ProducerIdentity producer,
                                      const std::set<TopicPartition>& partitions) {
  const auto entry = find(id);
  return entry ? perform(id, rules_for(**entry).add(producer, partitions)) : entry.error().code;
}

ErrorCode TransactionCoordinator::verify(const std::string& id, ProducerIdentity producer,
                                         const TopicPartition& partition) {
  const auto entry = find(id);
  if (!entry) return entry.error().code;
  auto rules = rules_for(**entry);
  rules.is_pending = false;  // another partition is usually being added
  if (const auto error = rules.admit(producer); error != ErrorCode::none) return error;
  if (rules.state.partitions.contains(partition)) return ErrorCode::none;
  return config_.release.is_kafka_4() ? ErrorCode::transaction_abortable
                                      : ErrorCode::invalid_txn_state;
}

EndTxnResponse TransactionCoordinator::end(const EndTxnRequest& request, bool is_v2) {
  const std::string& id = request.transactional_id;
  const auto fresh = fresh_id_for(id, false);
  if (!fresh) return {.error_code = fresh.error().code};
  const auto entry = find(id);
  if (!entry) return {.error_code = entry.error().code};
  const auto rules = rules_for(**entry, *fresh);
  const ProducerIdentity producer{request.producer_id, request.producer_epoch};
  const auto step =
      is_v2 ? rules.end_v2(producer, request.committed) : rules.end_v1(producer, request.committed);
  const auto after = step.next.value_or(rules.state);
  if (const auto error = perform(id, step); error != ErrorCode::none || !is_v2)
    return {.error_code = error};
  if (after.next_id != no_producer_id)
    return {.producer_id = after.next_id, .producer_epoch = ProducerEpoch(0)};
  return {.producer_id = after.producer_id, .producer_epoch = after.epoch};
}

// ---- transitions ----

ErrorCode TransactionCoordinator::perform(const std::string& id, const TransactionStep& step) {
  const auto error = step.next ? store(id, step.next) : ErrorCode::none;
  return error == ErrorCode::none ? step.error : error;
}

ErrorCode TransactionCoordinator::store(const std::string& id,
                                        const std::optional<TransactionState>& next) {
  const Term term = topic_.term_of(partition_of(id));
  topic_.at(term.partition).at(id).is_pending = true;
  const std::int16_t version = config_.release.features.transaction_version > 0 ? 1 : 0;
  const StoreMistakes mistakes{.does_not_wait = node_.has(state_before_replication)};
  const Duration timeout = mistakes.does_not_wait ? 0ms
                           : next                 ? next->timeout_ms * 1ms
                                                  : config_.request_timeout;
  const auto appended =
      topic_.append(term, {transaction_record(id, next, version, now())}, timeout);
  node_.yield(between_state_write_and_use);
  if (!appended) node_.probe(txn_store_failed);
  if (topic_.find(term) == nullptr) {
    node_.probe(txn_unloaded_while_storing);
    return ErrorCode::not_coordinator;
  }
  auto& shard = topic_.at(term.partition);
  shard.at(id).is_pending = false;
  if (appended.is(ErrorCode::not_leader_or_follower) || appended.is(ErrorCode::kafka_storage_error))
    return ErrorCode::not_coordinator;
  if (!appended && !(mistakes.does_not_wait && appended.is(ErrorCode::request_timed_out)))
    return is_retriable(appended.error().code) ? ErrorCode::coordinator_not_available
                                               : ErrorCode::unknown_server_error;
  if (next) {
    auto& state = shard.at(id).state;
    const auto started = std::exchange(state, *next).started;
    // InitProducerId of Kafka 3.7 resets the start time only in the log.
    if (state.phase == TransactionPhase::empty && !config_.release.is_kafka_4())
      state.started = started;
    take_effect(id, *next);
  } else {
    shard.erase(id);
  }
  return ErrorCode::none;
}

void TransactionCoordinator::take_effect(const std::string& id, const TransactionState& state) {
  if (!find(id)) return;  // the topic has grown, and the id hashes elsewhere
  node_.record(TransactionStateChanged{id,
                                       config_.broker_id,
                                       state.producer_id,
                                       state.epoch,
                                       std::string(name_of(state.phase)),
                                       {state.partitions.begin(), state.partitions.end()},
                                       topic_.term_of(partition_of(id)).loaded_in});
  if (!state.is_preparing()) return;
  node_.spawn("transaction-markers", [this, term = topic_.term_of(partition_of(id)), id, state] {
    complete(term, id, state);
  });
}

void TransactionCoordinator::complete(Term term, const std::string& id,
                                      const TransactionState& state) {
  const auto is_wanted = [&] {
    return topic_.find(term) != nullptr && partition_of(id) == term.partition;
  };
  node_.yield(before_markers);
  if (!markers_.send(id, state, term.loaded_in, is_wanted))
    return node_.probe(txn_markers_abandoned);
  node_.yield(between_markers_and_completion);
  while (is_wanted() && store(id, rules_for({state}).completed()) != ErrorCode::none)
    node_.sleep_for(100ms);
}

void TransactionCoordinator::abort_if_timed_out(const std::string& id) {
  const auto fresh = fresh_id_for(id, false);
  const auto entry = find(id);
  if (!fresh || !entry) return;
  const auto rules = rules_for(**entry, *fresh);
  const TimeoutMistakes mistakes{.never_aborts = node_.has(timeout_ignored)};
  if (!rules.has_timed_out() || mistakes.never_aborts) return;
  node_.record(TransactionAbortForced{id, rules.state.producer_id, true});
  (void)store(id, rules.fenced());  // the next scan tries again
}

void TransactionCoordinator::expire_if_unused(const std::string& id) {
  const auto entry = find(id);
  if (!entry || (*entry)->is_pending) return;
  const auto& state = (*entry)->state;
  if (state.phase == TransactionPhase::ongoing || state.is_preparing()) return;
  if ((now() - state.updated) * 1ms >= config_.transactions.id_expiration)
    (void)store(id, std::nullopt);
}

}  // namespace logquake::kafka
