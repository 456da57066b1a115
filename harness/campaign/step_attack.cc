#include "harness/campaign/step_attack.h"

#include <algorithm>
#include <string>
#include <utility>

#include "harness/campaign/branch_faults.h"
#include "sim/base/contains.h"

namespace logquake::scenario {
namespace {

/// One try at an attack. Each function that adds a fault returns false if that is not allowed.
class AttackDraft {
 public:
  AttackDraft(const RunStep& step, const AttackedRun& run, sim::Random& random)
      : step_(step), run_(run), random_(random) {}

  sim::FaultPlan draw() && { return add_faults() ? std::move(plan_) : sim::FaultPlan(); }

 private:
  bool add_faults() {
    const bool can_wait = step_.kind == RunStep::Kind::yield || step_.kind == RunStep::Kind::sync ||
                          !step_.peer.empty();
    if (can_wait && random_.chance({step_.kind == RunStep::Kind::yield ? 3U : 1U, 4}))
      return interrupt_wait();
    if (random_.chance({1, 3}) && fail_step()) return true;
    return disturb(draw_victim());
  }

  bool fail_step() {
    const auto& node = step_.node;
    if (step_.kind == RunStep::Kind::write)
      return add(before(step_.at), node, sim::FailWrite{node, 1, {step_.name}});
    if (step_.kind == RunStep::Kind::sync)
      return add(before(step_.at), node, sim::FailSync{node, 1, {step_.name}});
    return may_miss_responses() &&
           add(before(step_.at), step_.peer, sim::LoseReply{step_.peer, node, 1, 5s});
  }

  /// Keeps the step waiting until a disturbance is over, so that it continues with stale state.
  bool interrupt_wait() {
    const auto victim = draw_victim();
    plan_.steps.emplace_back();  // the delay, whose length depends on what follows
    if (!disturb(victim) && random_.chance({3, 4})) return false;  // else the delay alone
    const auto lasting = disturbance_ + draw_span(100ms, 5);
    const auto delay = [this](Duration at, const std::string& node, const sim::Fault& fault) {
      plan_.steps.front() = {before(at), fault};
      return is_allowed(node, fault);
    };
    const auto& node = step_.node;
    if (step_.kind == RunStep::Kind::yield)
      return delay(step_.at, node, sim::Hold{step_.name, node, {}, {}, lasting});
    if (step_.kind == RunStep::Kind::sync)
      return delay(step_.at, node, sim::StallDisk{node, lasting});
    if (random_.chance({1, 2}))
      return may_miss_responses() &&
             delay(step_.at, step_.peer, sim::Stall{step_.peer, node, lasting});
    const sim::Stall request{node, step_.peer, lasting};
    return is_allowed(step_.peer, request) && delay(step_.sent, node, request);
  }

  bool disturb(const std::string& victim) {
    const bool is_on_disk = step_.kind == RunStep::Kind::write ||
                            step_.kind == RunStep::Kind::sync ||
                            step_.kind == RunStep::Kind::file_change;
    const bool is_waiting = !plan_.steps.empty();
    if (is_on_disk && !is_waiting && random_.chance({1, 2}))
      return kill<sim::PowerLoss>(step_.node);
    // The death of the waiting node only ends the wait.
    if (random_.chance({1, is_waiting && victim == step_.node ? 5U : 2U}))
      return random_.chance({1, 2}) ? kill<sim::ProcessCrash>(victim)
                                    : kill<sim::PowerLoss>(victim);
    if (random_.chance({1, 3})) return operate(victim);
    disturbance_ = until_failover(victim);
    if (random_.chance({1, 2}))
      return add(after(), victim, sim::Pause{named(victim), disturbance_});
    return add(after(), victim, sim::Isolate{named(victim), disturbance_});
  }

  template <class Death>
  bool kill(const std::string& victim) {
    disturbance_ = random_.chance({1, 3}) ? until_failover(victim) : draw_span(20ms, 7);
    const int number = sim::next_number(plan_);
    if (!add(after(), victim, Death{named(victim)})) return false;
    plan_.steps.push_back({sim::AfterStep{number, disturbance_}, sim::Restart{named(victim)}});
    return true;
  }

  /// An operation on the victim, such as a controlled shutdown, or on no node in particular.
  bool operate(const std::string& victim) {
    auto deeds = run_.targets.deeds;
    std::erase_if(deeds, [&](const OperatorDeed& deed) {
      return deed.argument != victim && target_named(deed.argument) != nullptr;
    });
    if (deeds.empty() || !run_.mix.families.contains(FaultFamily::deed)) return false;
    const auto& deed = random_.pick(deeds);
    disturbance_ = draw_span(500ms, 4);
    plan_.steps.push_back({after(), sim::Invoke{deed.action, deed.argument}});
    return true;
  }

  /// Mostly a node that takes part in the step, otherwise one on which it may depend.
  std::string draw_victim() {
    if (random_.chance({1, 4})) return random_.pick(run_.targets.nodes).node;
    return !step_.peer.empty() && random_.chance({1, 2}) ? step_.peer : step_.node;
  }

  /// Each doubling is equally likely: races are lost by milliseconds, sessions by seconds.
  Duration draw_span(std::chrono::milliseconds least, std::uint64_t doublings) {
    const std::int64_t low = least.count() << random_.below(doublings);
    return random_.between(low, 2 * low) * 1ms;
  }

  Duration until_failover(const std::string& victim) {
    const auto* target = target_named(victim);
    const auto known = run_.failovers.find(target == nullptr ? "" : target->group);
    // Beyond most session timeouts. The attacked run then measures the failover.
    if (known == run_.failovers.end()) return draw_span(5s, 2);
    return std::chrono::ceil<std::chrono::milliseconds>(known->second) + draw_span(100ms, 5);
  }

  /// Up to the fault, the run is the recorded one; a timed fault comes first in its nanosecond.
  static sim::Trigger before(Duration at) { return sim::AtInstant{std::max(at, Duration())}; }

  sim::Trigger after() const {
    if (!plan_.steps.empty()) return sim::AfterStep{0, 1ms};
    if (step_.kind == RunStep::Kind::event)
      return sim::OnFact{step_.name, {}, step_.occurrence, {}};
    return sim::AtInstant{step_.at + 1ns};
  }

  /// "teller" still means the right node when the shrinker moves the trigger.
  std::string named(const std::string& node) const {
    return step_.kind == RunStep::Kind::event && node == step_.node ? "teller" : node;
  }

  bool add(sim::Trigger when, const std::string& victim, sim::Fault fault) {
    if (!is_allowed(victim, fault)) return false;
    plan_.steps.push_back({std::move(when), std::move(fault)});
    return true;
  }

  const FaultTarget* target_named(const std::string& node) const {
    const auto found = std::ranges::find(run_.targets.nodes, node, &FaultTarget::node);
    return found == run_.targets.nodes.end() ? nullptr : &*found;
  }

  /// A missing response is a fault of the server, which also reaches the workload's clients.
  bool may_miss_responses() const {
    const auto* client = target_named(step_.node);
    return !step_.peer.empty() && client != nullptr && !client->is_spared("aimed");
  }

  bool is_allowed(const std::string& node, const sim::Fault& fault) const {
    const auto* victim = target_named(node);
    if (victim == nullptr) return false;
    const auto& traits = traits_of(fault);
    const bool is_client_fault =
        run_.mix.families.contains(FaultFamily::client) && contains(run_.targets.clients, node) &&
        (traits.key == sim::ProcessCrash::key || traits.key == sim::Pause::key);
    if (!is_client_fault && (!is_in_mix(fault, run_.mix) || victim->is_spared(traits)))
      return false;
    if (!takes_node_out(fault)) return true;
    const NodeOutage outage{node, victim->group, step_.at, step_.at + disturbance_};
    return !is_out(node, step_.at, run_.outages) &&
           can_bear_outage(outage, run_.mix, run_.targets, run_.outages);
  }

  const RunStep& step_;
  const AttackedRun& run_;
  sim::Random& random_;
  sim::FaultPlan plan_;
  Duration disturbance_{};  // how long the victim is out
};

}  // namespace

sim::FaultPlan draw_attack(const RunStep& step, const AttackedRun& run, sim::Random& random) {
  constexpr int attempts = 4;
  for (int attempt = 0; attempt < attempts && !run.targets.nodes.empty(); ++attempt) {
    auto plan = AttackDraft(step, run, random).draw();
    if (!plan.steps.empty()) return plan;
  }
  return {};
}

}  // namespace logquake::scenario
