#include "harness/scenario/attack.h"

#include <algorithm>
#include <utility>

#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

Duration kill_teller(AttackScript& script, const CriticalMoment& event, Duration offset, Kill how) {
  if (how == Kill::power) {
    script.on(event, offset, sim::PowerLoss{"teller"});
  } else {
    script.on(event, offset, sim::ProcessCrash{"teller"});
  }
  const auto downtime = script.span(200ms, 3s);
  script.then(downtime, sim::Restart{"teller"});
  constexpr Duration start_up = 3s;  // chosen: most programs serve again by then
  return downtime + start_up;
}

}  // namespace

void AttackScript::at(Duration offset, sim::Fault fault) {
  chains.push_back({start + offset, {.on = {}, .first = std::move(fault), .links = {}}});
}

void AttackScript::on(const CriticalMoment& event, Duration offset, sim::Fault fault) {
  at(offset, std::move(fault));
  chains.back().chain.on =
      sim::OnFact{.kind = event.fact, .where = event.where, .each = {}, .since = start + offset};
  chains.back().event_group = event.group;
}

void AttackScript::then(Duration delay, sim::Fault fault) {
  LOGQUAKE_CHECK(!chains.empty(), "then() follows at() or on()");
  chains.back().chain.links.push_back({0, delay, std::move(fault)});
}

Duration AttackScript::span(Duration low, Duration high) {
  return std::chrono::ceil<std::chrono::milliseconds>(
      std::min(random.between(low, high), room / 2));
}

void cut_power_after_rename(AttackScript& script, const std::string& node, Duration offset,
                            sim::Random& random) {
  const auto fate = random.chance({1, 2}) ? sim::PowerFate::zeroed : sim::PowerFate::torn;
  script.on({std::string(sim::RenamedUnsynced::kind), {}, {{"node", node}}}, offset,
            sim::PowerLoss{node, {}, fate});
  script.then(1s, sim::Restart{node});
}

Attack kill_at(std::vector<CriticalMoment> events, Kill how) {
  return {.write = [events = std::move(events), how](AttackScript& script) {
    return kill_teller(script, script.random.pick(events), 0s, how);
  }};
}

Attack kill_in_recovery(std::string restarted, std::vector<CriticalMoment> events, Kill how) {
  const auto write = [restarted = std::move(restarted), events = std::move(events),
                      how](AttackScript& script) {
    script.at(0s, sim::Restart{restarted});
    // The first snapshot or rebalance may still be ahead when the workload begins.
    const bool includes_start_up = script.is_first && script.random.chance({1, 2});
    const Duration offset = includes_start_up ? -script.start : Duration::zero();
    return kill_teller(script, script.random.pick(events), offset, how);
  };
  return {.write = write, .weight = 2};
}

}  // namespace logquake::scenario
