#include "models/broker/zookeeper/zookeeper_schema.h"

#include <charconv>
#include <nlohmann/json.hpp>
#include <utility>

#include "sim/base/format.h"
#include "sim/base/json_text.h"
#include "sim/base/text.h"

namespace logquake::kafka::znode {

namespace {

using Json = nlohmann::ordered_json;
// An ordered object finds a key by linear search, and a topic has one key per partition.
using ParsedJson = nlohmann::json;

ParsedJson parse(std::string_view text) { return json_or_discarded<ParsedJson>(text); }

std::optional<std::int64_t> integer(const ParsedJson& json, const char* name) {
  const auto found = json.is_object() ? json.find(name) : json.end();
  if (found == json.end()) return std::nullopt;
  if (found->is_number_integer()) return found->get<std::int64_t>();
  if (!found->is_string()) return std::nullopt;
  return parse_number<std::int64_t>(found->get_ref<const std::string&>());
}

std::optional<std::string> string(const ParsedJson& json, const char* name) {
  const auto found = json.is_object() ? json.find(name) : json.end();
  if (found == json.end() || !found->is_string()) return std::nullopt;
  return found->get<std::string>();
}

template <class T>
T as(std::int64_t value) {
  return T(static_cast<typename T::rep>(value));
}

Json list_of(const std::vector<BrokerId>& brokers) {
  Json list = Json::array();
  for (const BrokerId broker : brokers) list.push_back(broker.value());
  return list;
}

std::optional<std::vector<BrokerId>> brokers_of(const ParsedJson& list) {
  if (!list.is_array()) return std::nullopt;
  std::vector<BrokerId> brokers_read;
  for (const auto& element : list) {
    if (!element.is_number_integer()) return std::nullopt;
    brokers_read.push_back(as<BrokerId>(element.get<std::int64_t>()));
  }
  return brokers_read;
}

/// Replicas by the number of their partition.
Json lists_of(const std::map<std::int32_t, Replicas>& lists) {
  Json json = Json::object();
  auto& members = json.get_ref<Json::object_t&>();  // the keys are distinct: no search is needed
  members.reserve(lists.size());
  for (const auto& [index, replicas] : lists)
    members.emplace_back(format("{}", index), list_of(replicas));
  return json;
}

bool read_lists(const ParsedJson& json, std::map<std::int32_t, Replicas>& lists) {
  if (!json.is_object()) return false;
  for (const auto& [key, list] : json.items()) {
    const auto index = parse_number<std::int32_t>(key);
    auto replicas = brokers_of(list);
    if (!index || !replicas) return false;
    lists[*index] = std::move(*replicas);
  }
  return true;
}

std::string millis(WallTime now) { return format("{}", unix_milliseconds(now)); }

// Reads exactly the layout of write_state(), without building a JSON document for each election.
std::optional<LeaderAndIsr> read_compact_state(std::string_view text) {
  const auto take = [&text]<class Number>(std::string_view before, Number& number) {
    if (!text.starts_with(before)) return false;
    std::int32_t value = 0;
    const auto* end = text.data() + text.size();
    const auto parsed = std::from_chars(text.data() + before.size(), end, value);
    if (parsed.ec != std::errc()) return false;
    number = Number(value);
    text = {parsed.ptr, end};
    return true;
  };
  LeaderAndIsr state{.version = 0};
  if (!take(R"({"controller_epoch":)", state.controller_epoch) ||
      !take(R"(,"leader":)", state.leader) ||
      !take(R"(,"version":1,"leader_epoch":)", state.leader_epoch))
    return std::nullopt;
  for (BrokerId member; take(state.isr.empty() ? R"(,"isr":[)" : ",", member);)
    state.isr.push_back(member);
  if (state.isr.empty() || text != "]}") return std::nullopt;
  return state;
}

}  // namespace

std::vector<std::string> persistent_paths() {
  return {"/cluster",
          "/consumers",
          "/brokers",
          "/brokers/ids",
          "/brokers/topics",
          "/config",
          "/config/changes",
          "/config/topics",
          "/config/clients",
          "/config/users",
          "/config/brokers",
          "/config/ips",
          "/admin",
          "/admin/delete_topics",
          "/brokers/seqid",
          "/isr_change_notification",
          "/log_dir_event_notification",
          "/latest_producer_id_block"};
}

std::string broker(BrokerId id) { return format("{}/{}", broker_ids, id); }
std::string topic(std::string_view topic) { return format("{}/{}", topics, topic); }
std::string partitions_of(std::string_view topic) {
  return format("{}/{}/partitions", topics, topic);
}
std::string partition(const TopicPartition& partition) {
  return format("{}/{}/partitions/{}", topics, partition.topic, partition.partition);
}
std::string partition_state(const TopicPartition& partition) {
  return znode::partition(partition) + "/state";
}
std::string topic_config(std::string_view topic) { return format("{}/{}", topic_configs, topic); }
std::string config(std::string_view entity) { return format("/config/{}", entity); }
std::string config_change(std::string_view child) { return format("{}/{}", config_changes, child); }
std::string deleted_topic(std::string_view topic) { return format("{}/{}", deleted_topics, topic); }
std::string isr_change(std::string_view child) { return format("{}/{}", isr_changes, child); }
std::string new_isr_change() { return format("{}/isr_change_", isr_changes); }
std::string new_config_change() { return format("{}/config_change_", config_changes); }

std::string write_broker(const BrokerEndpoint& endpoint, WallTime now) {
  Json json;
  json["features"] = Json::object();
  json["listener_security_protocol_map"] = {{"PLAINTEXT", "PLAINTEXT"}};
  json["endpoints"] = {format("PLAINTEXT://{}:{}", endpoint.host, endpoint.port)};
  if (!endpoint.rack.empty()) json["rack"] = endpoint.rack;
  json["jmx_port"] = -1;
  json["port"] = endpoint.port;
  json["host"] = endpoint.host;
  json["version"] = 5;
  json["timestamp"] = millis(now);
  return printed_json(json);
}

std::optional<BrokerEndpoint> read_broker(std::string_view text) {
  const auto json = parse(text);
  auto host = string(json, "host");
  const auto port = integer(json, "port");
  if (!host || !port) return std::nullopt;
  return BrokerEndpoint{std::move(*host), static_cast<std::int32_t>(*port),
                        string(json, "rack").value_or("")};
}

std::string write_controller(BrokerId id, WallTime now) {
  Json json;
  json["version"] = 2;
  json["brokerid"] = id.value();
  json["timestamp"] = millis(now);
  json["kraftControllerEpoch"] = -1;
  return printed_json(json);
}

std::optional<BrokerId> read_controller(std::string_view text) {
  const auto id = integer(parse(text), "brokerid");
  if (!id) return std::nullopt;
  return as<BrokerId>(*id);
}

std::optional<ControllerEpoch> read_controller_epoch(std::string_view text) {
  const auto epoch = parse_number<std::int32_t>(text);
  return epoch ? std::optional(ControllerEpoch(*epoch)) : std::nullopt;
}

std::string write_topic(const TopicAssignment& assignment) {
  Json json;
  json["removing_replicas"] = lists_of(assignment.removing);
  json["partitions"] = lists_of(assignment.partitions);
  json["topic_id"] = base64_of(assignment.topic_id);
  json["adding_replicas"] = lists_of(assignment.adding);
  json["version"] = 3;
  return printed_json(json);
}

std::optional<TopicAssignment> read_topic(std::string_view text) {
  const auto json = parse(text);
  if (!json.is_object() || !json.contains("partitions") || !json["partitions"].is_object())
    return std::nullopt;
  TopicAssignment assignment;
  if (const auto id = string(json, "topic_id")) assignment.topic_id = uuid_of(*id).value_or(Uuid{});
  if (!read_lists(json["partitions"], assignment.partitions)) return std::nullopt;
  for (const auto& [name, lists] : {std::pair{"adding_replicas", &assignment.adding},
                                    std::pair{"removing_replicas", &assignment.removing}}) {
    if (json.contains(name) && !read_lists(json[name], *lists)) return std::nullopt;
  }
  return assignment;
}

std::string write_state(const LeaderAndIsr& state) {
  std::string isr;
  for (const auto member : state.isr)
    isr.append(isr.empty() ? "" : ",").append(std::to_string(member.value()));
  return format(R"({{"controller_epoch":{},"leader":{},"version":1,"leader_epoch":{},"isr":[{}]}})",
                state.controller_epoch.value(), state.leader.value(), state.leader_epoch.value(),
                isr);
}

std::optional<LeaderAndIsr> read_state(std::string_view text) {
  if (auto state = read_compact_state(text)) return state;
  const auto json = parse(text);
  const auto elected_by = integer(json, "controller_epoch");
  const auto leader = integer(json, "leader");
  const auto leader_epoch = integer(json, "leader_epoch");
  if (!elected_by || !leader || !leader_epoch || !json.contains("isr")) return std::nullopt;
  auto isr = brokers_of(json["isr"]);
  if (!isr) return std::nullopt;
  return LeaderAndIsr{.leader = as<BrokerId>(*leader),
                      .leader_epoch = as<LeaderEpoch>(*leader_epoch),
                      .isr = std::move(*isr),
                      .controller_epoch = as<ControllerEpoch>(*elected_by),
                      .version = 0};
}

std::string write_isr_change(const std::vector<TopicPartition>& partitions) {
  Json json;
  json["version"] = 1;
  json["partitions"] = Json::array();
  for (const auto& changed : partitions) {
    json["partitions"].push_back(Json{{"topic", changed.topic}, {"partition", changed.partition}});
  }
  return printed_json(json);
}

std::vector<TopicPartition> read_isr_change(std::string_view text) {
  const auto json = parse(text);
  std::vector<TopicPartition> partitions;
  if (!json.is_object() || !json.contains("partitions") || !json["partitions"].is_array())
    return partitions;
  for (const auto& element : json["partitions"]) {
    auto name = string(element, "topic");
    const auto index = integer(element, "partition");
    if (name && index) partitions.push_back({std::move(*name), static_cast<std::int32_t>(*index)});
  }
  return partitions;
}

std::string write_directory_failure(BrokerId broker) {
  return printed_json(Json{{"version", 1}, {"broker", broker.value()}, {"event", 1}});
}

std::optional<BrokerId> read_directory_failure(std::string_view text) {
  const auto id = integer(parse(text), "broker");
  return id ? std::optional(as<BrokerId>(*id)) : std::nullopt;
}

std::string write_config(const std::map<std::string, std::string>& config) {
  Json json;
  json["version"] = 1;
  json["config"] = Json::object();
  for (const auto& [name, value] : config) json["config"][name] = value;
  return printed_json(json);
}

std::optional<std::map<std::string, std::string>> read_config(std::string_view text) {
  const auto json = parse(text);
  if (!json.is_object() || !json.contains("config") || !json["config"].is_object())
    return std::nullopt;
  std::map<std::string, std::string> config;
  for (const auto& [name, value] : json["config"].items()) {
    if (!value.is_string()) return std::nullopt;
    config[name] = value.get<std::string>();
  }
  return config;
}

std::string write_config_change(std::string_view entity_path) {
  Json json;
  json["version"] = 2;
  json["entity_path"] = entity_path;
  return printed_json(json);
}

std::optional<std::string> read_config_change(std::string_view text) {
  return string(parse(text), "entity_path");
}

std::string write_cluster_id(std::string_view id) {
  Json json;
  json["version"] = "1";
  json["id"] = id;
  return printed_json(json);
}

std::optional<std::string> read_cluster_id(std::string_view text) {
  return string(parse(text), "id");
}

std::string write_producer_ids(const ProducerIdBlock& block) {
  Json json;
  json["version"] = 1;
  json["broker"] = block.broker.value();
  json["block_start"] = format("{}", block.first);
  json["block_end"] = format("{}", block.last);
  return printed_json(json);
}

std::optional<ProducerIdBlock> read_producer_ids(std::string_view text) {
  const auto json = parse(text);
  const auto owner = integer(json, "broker");
  const auto first = integer(json, "block_start");
  const auto last = integer(json, "block_end");
  if (!owner || !first || !last) return std::nullopt;
  return ProducerIdBlock{as<BrokerId>(*owner), ProducerId(*first), ProducerId(*last)};
}

}  // namespace logquake::kafka::znode
