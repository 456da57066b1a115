#include "harness/hunt/branch_faults.h"

#include <algorithm>
#include <array>
#include <string>

#include "sim/base/contains.h"

namespace logquake::scenario {
namespace {

/// The faults for which timing matters. None damages synced data, so none uses the fault budget.
/// Crashes are listed twice because they lead to recovery code.
std::vector<sim::Fault> timing_faults(const std::string& node, const std::string& peers,
                                      Duration lasting) {
  return {sim::ProcessCrash{node},
          sim::ProcessCrash{node},
          sim::PowerLoss{node},
          sim::PowerLoss{node},
          sim::Pause{node, lasting},
          sim::Isolate{node, lasting},
          sim::Stall{node, peers, lasting},
          sim::Break{node, peers},
          sim::StallDisk{node, lasting},
          sim::FailSync{node, 1}};
}

bool takes_node_out(const sim::Fault& fault) {
  return traits_of(fault).family == FaultFamily::crash ||
         std::holds_alternative<sim::Isolate>(fault);
}

/// Whether the mix can draw a fault of this kind, or one with the same effect.
bool is_in_mix(const sim::Fault& fault, const FaultMix& mix) {
  const auto family = traits_of(fault).family;
  if (mix.families.contains(family)) return true;
  if (family == FaultFamily::disk || family == FaultFamily::damage || family == FaultFamily::hold)
    return false;
  // The aimed mix cuts the power only at chosen moments.
  if (mix.families.contains(FaultFamily::aimed) && !std::holds_alternative<sim::PowerLoss>(fault))
    return true;
  // A lost response is a connection that breaks at the right time.
  return (family == FaultFamily::refusal && mix.families.contains(FaultFamily::network)) ||
         (takes_node_out(fault) && mix.families.contains(FaultFamily::moment)) ||
         (std::holds_alternative<sim::ProcessCrash>(fault) &&
          mix.families.contains(FaultFamily::succession));
}

bool is_out(const std::string& node, Duration at, const std::vector<NodeOutage>& outages) {
  return std::ranges::any_of(outages, [&](const NodeOutage& outage) {
    return outage.node == node && outage.from <= at && at < outage.to;
  });
}

/// Whether enough of the group stay up; always, if the mix itself ignores this limit.
bool can_bear_outage(const NodeOutage& added, const FaultMix& mix, const FaultTargets& targets,
                     const std::vector<NodeOutage>& outages) {
  if (mix.families.contains(FaultFamily::moment) || mix.families.contains(FaultFamily::succession))
    return true;
  constexpr Duration recovery = 5s;  // as between random outages
  int out = 0;
  for (const auto& outage : outages) {
    if (outage.from >= added.to + recovery || added.from - recovery >= outage.to) continue;
    if (outage.node == added.node) return false;
    if (outage.group == added.group) ++out;
  }
  if (const auto most = targets.max_down.find(added.group); most != targets.max_down.end())
    return out < most->second;
  const auto members = std::ranges::count(targets.nodes, added.group, &FaultTarget::group);
  return out < std::max(1, static_cast<int>(members - 1) / 2);
}

/// All faults that may hit `victim` at that event.
std::vector<sim::Fault> allowed_faults(const FaultTarget& victim, const ReachedState& at,
                                       const FaultTarget& peer, Duration lasting,
                                       const FaultMix& mix, const FaultTargets& targets) {
  // "teller" still means the right node when the shrinker moves the trigger.
  const std::string node = victim.node == at.node ? "teller" : victim.node;
  auto faults = timing_faults(node, "all " + peer.group, lasting);
  std::erase_if(faults, [&](const sim::Fault& fault) {
    const auto& traits = traits_of(fault);
    if (!is_in_mix(fault, mix) || victim.is_spared(traits)) return true;
    const bool is_link = traits.family == FaultFamily::network && !takes_node_out(fault);
    const auto is_spared_peer = [&](const FaultTarget& other) {
      return other.group == peer.group && other.is_spared(traits);
    };
    return is_link &&
           (peer.node == victim.node || std::ranges::any_of(targets.nodes, is_spared_peer));
  });
  if (mix.families.contains(FaultFamily::client) && contains(targets.clients, victim.node)) {
    faults.emplace_back(sim::ProcessCrash{node});
    faults.emplace_back(sim::Pause{node, lasting});
  }
  for (const auto& deed : targets.admin_operations) {
    if (mix.families.contains(FaultFamily::deed) && deed.argument == victim.node)
      faults.emplace_back(sim::Invoke{deed.action, deed.argument});
  }
  return faults;
}

}  // namespace

bool allows_branch_faults(const FaultMix& mix) {
  return mix.families.contains(FaultFamily::client) || mix.families.contains(FaultFamily::deed) ||
         std::ranges::any_of(timing_faults({}, {}, {}),
                             [&mix](const sim::Fault& fault) { return is_in_mix(fault, mix); });
}

sim::FaultPlan draw_branch_fault(const ReachedState& at, const FaultMix& mix,
                                 const FaultTargets& targets,
                                 const std::vector<NodeOutage>& outages, sim::Random& random) {
  if (targets.nodes.empty()) return {};
  const auto teller = std::ranges::find(targets.nodes, at.node, &FaultTarget::node);
  constexpr int attempts = 4;
  for (int attempt = 0; attempt < attempts; ++attempt) {
    const bool hits_teller = attempt == 0 && teller != targets.nodes.end() && random.chance({3, 4});
    const auto& victim = hits_teller ? *teller : random.pick(targets.nodes);
    const auto& peer = random.pick(targets.nodes);
    // From a race to a session timeout, and within the 15 s that random faults last.
    constexpr std::array<Duration, 5> durations{50ms, 500ms, 2s, 7s, 15s};
    const auto lasting = random.pick(durations);
    if (is_out(victim.node, at.at, outages)) continue;
    auto faults = allowed_faults(victim, at, peer, lasting, mix, targets);
    if (!can_bear_outage({victim.node, victim.group, at.at, at.at + lasting}, mix, targets,
                         outages))
      std::erase_if(faults, takes_node_out);
    if (faults.empty()) continue;

    const auto& fault = random.pick(faults);
    sim::FaultPlan plan;
    plan.steps.push_back({sim::OnFact{std::string(at.kind), {}, at.occurrence, {}}, fault});
    if (traits_of(fault).undone_by == sim::Restart::key) {
      plan.steps.push_back({sim::AfterStep{0, lasting},
                            sim::Restart{victim.node == at.node ? "teller" : victim.node}});
    }
    return plan;
  }
  return {};
}

}  // namespace logquake::scenario
