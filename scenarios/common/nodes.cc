#include "scenarios/common/nodes.h"

#include "models/protocol/controller_ids.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

std::string machine_name(TableReader& table, std::string_view key) {
  auto name = table.required_text(key);
  constexpr std::string_view legal =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-";
  constexpr std::size_t longest = 40;  // chosen: names of topics and tables are made of it
  if (table.has(key) &&
      (name.empty() || name.size() > longest || name.find_first_not_of(legal) != std::string::npos))
    table.fail_expected(key, Phrase("up to {} letters, digits and '-'", longest));
  return name;
}

void add_bystanders(FaultTargets& targets, const std::string& group, std::size_t count) {
  for (std::size_t number = 1; number <= count; ++number)
    targets.nodes.push_back(
        {format("{}-{}", group, number), group, {"network", "crash", "disk", "clock"}});
}

std::string broker_node(kafka::BrokerId broker) {
  if (broker > kafka::before_controller_ids)
    return format("controller-{}", broker - kafka::before_controller_ids);
  return "broker-" + std::to_string(broker.value());
}

std::optional<kafka::BrokerId> broker_of_node(std::string_view node) {
  constexpr std::string_view prefix = "broker-";
  if (!node.starts_with(prefix)) return std::nullopt;
  const auto number = parse_number<kafka::BrokerId::rep>(node.substr(prefix.size()));
  return number ? std::optional(kafka::BrokerId(*number)) : std::nullopt;
}

std::string machine_lost(const sim::TraceEvent& event) {
  if (const auto* crashed = event.as<sim::NodeCrashed>()) return crashed->node;
  if (const auto* dark = event.as<sim::NodeLostPower>()) return dark->node;
  if (const auto* exited = event.as<sim::NodeExited>()) return exited->node;
  return {};
}

}  // namespace logquake::scenario
