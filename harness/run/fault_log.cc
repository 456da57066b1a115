#include "harness/run/fault_log.h"

#include <algorithm>
#include <utility>

#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/node.h"

namespace logquake::scenario {
namespace {

bool is_down(sim::Simulation& simulation, const std::string& name) {
  const auto* node = simulation.find_node(name);
  return node != nullptr && simulation.state_of(node->id()) == sim::Simulation::NodeState::down;
}

bool is_counted_by_node(const std::string& key) {
  return key == "process_crash" || key == "power_loss" || key == "pause" || key == "restart" ||
         !sim::fault_named(key);
}

Phrase fault_noun(std::string key) {
  if (key == "process_crash") return Phrase("crash");
  if (key == "power_loss") return Phrase("power loss");
  if (key == "pause" || key == "restart") return Phrase::translatable(key);
  const auto fault = sim::fault_named(key);
  if (!fault) return key;
  const auto nature = sim::traits_of(*fault).nature;
  if (nature == sim::FaultFamily::network) return Phrase("network fault");
  if (nature == sim::FaultFamily::disk) return Phrase("disk fault");
  if (nature == sim::FaultFamily::clock) return Phrase("clock fault");
  std::ranges::replace(key, '_', ' ');
  return Phrase("{} fault", key);
}

}  // namespace

FaultLog::FaultLog(const sim::FaultPlan& plan) : plan_(plan) {
  for (const auto& step : plan.steps) counts_[std::string(key_of(step.what))];
}

void FaultLog::add(const sim::FaultStruck& struck, const sim::TraceEvent& event,
                   sim::Simulation& simulation) {
  using Trigger = report::StruckFault::Trigger;
  report::StruckFault told{.sentence = struck.sentence(),
                           .when = Phrase("permanently, when the other faults heal"),
                           .at = event.at,
                           .node = struck.nodes.size() == 1 ? struck.nodes.front() : "",
                           .fact = event.id,
                           .trigger = Trigger::healing};
  if (const auto* step = sim::find_step(plan_, static_cast<int>(struck.step))) {
    told.when = sim::sentence_of(step->when);
    told.trigger =
        std::holds_alternative<sim::AtInstant>(step->when) ? Trigger::instant : Trigger::step;
    if (const auto* fact = std::get_if<sim::OnFact>(&step->when)) {
      told.trigger = Trigger::fact;
      told.where = fact->where;
    }
  }
  faults_.push_back(std::move(told));
  ++counts_[struck.fault];
  tally(struck, event.at, simulation);
}

// The event comes before the fault takes effect, so the nodes' states are those that it finds.
void FaultLog::tally(const sim::FaultStruck& struck, Instant at, sim::Simulation& simulation) {
  const auto* step = sim::find_step(plan_, static_cast<int>(struck.step));
  if (const auto* invoke = step == nullptr ? nullptr : std::get_if<sim::Invoke>(&step->what)) {
    // To expire a dead node's session only shortens the wait for its timeout.
    if (invoke->argument != "crashed" && !is_down(simulation, invoke->argument))
      tally(Phrase("{} action", invoke->action), at);
    return;
  }
  const bool is_restart = struck.fault == "restart";
  if (!is_restart && step != nullptr && sim::only_undoes(step->what)) return;
  const auto noun = fault_noun(struck.fault);
  if (!is_counted_by_node(struck.fault)) return tally(noun, at);
  for (const auto& name : struck.nodes) {
    const auto* node = simulation.find_node(name);
    if (node != nullptr && !(is_restart && is_down(simulation, name)))
      tally(Phrase("{} {}", node->group(), noun), at);
  }
}

void FaultLog::tally(Phrase noun, Instant at) {
  if (tallies_.empty()) first_ = at;
  last_ = at;
  auto known = std::ranges::find(tallies_, noun, &Tally::noun);
  if (known == tallies_.end()) known = tallies_.insert(known, {std::move(noun)});
  ++known->count;
}

report::FaultSummary FaultLog::summary() const {
  if (tallies_.empty()) return {};
  report::FaultSummary summary{.text = ""};
  for (const auto& each : tallies_) {
    const Phrase separator = summary.count == 0          ? ""
                             : &each == &tallies_.back() ? Phrase(" and ")
                                                         : ", ";
    const auto* plural = each.count == 1 ? ""
                         : each.noun.text().ends_with("sh") || each.noun.text().ends_with('s')
                             ? "es"
                             : "s";
    const auto amount = format("{} {}{}", each.count, each.noun, plural);
    summary.text += separator + Phrase("{} {} time(s)", each.noun, each.count).spelt(amount);
    summary.count += each.count;
  }
  if (summary.count == 1) return summary;
  const auto seconds = std::chrono::ceil<std::chrono::seconds>(last_ - first_).count();
  summary.text = seconds == 0 ? Phrase("{} at once", summary.text)
                              : Phrase("{} within {} s", summary.text, seconds);
  return summary;
}

}  // namespace logquake::scenario
