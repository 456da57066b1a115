#include "sim/injector.h"

#include <algorithm>
#include <utility>

#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/disk/disk.h"
#include "sim/disk/disk_faults.h"
#include "sim/faults/fault_context.h"
#include "sim/network/network.h"
#include "sim/node.h"
#include "sim/random.h"
#include "sim/schedule/site_holds.h"
#include "sim/simulation.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::sim {
namespace {

// The fault as the fingerprint has it; output uses sentence_of().
std::string hashed_text_of(const Fault& fault) {
  return std::visit([](const auto& kind) -> std::string { return kind.sentence(); }, fault);
}

// Why the fault, with its targets settled, can strike nobody; empty where it can.
std::string refusal_of(const Fault& fault, const FaultContext& context) {
  return std::visit(
      [&]([[maybe_unused]] const auto& kind) -> std::string {
        if constexpr (requires { kind.refusal(context); }) return kind.refusal(context);
        return {};
      },
      fault);
}

// Calls `settle` with each field of a fault that says whom it strikes.
struct EachVictim {
  const std::function<void(Target&)>& settle;
  void operator()(field::Whom, Target& target) const { settle(target); }
  template <class Field>
  void operator()(std::string_view, const Field&) const {}
};

// Calls `add` with all that a fault says of whom it strikes, and with what an action is about.
struct EachNamed {
  const std::function<void(const Target&)>& add;
  void operator()(field::Victim, const Target& target) const { add(target); }
  void operator()(field::Sender, const Target& target) const { add(target); }
  void operator()(field::Receiver, const Target& target) const { add(target); }
  void operator()(field::Argument, const std::string& argument) const { add(argument); }
  void operator()(field::Side, const std::vector<Target>& side) const {
    for (const auto& target : side) add(target);
  }
  void operator()(field::MoreVictims, const std::vector<Target>& nodes) const {
    for (const auto& target : nodes) add(target);
  }
  template <class Field>
  void operator()(std::string_view, const Field&) const {}
};

}  // namespace

void Injector::arm(FaultPlan plan) { arm_steps(std::move(plan), false); }

void Injector::arm_for_boot(FaultPlan plan) { arm_steps(std::move(plan), true); }

void Injector::arm_steps(FaultPlan plan, bool is_boot) {
  plan_ = std::move(plan);
  settle_occurrences(plan_, simulation_.options().seed);
  numbers_ = numbers_of(plan_);
  is_off_.assign(plan_.steps.size(), false);
  bool watches_facts = false;
  for (std::size_t at = 0; at < plan_.steps.size(); ++at) {
    const auto& step = plan_.steps[at];
    is_off_[at] = !is_in_play(step, numbers_[at], simulation_.options().seed);
    if (is_off_[at] || waits_from_boot(step) != is_boot) continue;
    if (const auto* instant = std::get_if<AtInstant>(&step.when)) {
      simulation_.after(instant->since_start, [this, at] { fire(at, {}); });
    } else if (const auto* on = std::get_if<OnFact>(&step.when)) {
      watches_.push_back({.position = at, .since = simulation_.now() + on->since});
      watches_facts = true;
    }
  }
  if (watches_facts) listen();
}

void Injector::listen() {
  if (std::exchange(is_listening_, true)) return;
  simulation_.trace().subscribe([this](const TraceEvent& event) { on_fact(event); });
}

void Injector::once(FactMatch match, std::function<void(EventId)> action) {
  onces_.push_back({std::move(match), std::move(action)});
  listen();
}

void Injector::on_fact(const TraceEvent& event) {
  for (auto once = onces_.begin(); once != onces_.end();) {
    if (!once->match.matches(event)) {
      ++once;
      continue;
    }
    simulation_.after(Duration::zero(),
                      [action = std::move(once->action), id = event.id] { action(id); });
    once = onces_.erase(once);
  }
  if (!is_armed_) return;
  for (auto& watch : watches_) {
    if (event.at < watch.since) continue;
    const auto& trigger = std::get<OnFact>(plan_.steps[watch.position].when);
    if (trigger.kind != event.kind() || watch.matches >= trigger.occurrence) continue;
    if (trigger.until && event.at - watch.since >= *trigger.until - trigger.since) continue;
    const bool all_equal =
        std::all_of(trigger.where.begin(), trigger.where.end(), [&](const auto& wanted) {
          return field_text(event.fields(), wanted.first) == wanted.second;
        });
    if (!all_equal || ++watch.matches != trigger.occurrence) continue;
    // Not here: the fact is being stated by a task that still runs.
    const auto teller = event.node < NodeId(0) ? std::nullopt : std::optional(event.node);
    simulation_.after(Duration::zero(),
                      [this, at = watch.position, id = event.id, teller] { fire(at, id, teller); });
  }
}

void Injector::strike_now(FaultStep step) {
  plan_.steps.push_back(std::move(step));
  numbers_ = numbers_of(plan_);
  is_off_.push_back(false);
  fire(plan_.steps.size() - 1, {});
}

void Injector::fire(std::size_t position, EventId cause, std::optional<NodeId> teller) {
  if (!is_armed_) return;
  const Fault& fault = plan_.steps[position].what;
  const int step = numbers_[position];
  // Targets are settled once, before anything changes, and the fault then strikes those very nodes.
  Fault settled = fault;
  std::string missing;
  const std::function<void(Target&)> settle = [&](Target& target) {
    if (target.empty() || target == "*" || target.starts_with("all ")) return;
    const auto nodes =
        target == "teller" && teller ? std::vector<NodeId>{*teller} : resolve(target, step);
    if (nodes.empty()) {
      missing = target;
    } else {
      target = simulation_.node(nodes.front()).name();
    }
  };
  EachVictim each{settle};
  std::visit([&each](auto& kind) { kind.io(each); }, settled);
  if (!missing.empty()) {
    simulation_.record(FaultMissed{step, hashed_text_of(fault),
                                   format("nobody is \"{}\" now", missing), sentence_of(fault)},
                       cause);
    return;
  }
  if (const auto why = refusal_of(settled, FaultContext(simulation_, cause, step)); !why.empty()) {
    simulation_.record(FaultMissed{step, hashed_text_of(settled), why, sentence_of(settled)},
                       cause);
    return;
  }
  const EventId id =
      simulation_.record(FaultStruck{step, std::string(key_of(fault)), hashed_text_of(settled),
                                     named_by(settled), sentence_of(settled)},
                         cause);
  struck_.push_back({step, id, simulation_.now(), sentence_of(settled)});
  strike(settled, id, step);
  schedule_followers(step, id, teller);
}

void Injector::schedule_followers(int step, EventId cause, std::optional<NodeId> teller) {
  for (std::size_t at = 0; at < plan_.steps.size(); ++at) {
    const auto* after = std::get_if<AfterStep>(&plan_.steps[at].when);
    if (after == nullptr || after->step != step || is_off_[at]) continue;
    simulation_.after(after->delay, [this, at, cause, teller] { fire(at, cause, teller); });
  }
}

std::vector<std::string> Injector::named_by(const Fault& fault) const {
  std::vector<std::string> names;
  const std::function<void(const Target&)> add = [&](const Target& target) {
    for (const NodeId id : simulation_.nodes()) {
      const Node& node = simulation_.node(id);
      const bool is_named =
          node.name() == target ||
          (target.starts_with("all ") && is_member(node, std::string_view(target).substr(4)));
      if (is_named && std::find(names.begin(), names.end(), node.name()) == names.end())
        names.push_back(node.name());
    }
  };
  EachNamed each{add};
  std::visit([&each](auto kind) { kind.io(each); }, fault);
  return names;
}

ChoiceKey Injector::next_choice(std::string_view label, int step) {
  const int number = std::max(step, 0);
  return {hash64(label, static_cast<std::uint64_t>(number)),
          choices_[std::pair(std::string(label), number)]++};
}

bool Injector::is_member(const Node& node, std::string_view group_or_zone) const {
  const auto zone = zones_.find(group_or_zone);
  return node.group() == group_or_zone ||
         (zone != zones_.end() && contains(zone->second, node.name()));
}

std::vector<NodeId> Injector::resolve(const Target& target, int step) {
  if (target == "*") return simulation_.nodes();
  if (const Node* named = simulation_.find_node(target)) return {named->id()};
  const auto is_down = [&](NodeId id) {
    return simulation_.state_of(id) == Simulation::NodeState::down;
  };
  if (target == "crashed") {
    std::vector<NodeId> down;
    for (const NodeId id : simulation_.nodes()) {
      if (is_down(id)) down.push_back(id);
    }
    const auto longest = std::min_element(down.begin(), down.end(), [&](NodeId one, NodeId other) {
      return std::pair(simulation_.down_since(one), one) <
             std::pair(simulation_.down_since(other), other);
    });
    if (longest == down.end()) return {};
    return {*longest};
  }
  const bool any = target.starts_with("any ");
  if (any || target.starts_with("all ")) {
    const std::string_view group = std::string_view(target).substr(4);
    std::vector<NodeId> members;
    for (const NodeId id : simulation_.nodes()) {
      if (is_member(simulation_.node(id), group) && (!any || !is_down(id))) members.push_back(id);
    }
    if (!any || members.empty()) return members;
    const auto key = next_choice(target, step);
    const auto value = keyed_value(simulation_.options().seed, key.label_hash, key.occurrence);
    return {members[keyed_below(value, static_cast<std::uint32_t>(members.size()))]};
  }
  const auto colon = target.find(':');
  const auto role = roles_.find(std::string_view(target).substr(0, colon));
  if (role == roles_.end()) return {};
  return role->second(colon == std::string::npos ? std::string_view{}
                                                 : std::string_view(target).substr(colon + 1));
}

void Injector::strike(const Fault& fault, EventId cause, int step) {
  const FaultContext context(simulation_, cause, step, sentence_of(fault));
  std::visit([&](const auto& kind) { kind.strike(context); }, fault);
}

void Injector::strike_unplanned(const Fault& fault, EventId cause) {
  constexpr int unplanned = -1;
  const EventId id =
      simulation_.record(FaultStruck{unplanned, std::string(key_of(fault)), hashed_text_of(fault),
                                     named_by(fault), sentence_of(fault)},
                         cause);
  struck_.push_back({unplanned, id, simulation_.now(), sentence_of(fault)});
  strike(fault, id);
}

EventId Injector::heal_all(EventId cause, const std::set<NodeId>& gone) {
  simulation_.network().heal_all();
  simulation_.site_holds().end_all();
  for (const auto& heal : healers_) heal();
  std::string what = "all faults heal: network, disks and clocks";
  for (const NodeId id : gone)
    what += format("{}{}", id == *gone.begin() ? "; never to come back: " : ", ",
                   simulation_.node(id).name());
  const EventId healed =
      simulation_.record(FaultHealed{.what = what, .is_everything = true}, cause);
  for (const NodeId id : simulation_.nodes()) {
    if (gone.contains(id)) continue;
    Node& node = simulation_.node(id);
    node.disk().faults().heal();
    node.heal();
    switch (simulation_.state_of(id)) {
      case Simulation::NodeState::up:
        break;
      case Simulation::NodeState::paused:
        simulation_.resume(id, healed);
        break;
      case Simulation::NodeState::down:
        simulation_.restart(id, healed);
        break;
    }
  }
  return healed;
}

}  // namespace logquake::sim
