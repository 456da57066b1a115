#include "scenarios/kafka/workloads/admin_actions.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "models/protocol/partition_limit.h"
#include "scenarios/common/nodes.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

template <class Outcome>
std::string told(const Outcome& outcome) {
  return outcome ? "done" : to_string(outcome.error());
}

std::string expected(std::string_view what, const std::string& found) {
  return format("expected {}, found \"{}\"", what, found);
}

constexpr std::string_view a_partition = "a partition, as \"orders-0\"";

kafka::ConfigChanges changes_in(const AdminOrder& order) {
  kafka::ConfigChanges changes;
  for (const auto& [name, value] : order.words)
    changes[name] = value.empty() ? std::nullopt : std::optional(value);
  return changes;
}

}  // namespace

std::string create_topic(kafka::Admin& admin, const AdminOrder& order) {
  kafka::NewTopic topic{.name = order.subject};
  for (const auto& [name, value] : order.words) {
    if (name == "partitions") {
      topic.partitions = parse_number<std::int32_t>(value).value_or(0);
    } else if (name == "replicas") {
      topic.replication = parse_number<std::int16_t>(value).value_or(0);
    } else {
      topic.configs[name] = value;
    }
  }
  return told(admin.create_topic(topic));
}

std::string delete_topic(kafka::Admin& admin, const AdminOrder& order) {
  return told(admin.delete_topic(order.subject));
}

std::string grow_topic(kafka::Admin& admin, const AdminOrder& order) {
  if (auto slip = slip_in("grow-topic", order)) return std::move(*slip);
  return told(
      admin.create_partitions(order.subject, *number_of<std::int32_t>(order, "partitions")));
}

std::string set_topic(kafka::Admin& admin, const AdminOrder& order) {
  return told(admin.alter_topic_configs(order.subject, changes_in(order)));
}

std::string set_brokers(kafka::Admin& admin, const AdminOrder& order) {
  if (auto slip = slip_in(set_brokers_action, order)) return std::move(*slip);
  return told(admin.alter_broker_configs(broker_of_node(order.subject), changes_in(order)));
}

std::string elect_leader(kafka::Admin& admin, const AdminOrder& order) {
  const auto partition = kafka::parse_topic_partition(order.subject);
  if (!partition) return expected(a_partition, order.subject);
  const auto type = order.words.contains("unclean") ? kafka::ElectionType::unclean
                                                    : kafka::ElectionType::preferred;
  return told(admin.elect_leader(type, *partition));
}

std::string move_partition(kafka::Admin& admin, const AdminOrder& order) {
  const auto partition = kafka::parse_topic_partition(order.subject);
  if (!partition) return expected(a_partition, order.subject);
  const auto found = order.words.find("to");
  if (found == order.words.end()) return told(admin.reassign(*partition, std::nullopt));
  std::vector<kafka::BrokerId> replicas;
  std::string_view left = found->second;
  while (!left.empty()) {
    const auto comma = std::min(left.find(','), left.size());
    const auto id = parse_number<std::int32_t>(left.substr(0, comma));
    if (!id) return expected("numbers of brokers, as \"to=2,3\"", found->second);
    replicas.emplace_back(*id);
    left.remove_prefix(std::min(comma + 1, left.size()));
  }
  return told(admin.reassign(*partition, replicas));
}

std::string delete_records(kafka::Admin& admin, const AdminOrder& order) {
  const auto partition = kafka::parse_topic_partition(order.subject);
  if (!partition) return expected(a_partition, order.subject);
  const kafka::Offset before(number_of<std::int64_t>(order, "before").value_or(-1));
  return told(admin.delete_records(*partition, before));
}

std::optional<std::string> slip_in(std::string_view action, const AdminOrder& order) {
  if (action == set_brokers_action && order.subject != "all" && !broker_of_node(order.subject))
    return expected("\"all\" or a broker", order.subject);
  if (action == "grow-topic" && !number_of<std::int32_t>(order, "partitions"))
    return "expected partitions=, and how many there are to be";
  if (number_of<std::int64_t>(order, "partitions") > kafka::partition_limit)
    return expected(format("at most {} partitions", kafka::partition_limit),
                    order.words.at("partitions"));
  // Those about one partition, and the one word that each takes.
  const std::string_view word = action == "elect-leader"          ? "unclean"
                                : action == move_partition_action ? "to"
                                : action == "delete-records"      ? "before"
                                                                  : "";
  if (word.empty()) return std::nullopt;
  if (!kafka::parse_topic_partition(order.subject)) return expected(a_partition, order.subject);
  for (const auto& [name, value] : order.words) {
    if (name != word) return expected(format("\"{}\" or nothing", word), name);
    if (name == "before" && !parse_number<std::int64_t>(value)) return expected("an offset", value);
  }
  return std::nullopt;
}

}  // namespace logquake::scenario
