#include "conformance/kafka/session.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <vector>

#include "models/protocol/admin.h"
#include "models/protocol/alter_configs.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/group_deletion.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/internal_topics.h"
#include "models/protocol/list_offsets.h"
#include "models/protocol/partition_reassignments.h"
#include "models/protocol/transaction_admin.h"
#include "models/protocol/wire/frame.h"

namespace logquake::kafka::conformance {

namespace {

// One for each partition of an internal topic. No step uses them.
constexpr std::array probe_keys{"0", "1", "2"};

}  // namespace

Asked Session::send(BrokerId broker, ApiKey key, sim::Payload body, int lane, std::int16_t newest) {
  auto& link = links_[{broker, lane}];
  if (!link) until("a broker listens", [&] { return (link = platform_.dial(broker)) != nullptr; });
  const auto version = std::min(newest, release_.handled_versions(key).value().max);
  Asked asked{link.get(), key, version,
              format("b{} {}{} {}", broker, name_of(key),
                     newest == INT16_MAX ? "" : format(" v{}", version),
                     transcript_.text_of(body.fields()))};
  link->send(
      wire::encode_request({key, CorrelationId(1), "player", std::move(body), version}).value());
  return asked;
}

std::optional<sim::Payload> Session::await(const Asked& asked) {
  const auto frame = asked.link->receive();
  if (!frame) return std::nullopt;
  return wire::decode_response(*frame, asked.key, asked.version).value().body;
}

void Session::until(std::string_view what, const std::function<bool()>& holds) {
  Duration waited{};
  for (Duration pause = 1ms; !holds(); pause = std::min<Duration>(pause * 2, 100ms)) {
    if (waited > 180s) throw std::runtime_error(format("timed out waiting until {}", what));
    platform_.wait(pause);
    waited += pause;
  }
}

BrokerId Session::any_live() {
  return *std::next(live_.begin(), random_.between(0, std::ssize(live_) - 1));
}

TopicPartition Session::any_partition() {
  std::vector<TopicPartition> own;
  for (const auto& [id, state] : partitions_) {
    if (!is_internal(id.topic)) own.push_back(id);
  }
  if (own.empty() || once_in(50)) return {"nothing", 0};
  auto partition = random_.pick(own);
  if (once_in(50)) partition.partition = 99;
  return partition;
}

BrokerId Session::broker_for(const TopicPartition& partition) {
  const auto known = partitions_.find(partition);
  if (known == partitions_.end() || known->second.leader_id == no_broker || once_in(20))
    return any_live();
  return known->second.leader_id;
}

LeaderEpoch Session::epoch_for(const TopicPartition& partition) {
  const auto known = partitions_.find(partition);
  if (known == partitions_.end() || once_in(2)) return no_leader_epoch;
  const auto epoch = known->second.leader_epoch;
  if (!once_in(6)) return epoch;
  return once_in(2) ? epoch + 1 : epoch - 1;
}

BrokerId Session::coordinator(std::string_view topic, std::string_view key) const {
  return partitions_.at({std::string(topic), partition_of_group(key, probe_keys.size())}).leader_id;
}

void Session::start_all() {
  for (BrokerId broker(1); broker.value() <= broker_count; ++broker) {
    platform_.start(broker);
    live_.insert(broker);
    // A KRaft node serves nothing until a majority runs.
    if (!is_kafka_4() || live_.size() == broker_count) come_to_rest();
  }
}

void Session::start(BrokerId broker) {
  platform_.start(broker);
  live_.insert(broker);
  come_to_rest();
}

void Session::end(BrokerId broker, bool in_order) {
  platform_.wait(1s);  // followers hear of the last high watermark
  std::erase_if(links_, [broker](const auto& link) { return link.first.first == broker; });
  if (in_order) {
    platform_.stop(broker);
  } else {
    platform_.kill(broker);
  }
  live_.erase(broker);
  come_to_rest();
}

void Session::come_to_rest() {
  until("the cluster is at rest", [this] {
    if (!do_all_agree()) return false;
    // The controller answers this in its turn: it has then ordered all that follows from before.
    if (!look(controller(), ListPartitionReassignmentsRequest{}).topics.empty()) return false;
    await_metadata();
    const auto before = partitions_;
    platform_.wait(100ms);
    return do_all_agree() && partitions_ == before && are_roles_taken() &&
           are_coordinators_loaded();
  });
}

// KRaft brokers apply the metadata log after the controller has responded. A broker that shows the second of two further changes has applied everything before the first.
void Session::await_metadata() {
  const std::string topic(offsets_topic);
  if (!is_kafka_4() || !partitions_.contains({topic, 0})) return;
  const std::vector<std::string> keys{"delete.retention.ms"};
  for (int round = 0; round < 2; ++round) {
    const auto value = std::to_string(86'400'000 + ++barriers_);
    const IncrementalAlterConfigsRequest change{
        {{ConfigResourceType::topic, topic, {{keys[0], ConfigOperation::set, value}}}}};
    until("the controller takes a change",
          [&] { return look(controller(), change).responses.at(0).error_code == ErrorCode::none; });
    for (const BrokerId broker : live_) {
      until("a broker has the newest metadata", [&] {
        return look(broker, DescribeConfigsRequest{{{ConfigResourceType::topic, topic, keys}}})
                   .results.at(0)
                   .configs.at(0)
                   .value == value;
      });
    }
  }
}

// A write operation without records waits for all earlier ones (K-GRP-42).
void Session::await_group_writes() {
  if (!is_kafka_4()) return;
  for (const char* key : probe_keys)
    look(coordinator(offsets_topic, key), DeleteGroupsRequest{{key}});
}

bool Session::are_coordinators_loaded() {
  for (const auto& [id, state] : partitions_) {
    if (id.topic != offsets_topic && id.topic != transactions_topic) continue;
    const std::string key = probe_keys.at(static_cast<std::size_t>(id.partition));
    for (const BrokerId broker : live_) {
      const auto error = id.topic == offsets_topic
                             ? look(broker, OffsetFetchRequest{key}).error_code
                             : look(broker, DescribeTransactionsRequest{{key}})
                                   .transaction_states.at(0)
                                   .error_code;
      const bool serves =
          error == ErrorCode::none || error == ErrorCode::transactional_id_not_found;
      if (serves != (broker == state.leader_id)) return false;
    }
  }
  return true;
}

bool Session::do_all_agree() {
  for (const BrokerId broker : live_) {
    const auto metadata = look(broker, MetadataRequest{});
    if (metadata.brokers.size() != live_.size()) return false;
    std::map<TopicPartition, MetadataPartition> known;
    for (const auto& topic : metadata.topics) {
      for (const auto& partition : topic.partitions)
        known[{topic.name, partition.partition_index}] = partition;
    }
    if (broker != *live_.begin() && known != partitions_) return false;
    partitions_ = std::move(known);
  }
  return std::all_of(partitions_.begin(), partitions_.end(), [this](const auto& entry) {
    const MetadataPartition& state = entry.second;
    const auto is_live = [this](BrokerId id) { return live_.contains(id); };
    const auto present =
        std::count_if(state.replica_nodes.begin(), state.replica_nodes.end(), is_live);
    return present == 0 || (is_live(state.leader_id) && std::ssize(state.isr_nodes) == present &&
                            std::all_of(state.isr_nodes.begin(), state.isr_nodes.end(), is_live));
  });
}

bool Session::are_roles_taken() {
  for (const auto& [id, state] : partitions_) {
    for (const BrokerId replica : state.replica_nodes) {
      if (!live_.contains(replica)) continue;
      const ListOffsetsRequest request{
          .topics = {{id.topic, {{id.partition, state.leader_epoch, earliest_timestamp}}}}};
      const auto wanted =
          replica == state.leader_id ? ErrorCode::none : ErrorCode::not_leader_or_follower;
      if (look(replica, request).topics.at(0).partitions.at(0).error_code != wanted) return false;
    }
  }
  return std::all_of(live_.begin(), live_.end(), [this](BrokerId broker) {
    return look(broker, ListGroupsRequest{}).error_code == ErrorCode::none;
  });
}

}  // namespace logquake::kafka::conformance
