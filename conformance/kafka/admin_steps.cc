#include "conformance/kafka/admin_steps.h"

#include <algorithm>
#include <array>
#include <utility>

#include "models/protocol/admin.h"
#include "models/protocol/alter_configs.h"
#include "models/protocol/create_partitions.h"
#include "models/protocol/elect_leaders.h"
#include "models/protocol/internal_topics.h"
#include "models/protocol/partition_reassignments.h"

namespace logquake::kafka::conformance {
namespace {

constexpr std::size_t most_partitions = 16;
constexpr std::int32_t patience = 30'000;  // ms

struct Setting {
  const char* name;
  const char* value;
};
constexpr auto changeable = std::to_array<Setting>({{"max.message.bytes", "2000"},
                                                    {"max.message.bytes", "nonsense"},
                                                    {"compression.type", "gzip"},
                                                    {"compression.type", "uncompressed"},
                                                    {"compression.type", "zstd"},
                                                    {"no.such.setting", "1"}});

}  // namespace

void AdminSteps::begin() {
  session_.start_all();
  create_replicated(offsets_topic, 3);
}

void AdminSteps::create_replicated(std::string_view name, std::int32_t partitions) {
  CreatableTopic topic{.name = std::string(name)};
  if (is_internal(name)) topic.configs = {{"cleanup.policy", "compact"}};
  for (std::int32_t number = 0; number < partitions; ++number)
    topic.assignments.push_back({number, draw_replicas(3)});
  session_.look(session_.controller(), CreateTopicsRequest{{topic}, patience});
  session_.until("a topic exists", [&] {
    session_.come_to_rest();
    return session_.partitions().contains({topic.name, 0});
  });
}

std::vector<BrokerId> AdminSteps::draw_replicas(std::size_t count) {
  std::vector<BrokerId> brokers{BrokerId(1), BrokerId(2), BrokerId(3)};
  session_.random().shuffle(brokers);
  brokers.resize(count);
  return brokers;
}

std::size_t AdminSteps::replicas_of(const TopicPartition& partition) {
  const auto known = session_.partitions().find({partition.topic, 0});
  return known == session_.partitions().end() ? 1 : known->second.replica_nodes.size();
}

void AdminSteps::describe() {
  const auto topic = session_.any_partition().topic;
  const auto broker = session_.any_live();
  if (!session_.once_in(4)) {
    describe(broker, MetadataRequest{.topics = {{{topic}}}});
    return;
  }
  const std::vector<std::string> keys{"compression.type", "max.message.bytes",
                                      "min.insync.replicas"};
  session_.call(broker, DescribeConfigsRequest{{{ConfigResourceType::topic, topic, keys}}});
}

void AdminSteps::create_topic() {
  if (!are_all_up() || session_.partitions().size() >= most_partitions) return;
  auto& random = session_.random();
  CreatableTopic topic{.name = format("t{}", ++topics_made_)};
  const auto replicas = static_cast<std::size_t>(random.between(1, 3));
  if (replicas > 1 && session_.once_in(2)) {
    topic.name = format("safe{}", topics_made_);
    topic.configs.push_back({"min.insync.replicas", "2"});
  }
  if (session_.once_in(5)) topic.configs.push_back({"cleanup.policy", "compact"});
  for (auto number = static_cast<std::int32_t>(random.between(0, 1)); number >= 0; --number)
    topic.assignments.push_back({number, draw_replicas(replicas)});
  if (session_.once_in(8)) topic.name = session_.once_in(2) ? "no way" : std::string(offsets_topic);
  if (session_.once_in(10))
    topic = {.name = topic.name, .num_partitions = 1, .replication_factor = 4};
  const auto asked = session_.send(session_.once_in(10) ? BrokerId(2) : session_.controller(),
                                   CreateTopicsRequest{{topic}, patience});
  auto response = session_.await<CreateTopicsResponse>(asked);
  response.topics.at(0).configs.reset();  // three dozen; describe() asks for some
  session_.write(asked, response);
  session_.come_to_rest();
}

std::optional<std::string> AdminSteps::delete_topic() {
  if (!are_all_up() || session_.partitions().size() < most_partitions / 2) return std::nullopt;
  const auto topic = session_.any_partition().topic;
  session_.call(session_.controller(), DeleteTopicsRequest{{topic}, patience});
  session_.come_to_rest();
  return topic;
}

void AdminSteps::grow_topic() {
  if (!are_all_up() || session_.partitions().size() >= most_partitions) return;
  const auto partition = session_.any_partition();
  CreatePartitionsTopic wanted{partition.topic,
                               static_cast<std::int32_t>(session_.random().between(1, 4))};
  // A KRaft controller places replicas at random.
  if (session_.is_kafka_4() || session_.once_in(3))
    wanted.assignments = {{draw_replicas(replicas_of(partition))}};
  session_.call(session_.controller(), CreatePartitionsRequest{{wanted}, patience});
  session_.come_to_rest();
}

void AdminSteps::change_settings() {
  const auto topic = session_.any_partition().topic;
  const auto& [name, value] = session_.random().pick(changeable);
  IncrementallyAlterableConfig change{name, ConfigOperation::set, value};
  // The size of recompressed zstd batches is a known difference.
  if (session_.is_kafka_4() && change.value == "zstd") change.value = "producer";
  if (session_.once_in(3)) change = {name, ConfigOperation::remove};
  session_.call(session_.any_live(),
                IncrementalAlterConfigsRequest{{{ConfigResourceType::topic, topic, {change}}}});
  if (session_.is_kafka_4()) return session_.come_to_rest();
  session_.platform().wait(500ms);  // nothing tells when each broker obeys
}

void AdminSteps::elect() {
  const auto partition = session_.any_partition();
  session_.platform().wait(500ms);  // followers hear of the last high watermark
  session_.call(
      session_.controller(),
      ElectLeadersRequest{.topic_partitions = {{{partition.topic, {partition.partition}}}}});
  session_.come_to_rest();
}

void AdminSteps::move() {
  if (!are_all_up()) return;
  const auto partition = session_.any_partition();
  ReassignablePartition target{partition.partition};
  if (!session_.once_in(8)) target.replicas = draw_replicas(replicas_of(partition));
  session_.call(session_.controller(),
                AlterPartitionReassignmentsRequest{.topics = {{partition.topic, {target}}}});
  session_.come_to_rest();
}

void AdminSteps::end_or_start_broker() {
  if (!are_all_up()) return start(BrokerId(session_.live().contains(BrokerId(2)) ? 3 : 2));
  const BrokerId broker(static_cast<std::int32_t>(session_.random().between(2, broker_count)));
  end(broker, session_.once_in(2));
}

void AdminSteps::fail_in_turn(int turn) {
  const int round = turn / 2;
  const BrokerId broker(session_.is_kafka_4() ? 1 + round % 3 : 2 + round % 2);
  if (turn % 2 == 1) return start(broker);
  end(broker, round >= broker_count);
}

void AdminSteps::end(BrokerId broker, bool in_order) {
  session_.transcript().add(format("b{} is {}", broker, in_order ? "stopped" : "killed"));
  session_.end(broker, in_order);
  describe(session_.controller(), {});
}

void AdminSteps::start(BrokerId broker) {
  session_.transcript().add(format("b{} is started", broker));
  session_.start(broker);
  describe(session_.controller(), {});
}

void AdminSteps::describe(BrokerId broker, const MetadataRequest& request) {
  const auto asked = session_.send(broker, request);
  auto response = session_.await<MetadataResponse>(asked);
  if (session_.is_kafka_4()) response.controller_id = {};  // a random broker
  session_.write(asked, response);
}

}  // namespace logquake::kafka::conformance
