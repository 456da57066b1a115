#include "harness/hunt/outage_tracker.h"

#include <algorithm>

#include "sim/injector.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

void OutageTracker::on_fact(const sim::TraceEvent& event, sim::Simulation& simulation) {
  const auto now = event.at.time_since_epoch();
  if (const auto* struck = event.as<sim::FaultStruck>()) {
    const auto* step = sim::find_step(simulation.injector().plan(), static_cast<int>(struck->step));
    const auto* isolate = step == nullptr ? nullptr : std::get_if<sim::Isolate>(&step->what);
    if (isolate == nullptr) return;
    constexpr Duration until_healed = 8760h;  // the longest workload
    const auto lasting = isolate->duration > 0s ? isolate->duration : until_healed;
    for (const auto& node : struck->nodes)
      outages_.push_back({node, simulation.node(node).group(), now, now + lasting});
    return;
  }
  if (!event.kind().starts_with("node.") || event.node_name.empty()) return;
  const auto open = std::ranges::find_if(outages_, [&event](const NodeOutage& each) {
    return each.to == Duration::max() && each.node == event.node_name;
  });
  const bool is_up =
      event.as<sim::NodeStarted>() != nullptr || event.as<sim::NodeResumed>() != nullptr;
  if (is_up && open != outages_.end()) {
    open->to = now;
  } else if (!is_up && open == outages_.end()) {
    outages_.push_back({std::string(event.node_name), simulation.node(event.node).group(), now});
  }
}

}  // namespace logquake::scenario
