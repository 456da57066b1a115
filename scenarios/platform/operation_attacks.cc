#include "scenarios/platform/operation_attacks.h"

#include <string>
#include <utility>

#include "harness/scenario/attack.h"
#include "scenarios/common/nodes.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// The operator runs the operations in their order, which takes about `length`. A process crash
/// keeps the page cache, so sound settings survive it at any moment.
Attack operation_attack(std::vector<sim::Invoke> operations, Duration length, int brokers) {
  const auto write = [operations = std::move(operations), length, brokers](AttackScript& script) {
    for (const auto& operation : operations) script.at(0s, operation);
    if (script.random.chance({1, 3})) return length;
    const auto victim =
        broker_node(kafka::BrokerId(static_cast<std::int32_t>(script.random.between(1, brokers))));
    script.at(script.span(10ms, length / 2), sim::ProcessCrash{victim});
    script.then(script.span(500ms, 5s), sim::Restart{victim});
    return length + 15s;
  };
  return {.write = write, .weight = 6, .exclusive_group = "broker"};
}

Attack exit_attack(std::string producer) {
  return {[producer = std::move(producer)](AttackScript& script) -> Duration {
    const bool flushes = script.random.chance({1, 2});
    script.at(script.span(10ms, 2s),
              sim::Invoke{"stop-producer", producer + (flushes ? " flush=1s" : "")});
    return 9s;
  }};
}

}  // namespace

void add_operation_attacks(const KafkaPlan& plan, std::vector<Attack>& attacks) {
  const auto brokers = plan.operations.brokers;
  const sim::Invoke spread{"reassign-topic", "all"};
  attacks.push_back(operation_attack({{"rolling-restart", ""}}, brokers * 8s, brokers));
  if (brokers > 1) attacks.push_back(operation_attack({spread}, 4s, brokers));
  if (plan.spare_brokers > 0) {
    const auto spare = broker_node(kafka::BrokerId(brokers + 1));
    attacks.push_back(operation_attack(
        {{"add-broker", spare}, spread, {"remove-broker", spare + " drain"}}, 15s, brokers));
  }
  for (std::size_t at = 1; at <= plan.produce.size(); ++at)
    attacks.push_back(exit_attack(format("producer-{}", at)));
}

}  // namespace logquake::scenario
