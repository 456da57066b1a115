#include "harness/hunt/state_tracker.h"

#include <algorithm>

#include "harness/scenario/run_facts.h"
#include "sim/base/hash.h"

namespace logquake::scenario {
namespace {

/// Words with digits count alike: "leader 2, isr [2 1]" equals "leader 3, isr [3 2]", and differs
/// from "leader 3, isr [3]".
std::uint64_t shape_of_state(std::string_view text) {
  std::uint64_t shape = 0;
  while (!text.empty()) {
    const auto word = text.substr(0, text.find(' '));
    const bool has_digits = word.find_first_of("0123456789") != std::string_view::npos;
    shape = hash64(has_digits ? std::string_view("#") : word, shape);
    text.remove_prefix(std::min(word.size() + 1, text.size()));
  }
  return shape;
}

}  // namespace

void StateTracker::watch(sim::Simulation& simulation) {
  *this = {};
  simulation.trace().subscribe(
      [this, &simulation](const sim::TraceEvent& event) { on_fact(event, simulation); });
}

void StateTracker::on_fact(const sim::TraceEvent& event, sim::Simulation& simulation) {
  if (const auto* phase = event.as<PhaseBegan>()) is_in_load_ = phase->phase == "load";
  if (!is_in_load_) return;
  const auto kind = event.type->kind_hash;
  const int occurrence = ++occurrences_[kind];
  const bool is_important = event.type->level >= sim::Level::info;
  const auto now = event.at.time_since_epoch();
  if (is_important) outages_.on_fact(event, simulation);
  if (event.node_name.empty()) return;

  const auto reach = [&](std::uint64_t state, bool is_major) {
    if (!seen_.insert(state).second) return;
    states_.push_back(
        {state, is_major, event.id, now, event.kind(), occurrence, std::string(event.node_name)});
  };
  if (occurrence == 1) reach(kind, true);
  // Probes record no event, so the next event stands in for them.
  if (is_important || simulation.probes().size() != probes_seen_) {
    probes_seen_ = simulation.probes().size();
    for (const auto& [name, tally] : simulation.probes()) {
      if (tally.held > 0) reach(hash64(name), true);
    }
  }

  const auto& group = simulation.node(event.node).group();
  auto& node = nodes_[event.node_hash];
  if (node.group == 0) node.group = hash64(group);
  Fingerprint state;
  state.fold(node.group);
  state.fold(kind);
  // An older event says little about what the node is in the middle of.
  constexpr Duration recent = 100ms;
  state.fold(event.at - node.last_at <= recent ? node.last_kind : std::uint64_t{0});
  if (is_important) {
    const auto out = std::ranges::count_if(outages(), [&](const NodeOutage& outage) {
      return outage.to > now && outage.group == group;
    });
    state.fold(std::min<std::uint64_t>(static_cast<std::uint64_t>(out), 2));
    state.fold(shape_of_state(event.type->state(event.fact)));
    node.last_kind = kind;
    node.last_at = event.at;
  }
  reach(state.value(), false);
}

}  // namespace logquake::scenario
