#include "scenarios/connect/world/misled_workers.h"

#include <utility>

#include "models/broker/facts.h"
#include "models/client/facts.h"
#include "scenarios/common/operator_plan.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

MisledWorkers::MisledWorkers(std::string config_topic, std::shared_ptr<const CleanHistory> history)
    : partition_{std::move(config_topic), 0}, history_(std::move(history)) {}

void MisledWorkers::on_fact(const sim::TraceEvent& event) {
  if (const auto* read = event.as<kafka::client::RecordDelivered>()) {
    if (event.node_name.starts_with("connect-") && read->partition == partition_)
      readers_[std::string(event.node_name)] = read->offset;
  } else if (const auto* leads = event.as<kafka::BecameLeader>()) {
    if (leads->partition != partition_ || loss() == nullptr) return;
    // The first leader with a loss may have other records in the place of the lost ones.
    const bool is_first = !std::exchange(has_lost_, true);
    for (const auto& [worker, last] : readers_) {
      if (is_first || last >= leads->epoch_start) misled_.insert(worker);
    }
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
