#include "harness/campaign/outage_tracker.h"

#include <algorithm>

#include "sim/base/contains.h"
#include "sim/injector.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

void OutageTracker::on_fact(const sim::TraceEvent& event, Duration now,
                            sim::Simulation& simulation) {
  if (const auto* struck = event.as<sim::FaultStruck>()) {
    const auto* step = sim::find_step(simulation.injector().plan(), static_cast<int>(struck->step));
    if (step == nullptr) return;
    for (const auto& node : struck->nodes) on_fault(step->what, simulation.node(node), now);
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
    --open_;
  } else if (!is_up && open == outages_.end()) {
    outages_.push_back({std::string(event.node_name), simulation.node(event.node).group(), now});
    ++open_;
  }
}

void OutageTracker::on_fault(const sim::Fault& fault, const sim::Node& victim, Duration now) {
  const bool isolates = std::holds_alternative<sim::Isolate>(fault);
  if (!isolates && !std::holds_alternative<sim::Pause>(fault)) return;
  constexpr Duration until_healed = 8760h;  // the longest workload
  const auto lasting = sim::duration_of(fault).value_or(0s);
  const NodeOutage outage{victim.name(), victim.group(), now,
                          now + (lasting > 0s ? lasting : until_healed)};
  if (isolates) {
    outages_.push_back(outage);
    isolated_until_ = std::max(isolated_until_, outage.to);
  }
  for (const auto& role : roles_) {
    if (contains(victim.simulation().injector().resolve(role), victim.id()))
      vacant_.push_back({role, victim.id(), outage});
  }
}

void OutageTracker::poll_roles(Duration now, sim::Simulation& simulation) {
  if (vacant_.empty() || now < next_poll_) return;
  next_poll_ = now + 50ms;
  std::erase_if(vacant_, [&](const VacantRole& vacant) {
    if (now > vacant.outage.to) return true;
    const auto holders = simulation.injector().resolve(vacant.role);
    if (holders.empty() || contains(holders, vacant.holder)) return false;
    auto& longest = failovers_[vacant.outage.group];
    longest = std::max(longest, now - vacant.outage.from);
    return true;
  });
}

}  // namespace logquake::scenario
