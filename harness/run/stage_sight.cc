#include "harness/run/stage_sight.h"

#include "harness/endpoint/facts.h"
#include "harness/run/state_reader.h"

namespace logquake::scenario {
namespace {

SightTable node_table(sim::Simulation& simulation, const Sight& of_world,
                      const std::map<std::string, std::string>& addresses) {
  std::map<std::string, std::string> problems;
  for (const auto& table : of_world) {
    if (table.title != unhealthy_nodes_title) continue;
    for (const auto& row : table.rows) problems[row.cells.front()] = row.cells.back();
  }
  std::map<sim::NodeId, std::size_t> unreachable;  // how many servers each node cannot send to
  for (const auto& [from, to] : simulation.network().blocked())
    unreachable[from] += addresses.count(simulation.node(to).name());
  SightTable nodes{"Machines", {"machine", "state", "address", "health"}};
  for (const auto id : simulation.nodes()) {
    const auto& name = simulation.node(id).name();
    const bool is_server = addresses.contains(name);
    if (!is_server && name != outside_node) continue;
    if (unreachable[id] > 0 && unreachable[id] + addresses.count(name) == addresses.size())
      problems.try_emplace(name, "isolated");
    const auto state = node_state_text(simulation, id);
    const auto health = state != "up" ? state : problems.contains(name) ? problems[name] : "ok";
    nodes.rows.push_back(
        {{name, state, is_server ? addresses.at(name) : "", health}, health != "ok"});
  }
  return nodes;
}

}  // namespace

Sight sight_of(const Stage& stage, const std::map<std::string, std::string>& addresses) {
  auto tables = stage.world().sight();
  auto nodes = node_table(stage.simulation(), tables, addresses);
  std::erase_if(tables, [](const auto& table) { return table.title == unhealthy_nodes_title; });
  tables.insert(tables.begin(), std::move(nodes));
  return tables;
}

}  // namespace logquake::scenario
