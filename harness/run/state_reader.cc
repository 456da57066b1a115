#include "harness/run/state_reader.h"

#include <algorithm>
#include <utility>

#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

namespace {

/// `state.partitions.at("typo")` must not look like a crash of the simulator.
Phrase problem_of(Invariant& invariant, const PlatformState& state) {
  try {
    return invariant.problem(state);
  } catch (const std::exception& thrown) {
    return Phrase("the invariant threw an exception: {}", thrown.what());
  }
}

}  // namespace

std::string node_state_text(const sim::Simulation& simulation, sim::NodeId node) {
  using State = sim::Simulation::NodeState;
  const auto state = simulation.state_of(node);
  return state == State::up ? "up" : state == State::paused ? "paused" : "down";
}

StateReader::StateReader(sim::Simulation& simulation, const Setup& setup, const RunAccount& account,
                         std::vector<Invariant> invariants)
    : simulation_(simulation),
      account_(account),
      invariants_(std::move(invariants)),
      has_running_checks_(!std::ranges::all_of(invariants_, &Invariant::is_only_at_end)) {
  if (const auto* stepped = setup.steps()) view_ = stepped->watch_state(simulation);
  for (const auto& invariant : invariants_) findings_.emplace_back(invariant.name);
  simulation.trace().subscribe_selective([last = last_node_change_](const sim::TraceEvent& event) {
    event.subscribe_to<sim::NodeStarted, sim::NodeCrashed, sim::NodeLostPower, sim::NodeExited,
                       sim::NodePaused, sim::NodeResumed>();
    if (event.as<sim::NodeStarted>() || event.as<sim::NodeCrashed>() ||
        event.as<sim::NodeLostPower>() || event.as<sim::NodeExited>() ||
        event.as<sim::NodePaused>() || event.as<sim::NodeResumed>())
      *last = event.id;
  });
}

const PlatformState& StateReader::state() {
  update_platform();
  state_.metrics = account_.values(simulation_.now());
  return state_;
}

void StateReader::update_platform() {
  for (const auto id : simulation_.nodes())
    state_.nodes[simulation_.node(id).name()] = node_state_text(simulation_, id);
  if (view_) view_->update(state_);
}

sim::EventId StateReader::last_change() const {
  return view_ ? std::max(*last_node_change_, view_->last_change()) : *last_node_change_;
}

bool StateReader::has_unchecked_change() const {
  return has_running_checks_ && checked_up_to_ != last_change();
}

bool StateReader::check_change() {
  checked_up_to_ = last_change();
  return check(false);
}

bool StateReader::check_at_end() { return check(true); }

bool StateReader::check(bool is_at_end) {
  bool holds = true;
  update_platform();
  // Reading all metrics at each change would take longer than the run.
  if (std::exchange(metrics_until_, account_.next_sample()) != account_.next_sample() || is_at_end)
    state_.metrics = account_.values(simulation_.now());
  for (std::size_t at = 0; at < invariants_.size(); ++at) {
    auto& invariant = invariants_[at];
    if (invariant.is_only_at_end && !is_at_end) continue;
    findings_[at].judge(simulation_.now(), is_at_end ? sim::EventId() : last_change());
    if (auto problem = problem_of(invariant, state_); !problem.empty()) {
      findings_[at].violation("", std::move(problem));
      holds = false;
    } else if (is_at_end) {
      findings_[at].promise(
          "", invariant.is_only_at_end ? Phrase("held at the end") : Phrase("held throughout"));
    }
  }
  return holds;
}

}  // namespace logquake::scenario
