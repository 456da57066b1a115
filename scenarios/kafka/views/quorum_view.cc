#include "scenarios/kafka/views/quorum_view.h"

#include <algorithm>

#include "scenarios/common/nodes.h"
#include "sim/base/ascii.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

void QuorumView::on_fact(const sim::TraceEvent& event) {
  const auto running = [this](kafka::BrokerId id) -> Node& {
    nodes_[id].is_running = true;
    return nodes_[id];
  };
  if (const auto* applied = event.as<kafka::kraft::EntryCommitted>()) {
    auto& node = running(applied->id);
    node.applied_end = applied->offset + 1;
    node.epoch = std::max(node.epoch, applied->epoch);
  } else if (const auto* loaded = event.as<kafka::kraft::SnapshotLoaded>()) {
    running(loaded->id).applied_end = loaded->end;
  } else if (const auto* changed = event.as<kafka::kraft::MetadataChanged>()) {
    last_change_ = changed->offset;
  } else if (event.type->level < sim::Level::info) {
    return;
  } else if (const auto* role = event.as<kafka::kraft::RoleChanged>()) {
    running(role->id).role = role->role;
    nodes_[role->id].epoch = role->epoch;
  } else if (const auto* broker = event.as<kafka::kraft::BrokerStateChanged>()) {
    nodes_[broker->broker].registration = broker->to;
  } else if (const auto lost = machine_lost(event); !lost.empty()) {
    for (auto& [id, node] : nodes_) {
      if (broker_node(id) == lost) node = {node.role, node.epoch, 0, node.registration};
    }
  }
}

std::vector<Pending> QuorumView::pending(const std::set<std::string>& gone) const {
  std::vector<Pending> lines;
  for (const auto& [id, node] : nodes_) {
    const bool is_there = node.is_running && !gone.contains(broker_node(id));
    if (is_there && node.applied_end <= last_change_)
      lines.push_back({Phrase("{} lacks committed metadata", broker_node(id)), "K-INV-35"});
    if (node.registration.empty() || is_there == (node.registration == "unfenced")) continue;
    lines.push_back({Phrase("{} is {}, but the controller has it as {}", broker_node(id),
                            is_there ? "running" : "down", node.registration),
                     is_there ? "K-INV-88" : "K-INV-85"});
  }
  return lines;
}

std::map<std::string, PlatformState::QuorumMember> QuorumView::members() const {
  std::map<std::string, PlatformState::QuorumMember> members;
  for (const auto& [id, node] : nodes_)
    members[broker_node(id)] = {node.is_running ? lower_case(node.role) : "down", node.epoch};
  return members;
}

SightTable QuorumView::table() const {
  SightTable rows{"KRaft quorum", {"node", "id", "role", "epoch", "committed", "broker"}};
  for (const auto& [id, node] : nodes_)
    rows.rows.push_back(
        {{broker_node(id), format("{}", id), node.is_running ? node.role : "down",
          format("{}", node.epoch), format("{}", node.applied_end), node.registration},
         !node.is_running || node.registration == "fenced"});
  return rows;
}

}  // namespace logquake::scenario
