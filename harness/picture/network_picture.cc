#include "harness/picture/network_picture.h"

#include <algorithm>
#include <iterator>

#include "harness/scenario/run_facts.h"
#include "sim/network/network.h"
#include "sim/node.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

picture::Wire& wire_between(picture::Picture& picture, const std::string& one,
                            const std::string& other) {
  return picture.wires
      .try_emplace(picture::wire_key(one, other), std::min(one, other), std::max(one, other))
      .first->second;
}

}  // namespace

void NetworkPicture::on_event(const sim::TraceEvent& event) {
  event.subscribe_to<sim::NodeLostPower, sim::NodeStarted, PhaseBegan>();
  if (const auto* dark = event.as<sim::NodeLostPower>()) {
    powerless_.insert(dark->node);
  } else if (const auto* started = event.as<sim::NodeStarted>()) {
    powerless_.erase(started->node);
  } else if (const auto* began = event.as<PhaseBegan>(); began && began->phase == "healing") {
    most_nodes_ = simulation_.nodes().size();
  }
}

void NetworkPicture::begin(picture::Picture& picture) {
  using State = sim::Simulation::NodeState;
  for (const auto id : simulation_.nodes()) {
    if (picture.nodes.size() == most_nodes_) break;
    const auto& node = simulation_.node(id);
    const auto state = simulation_.state_of(id);
    picture.nodes[node.name()] = {.group = node.group(),
                                  .state = state == State::up                 ? "up"
                                           : state == State::paused           ? "frozen"
                                           : powerless_.contains(node.name()) ? "off"
                                                                              : "down"};
  }
  for (const auto& [one, other] : simulation_.network().connected()) {
    if (one != other) connections_.emplace(std::min(one, other), std::max(one, other));
  }
  const auto wire = [&](const auto& ends) -> picture::Wire& {
    return wire_between(picture, simulation_.node(ends.first).name(),
                        simulation_.node(ends.second).name());
  };
  for (const auto& ends : connections_) wire(ends).is_used = true;
  for (const auto& ends : simulation_.network().blocked()) wire(ends).is_cut = true;
}

void NetworkPicture::complete(picture::Picture& picture) {
  std::erase_if(picture.wires, [&picture](const auto& each) {
    return !picture.nodes.contains(each.second.one) || !picture.nodes.contains(each.second.other);
  });
  std::vector<std::string> names;
  for (const auto& [name, node] : picture.nodes) {
    for (const auto& earlier : names) {
      if (node.tier != picture::Tier::client && picture.nodes.at(earlier).tier == node.tier)
        wire_between(picture, earlier, name).is_used = true;
    }
    names.push_back(name);
    picture.outline += node.state;
    for (const auto& role : node.roles) picture.outline += name + role.text();
  }
  for (const auto& [key, wire] : picture.wires) picture.outline += wire.is_cut ? key : "";
  for (std::int32_t number = 0; const auto& side : sides_of(picture, std::move(names))) {
    for (const auto& name : side) picture.nodes.at(name).side = number;
    ++number;
  }
}

std::vector<std::vector<std::string>> sides_of(const picture::Picture& picture,
                                               std::vector<std::string> nodes) {
  std::vector<std::vector<std::string>> sides;
  while (!nodes.empty()) {
    auto& side = sides.emplace_back(1, nodes.front());
    nodes.erase(nodes.begin());
    for (std::size_t at = 0; at < side.size(); ++at) {
      const auto reached = std::stable_partition(nodes.begin(), nodes.end(), [&](const auto& node) {
        return picture::is_cut(picture, side[at], node);
      });
      std::move(reached, nodes.end(), std::back_inserter(side));
      nodes.erase(reached, nodes.end());
    }
    std::ranges::sort(side);
  }
  std::ranges::stable_sort(sides, std::ranges::greater(),
                           [](const auto& side) { return side.size(); });
  return sides;
}

}  // namespace logquake::scenario
