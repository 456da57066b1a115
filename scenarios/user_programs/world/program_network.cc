#include "scenarios/user_programs/world/program_network.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "models/connect/registry/schema_registry.h"
#include "sim/injector.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

ProgramNetwork::ProgramNetwork(sim::Simulation& simulation)
    : simulation_(simulation), machines_(std::make_shared<std::map<sim::NodeId, Machine>>()) {
  simulation.trace().subscribe_selective([machines = machines_](const sim::TraceEvent& event) {
    event.subscribe_to<sim::NodeStarted, sim::NodeCrashed, sim::NodeLostPower>();
    if (event.as<sim::NodeStarted>() != nullptr) (*machines)[event.node].has_power = true;
    if (event.as<sim::NodeCrashed>() != nullptr) ++(*machines)[event.node].deaths;
    if (event.as<sim::NodeLostPower>() == nullptr) return;
    auto& machine = (*machines)[event.node];
    machine = {machine.deaths + 1, false};
  });
}

sim::Address ProgramNetwork::route(sim::Node& from, const AddressBook::Destination& to) {
  if (to.address.host == connect::registry_node) {
    if (!registry_ready_ && simulation_.find_node(connect::registry_node) == nullptr) {
      registry_ready_ = simulation_.now() + 200ms;  // chosen: it opens and syncs one file
      simulation_.after(0s, [&simulation = simulation_] {
        simulation.add_node(connect::registry_node, connect::run_schema_registry,
                            {.group = "registry"});
      });
    }
    if (registry_ready_ && simulation_.now() < *registry_ready_)
      from.sleep_for(*registry_ready_ - simulation_.now());
  }
  if (to.service == nullptr) return to.address;
  std::vector<std::string> listening;
  auto refusing = to.address.host;  // one with power, if any
  for (const auto& machine : to.service->machines) {
    if (open_ports_[machine].contains(to.address.port)) listening.push_back(machine);
    if ((*machines_)[simulation_.node(machine).id()].has_power) refusing = machine;
  }
  return {listening.empty() ? refusing : from.random().pick(listening), to.address.port};
}

ProgramNetwork::Peer ProgramNetwork::peer_at(const std::string& host) const {
  // A failover moves a host name to another machine.
  const auto& roles = simulation_.injector().roles();
  const auto role = roles.find("host");
  const auto moved = role == roles.end() ? std::vector<sim::NodeId>() : role->second(host);
  const auto node = moved.empty() ? simulation_.node(host).id() : moved.front();
  const auto& machine = (*machines_)[node];
  // A paused listener may accept a connection whose client has lost power since.
  return {node, machine.deaths - (machine.has_power ? 0 : 1)};
}

PeerReply ProgramNetwork::reply_of(const Peer& peer, sim::NodeId from) const {
  const auto& machine = (*machines_)[peer.node];
  if (!machine.has_power || is_blocked(from, peer.node) || is_blocked(peer.node, from))
    return PeerReply::silence;
  return machine.deaths == peer.deaths ? PeerReply::acknowledgement : PeerReply::reset;
}

bool ProgramNetwork::is_blocked(sim::NodeId from, sim::NodeId to) const {
  return std::ranges::count(simulation_.network().blocked(), std::pair(from, to)) != 0;
}

std::optional<Duration> ProgramNetwork::take_delay(const std::string& machine,
                                                   const std::string& peer) {
  const auto delay = std::ranges::find_if(delays_, [&](const RequestDelay& each) {
    return each.machine == machine && (each.peer.empty() || each.peer == peer);
  });
  if (delay == delays_.end()) return std::nullopt;
  const auto length = delay->length;
  delays_.erase(delay);
  return length;
}

}  // namespace logquake::scenario
