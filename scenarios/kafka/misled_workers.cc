#include "scenarios/kafka/misled_workers.h"

#include <utility>

#include "models/broker/facts.h"
#include "models/client/facts.h"
#include "scenarios/kafka/kafka_actions.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

MisledWorkers::MisledWorkers(std::string config_topic, std::shared_ptr<const CleanHistory> history)
    : partition_(std::move(config_topic) + "-0"), history_(std::move(history)) {}

void MisledWorkers::on_fact(const sim::TraceEvent& event) {
  if (const auto* set = event.as<kafka::client::PositionSet>()) {
    if (event.node_name.starts_with("connect-") && to_string(set->partition) == partition_)
      readers_.emplace(event.node_name);
  } else if (const auto* leads = event.as<kafka::BecameLeader>()) {
    if (leads->partition == partition_ && loss() != nullptr) misled_ = readers_;
  } else if (const auto* started = event.as<sim::NodeStarted>()) {
    readers_.erase(started->node);
    misled_.erase(started->node);
  }
}

void MisledWorkers::treat(sim::Simulation& simulation, sim::Node& terminal) const {
  for (const std::string& name : misled_) {
    sim::Node& node = simulation.node(name);
    if (simulation.state_of(node.id()) != sim::Simulation::NodeState::up) continue;
    terminal.record(OperatorActed{"restart-worker", name, "done"});
    node.spawn("kill", [&node] { node.exit("killed, for its config topic has lost records"); });
  }
}

}  // namespace logquake::scenario
