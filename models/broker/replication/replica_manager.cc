#include "models/broker/replication/replica_manager.h"

#include <algorithm>
#include <functional>
#include <mutex>
#include <utility>

#include "models/broker/facts.h"
#include "models/broker/replication/steps.h"
#include "models/broker/replication_defects.h"
#include "models/broker/replication_probes.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"
#include "sim/base/small_vector.h"
#include "sim/show_step.h"

namespace logquake::kafka {

namespace {

using Lock = std::lock_guard<sim::Mutex>;

PartitionState state_of(const LeaderAndIsrPartition& state) {
  return {.leader = state.leader,
          .leader_epoch = state.leader_epoch,
          .isr = state.isr,
          .replicas = state.replicas,
          .partition_epoch = state.partition_epoch};
}

}  // namespace

ReplicaManager::ReplicaManager(sim::Node& node, const BrokerConfig& config, LogManager& logs,
                               const MetadataImage& metadata, IsrWriter& isr_writer)
    : ReplicaManager(node, config, logs, metadata,
                     std::bind_front(&IsrWriter::submit, &isr_writer)) {}

ReplicaManager::ReplicaManager(sim::Node& node, const BrokerConfig& config, LogManager& logs,
                               const MetadataImage& metadata,
                               std::function<void(Partition&, const IsrProposal&)> propose)
    : node_(node),
      config_(config),
      logs_(logs),
      metadata_(metadata),
      context_{.node = node,
               .metadata = metadata,
               .self = BrokerId(config.broker_id),
               .rules = {.lag_time_max = config.replica_lag_time_max,
                         .min_insync_replicas = config.topic_defaults.min_insync_replicas,
                         .expand_needs_epoch_start = !node.has(no_epoch_start),
                         .waits_for_joiners = !node.has(joiners_do_not_count)},
               .truncates_to_high_watermark = node.has(truncate_to_high_watermark),
               .reads_past_stale_bound = node.has(read_past_stale_bound),
               .propose = std::move(propose),
               .save_recovery_points = [&logs] { return logs.checkpoint_recovery_points(); }},
      fetchers_(node, config),
      changing_roles_(node, "the turn to change roles") {}

void ReplicaManager::start() {
  node_.spawn("isr-lag-check", [this] { watch_lag(); });
}

void ReplicaManager::watch_lag() {
  while (true) {
    node_.sleep_for(config_.replica_lag_time_max / 2);
    for (Partition* partition : all_hosted()) partition->check_lag();  // does not block
  }
}

std::vector<Partition*> ReplicaManager::all_hosted() const {
  std::vector<Partition*> partitions;
  for (const auto key : context_.keys->all()) {
    if (const auto& partition = hosted_[key.value()]) partitions.push_back(partition.get());
  }
  return partitions;
}

Partition* ReplicaManager::hosted(const std::string& topic, std::int32_t partition) const {
  const auto key = context_.keys->find(topic, partition);
  return key ? hosted_[key->value()].get() : nullptr;
}

Outcome<Partition*> ReplicaManager::find_again(const Partition& known) {
  Partition* present = hosted_[known.key().value()].get();
  if (present != nullptr && !present->is_offline()) return present;
  return find(known.id());
}

Outcome<Partition*> ReplicaManager::find(const std::string& topic, std::int32_t partition) {
  if (Partition* known = hosted(topic, partition)) {
    if (known->is_offline()) return Error{ErrorCode::kafka_storage_error, to_string(known->id())};
    return known;
  }
  const TopicPartition id{topic, partition};
  if (logs_.is_offline(id)) return Error{ErrorCode::kafka_storage_error, to_string(id)};
  const bool exists = metadata_.partition(id) != nullptr;
  return Error{exists ? ErrorCode::not_leader_or_follower : ErrorCode::unknown_topic_or_partition,
               to_string(id)};
}

bool ReplicaManager::has_caught_up() const {
  const auto is_among = [this](const std::vector<BrokerId>& brokers) {
    return std::ranges::find(brokers, context_.self) != brokers.end();
  };
  bool shares_any = false;  // before the controller has told anything there is none
  for (const auto& [topic, entry] : metadata_.topics()) {
    for (const auto& [number, state] : entry.partitions) {
      if (state.replicas.size() < 2 || !is_among(state.replicas)) continue;
      shares_any = true;
      const Partition* known = hosted(topic, number);
      if (known == nullptr || !known->has_caught_up() || !is_among(state.isr)) return false;
    }
  }
  return shares_any;
}

// ---- waiting for replication ----

LOGQUAKE_HOT std::vector<ErrorCode> ReplicaManager::wait_for_acknowledgement(
    const std::vector<PendingAppend>& appends, Duration timeout) {
  PartitionWatch watch(node_);
  for (const auto& pending : appends) watch.add(*pending.partition);
  const Instant deadline = deadline_after(node_.now(), timeout);

  SmallVector<std::optional<ErrorCode>, 4> answers(appends.size());
  while (true) {
    bool all_answered = true;
    for (std::size_t i = 0; i < appends.size(); ++i) {
      if (!answers[i]) answers[i] = appends[i].partition->acknowledge(appends[i].append);
      all_answered = all_answered && answers[i];
    }
    const Duration left = deadline - node_.now();
    if (all_answered || left <= Duration::zero()) break;
    watch.wait(left);
  }
  std::vector<ErrorCode> errors;
  errors.reserve(answers.size());
  for (const auto& answer : answers) {
    if (!answer) node_.probe(produce_timed_out);
    if (answer == ErrorCode::not_enough_replicas_after_append) node_.probe(too_few_after_append);
    errors.push_back(answer.value_or(ErrorCode::request_timed_out));
  }
  return errors;
}

Outcome<Offset> ReplicaManager::append_and_wait(const TopicPartition& partition,
                                                const RecordData& records, Duration timeout,
                                                const AppendConditions& conditions) {
  const auto found = find(partition);
  if (!found) return found.error();
  auto append = (*found)->append(records, -1, AppendOrigin::coordinator, conditions);
  if (!append) return Error{append.error().code, append.error().message};
  const Offset base = append->appended.base_offset;
  const auto errors = wait_for_acknowledgement({{*found, std::move(*append)}}, timeout);
  if (errors.front() != ErrorCode::none) return Error{errors.front(), to_string(partition)};
  return base;
}

// ---- roles ----

Outcome<Partition*> ReplicaManager::get_or_create(const TopicPartition& partition,
                                                  const Uuid& topic_id,
                                                  std::optional<CurrentTopicConfig>& config) {
  if (Partition* known = hosted(partition)) return known;
  if (!config && logs_.find(partition) == nullptr) config = logs_.config_of(partition.topic);
  const auto log =
      config ? logs_.get_or_create_following(partition, *config) : logs_.get_or_create(partition);
  if (!log) return log.error();
  if (config_.features().stores_topic_ids) {
    if (const auto belongs = (*log)->belong_to(topic_id); !belongs) return belongs.error();
  }
  const std::size_t key = context_.keys->of(partition).value();
  if (key >= hosted_.size()) hosted_.resize(key + 1);
  auto& entry = hosted_[key];
  if (!entry) entry = std::make_unique<Partition>(context_, partition, topic_id, **log);
  show_step(node_,
            PartitionHosted{
                {}, *entry, config_.features().stores_topic_ids, config_.replica_lag_time_max});
  return entry.get();
}

LeaderAndIsrResponse ReplicaManager::apply(const LeaderAndIsrRequest& request) {
  const Lock lock(changing_roles_);
  LeaderAndIsrResponse response;
  // A newer controller may have been heard while this waited for its turn.
  if (request.controller_epoch < controller_epoch_) {
    response.error_code = ErrorCode::stale_controller_epoch;
    return response;
  }
  note_controller_epoch(request.controller_epoch);
  const auto ordered = node_.cause();
  for (const auto& topic : request.topic_states) {
    std::optional<CurrentTopicConfig> config;
    for (const auto& state : topic.partition_states) {
      node_.set_cause(ordered);  // not what was said of the partition before
      const auto error = apply_to(request, topic, state, config);
      response.partition_errors.push_back({topic.topic_name, state.partition_index, error});
    }
  }
  return response;
}

ErrorCode ReplicaManager::apply_to(const LeaderAndIsrRequest& request,
                                   const LeaderAndIsrTopic& topic,
                                   const LeaderAndIsrPartition& state,
                                   std::optional<CurrentTopicConfig>& config) {
  const TopicPartition id{topic.topic_name, state.partition_index};
  if (logs_.is_offline(id)) return ErrorCode::kafka_storage_error;
  if (Partition* known = hosted(id)) {
    if (known->topic_id() != topic.topic_id) return ErrorCode::inconsistent_topic_id;
    if (state.leader_epoch <= known->replica().leader_epoch())
      return ErrorCode::stale_controller_epoch;
  }
  if (std::ranges::find(state.replicas, context_.self) == state.replicas.end()) {
    return ErrorCode::unknown_topic_or_partition;
  }
  // For all it knows the log is there, and an empty one must not take its place.
  if (!state.is_new && logs_.is_any_offline() && logs_.find(id) == nullptr)
    return ErrorCode::kafka_storage_error;
  const auto partition = get_or_create(id, topic.topic_id, config);
  if (!partition) return partition.error().code;

  const auto live = std::ranges::find(request.live_leaders, state.leader, &LiveLeader::broker_id);
  if (live == request.live_leaders.end())
    return take_role(**partition, state_of(state), state.controller_epoch, nullptr);
  const BrokerEndpoint leader{live->host_name, live->port};
  return take_role(**partition, state_of(state), state.controller_epoch, &leader);
}

ErrorCode ReplicaManager::assume(const TopicPartition& id, const Uuid& topic_id,
                                 const PartitionState& state, const BrokerEndpoint* leader) {
  std::optional<CurrentTopicConfig> config;
  const auto partition = get_or_create(id, topic_id, config);
  if (!partition) return partition.error().code;
  if (state.leader_epoch > (*partition)->replica().leader_epoch())
    return take_role(**partition, state, {}, leader);
  (*partition)->update(state);
  return ErrorCode::none;
}

ErrorCode ReplicaManager::take_role(Partition& partition, const PartitionState& state,
                                    ControllerEpoch controller_epoch,
                                    const BrokerEndpoint* leader) {
  node_.yield(before_leadership);
  fetchers_.stop(partition.id());
  const bool leads = state.leader == context_.self;
  const auto applied =
      leads ? partition.lead(state, controller_epoch) : partition.follow(state, controller_epoch);
  if (!applied) return applied.error().code;
  if (!*applied) return ErrorCode::none;
  if (listener_) listener_(partition.id(), state.leader_epoch, leads);
  // A role change that was under way at the shutdown must not append to a closed log.
  if (!leads && leader != nullptr && !has_stopped_fetching_)
    fetchers_.follow(partition, state.leader_epoch, state.leader, *leader);
  return ErrorCode::none;
}

void ReplicaManager::stop_fetching() {
  has_stopped_fetching_ = true;
  for (const Partition* partition : all_hosted()) fetchers_.stop(partition->id());
}

void ReplicaManager::give_up_offline() {
  const Lock lock(changing_roles_);
  for (Partition* partition : all_hosted()) {
    if (!partition->is_offline()) continue;
    fetchers_.stop(partition->id());
    partition->stop(false);
  }
}

StopReplicaResponse ReplicaManager::apply(const StopReplicaRequest& request) {
  const Lock lock(changing_roles_);
  StopReplicaResponse response;
  if (request.controller_epoch < controller_epoch_) {
    response.error_code = ErrorCode::stale_controller_epoch;
    return response;
  }
  note_controller_epoch(request.controller_epoch);
  for (const auto& topic : request.topic_states) {
    for (const auto& order : topic.partition_states) {
      const auto error = stop({topic.topic_name, order.partition_index}, order);
      response.partition_errors.push_back({topic.topic_name, order.partition_index, error});
    }
  }
  return response;
}

ErrorCode ReplicaManager::stop(const TopicPartition& id, const StopReplicaPartition& order) {
  if (logs_.is_offline(id)) return ErrorCode::kafka_storage_error;
  Partition* partition = hosted(id);
  if (partition != nullptr) {
    const bool is_newer = order.leader_epoch == no_leader_epoch ||
                          order.leader_epoch == epoch_during_delete ||
                          order.leader_epoch >= partition->replica().leader_epoch();
    if (!is_newer) return ErrorCode::fenced_leader_epoch;
    fetchers_.stop(id);
    const auto epoch = partition->replica().leader_epoch();
    partition->stop(order.delete_partition);
    if (listener_) listener_(id, epoch, false);
  }
  if (!order.delete_partition) return ErrorCode::none;
  // Looked up anew: stopping may have blocked.
  if (const Partition* left = hosted(id)) gone_.push_back(std::move(hosted_[left->key().value()]));
  if (const auto removed = logs_.remove(id); !removed) return removed.error().code;
  return ErrorCode::none;
}

}  // namespace logquake::kafka
