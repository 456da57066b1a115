#include "scenarios/kafka/world/ailing_brokers.h"

#include "models/broker/storage_facts.h"
#include "models/cluster.h"
#include "scenarios/common/operator_plan.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "sim/base/phrase.h"
#include "sim/injector.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

void AilingBrokers::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<kafka::LogDirectoryFailed, kafka::TopicIdDiffers, sim::NodeStarted>();
  if (const auto* failed = event.as<kafka::LogDirectoryFailed>()) {
    ailments_[std::string(event.node_name)].line =
        Phrase("log directory {} of {} is offline", failed->directory, event.node_name);
  } else if (const auto* differs = event.as<kafka::TopicIdDiffers>()) {
    auto& ailment = ailments_[std::string(event.node_name)];
    ailment.line = differs->sentence();
    ailment.partition = differs->partition;
    ailment.wrong_ids.insert(differs->file);
  } else if (const auto* started = event.as<sim::NodeStarted>()) {
    ailments_.erase(started->node);
  }
}

std::vector<Pending> AilingBrokers::pending(const std::set<kafka::BrokerId>& gone) const {
  std::vector<Pending> all;
  for (const auto& [node, ailment] : ailments_) {
    if (!gone.contains(*broker_of_node(node)))
      all.push_back(
          {.line = ailment.line, .clause = "K-INV-80", .partition = to_string(ailment.partition)});
  }
  return all;
}

void AilingBrokers::treat(sim::Simulation& simulation, sim::Node& terminal) const {
  for (const auto& [name, ailment] : ailments_) {
    if (simulation.state_of(simulation.node(name).id()) != sim::Simulation::NodeState::up) continue;
    terminal.record(OperatorActed{std::string(stop_broker_action), name, "done"});
    simulation.after(Duration::zero(), [&simulation, name = name, files = ailment.wrong_ids] {
      sim::Node& node = simulation.node(name);
      if (simulation.state_of(node.id()) != sim::Simulation::NodeState::up) return;
      node.spawn("remove-topic-ids", [&node, files] {
        for (const auto& file : files) (void)node.disk().remove(file);
      });
      (void)simulation.injector().actions().at(std::string(stop_broker_action))(name);
    });
  }
}

}  // namespace logquake::scenario
