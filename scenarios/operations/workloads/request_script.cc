#include "scenarios/operations/workloads/request_script.h"

#include <array>

#include "sim/base/contains.h"

namespace logquake::scenario::operations {

void RequestScript::to_broker(kafka::BrokerId broker) {
  auto& cluster = admin_.cluster();
  if (cluster.connection(broker) == nullptr) (void)cluster.refresh();
  connection_ = cluster.connection(broker);
  is_running_ = is_running_ && connection_ != nullptr;
}

void RequestScript::to_any_broker() {
  const auto id = caller.random.between(1, caller.platform.cluster.brokers);
  to_broker(kafka::BrokerId(static_cast<std::int32_t>(id)));
}

void RequestScript::to_coordinator(const std::string& key, kafka::CoordinatorKeyType type) {
  if (connection_ == nullptr) to_any_broker();
  const auto found = step(kafka::FindCoordinatorRequest{key, type});
  if (is_running_) to_broker(found.node_id);
}

kafka::LeaderEpoch RequestScript::to_leader() {
  if (connection_ == nullptr) to_any_broker();
  const std::vector<kafka::MetadataRequestTopic> wanted{{caller.plan.topic}};
  for (const auto& topic : step(kafka::MetadataRequest{wanted, false}).topics) {
    for (const auto& partition : topic.partitions) {
      if (partition.partition_index != 0) continue;
      to_broker(partition.leader_id);
      return partition.leader_epoch;
    }
  }
  is_running_ = false;
  return kafka::no_leader_epoch;
}

std::int16_t RequestScript::version_of(kafka::ApiKey api) const {
  return versions_.contains(api) ? versions_.at(api) : std::int16_t{-1};
}

bool RequestScript::should_repeat(kafka::ApiKey api, kafka::ErrorCode error, int attempt) {
  using enum kafka::ErrorCode;
  caller.ended(name_of(api), std::string(error == none ? "" : name_of(error)));
  last_error_ = error;
  constexpr int most_attempts = 5;  // chosen: markers take a few round trips
  if (error == concurrent_transactions && attempt < most_attempts) {
    caller.node.sleep_for(attempt * 5ms);
    return true;
  }
  // Kafka calls these retriable, but the scripts provoke them.
  constexpr std::array provoked{corrupt_message,
                                unknown_topic_or_partition,
                                fenced_leader_epoch,
                                unknown_leader_epoch,
                                unstable_offset_commit,
                                fetch_session_id_not_found,
                                invalid_fetch_session_epoch};
  if (kafka::is_retriable(error) && !contains(provoked, error)) is_running_ = false;
  return false;
}

kafka::ProduceRequest RequestScript::produce(const kafka::wire::BatchHeader& header) const {
  const auto name = to_bytes(caller.fresh_name());
  const kafka::Record record{caller.node.wall_clock().time_since_epoch() / 1ms, name, name};
  const kafka::RecordData batch(kafka::wire::encode_records(header, {record}));
  return {.acks = -1, .timeout_ms = 1000, .topic_data = {{caller.plan.topic, {{0, batch}}}}};
}

void send_requests(Caller& caller) {
  kafka::AdminCore admin(caller.node, kafka::parse_admin_config(caller.config()).value());
  std::vector scripts{classic_group_script, transaction_script, produce_script, fetch_script,
                      describe_script};
  if (caller.platform.cluster.release.features.consumer_groups)
    scripts.push_back(consumer_group_script);
  while (caller.next()) {
    RequestScript script(caller, admin);
    caller.random.pick(scripts)(script);
  }
}

}  // namespace logquake::scenario::operations
