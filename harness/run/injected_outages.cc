#include "harness/run/injected_outages.h"

#include <algorithm>
#include <map>
#include <optional>

namespace logquake::scenario {
namespace {

bool takes_node_down(const sim::Fault& fault) {
  return sim::traits_of(fault).undone_by == "restart";
}

/// An action that lasts, such as `fail-requests`, has its length in a word of its argument.
std::optional<Duration> length_of_action(const sim::Fault& fault) {
  const auto* action = std::get_if<sim::Invoke>(&fault);
  constexpr std::string_view key = " for=";
  const auto at = action == nullptr ? std::string::npos : action->argument.find(key);
  if (at == std::string::npos) return std::nullopt;
  const auto rest = std::string_view(action->argument).substr(at + key.size());
  const auto length = parse_duration(rest.substr(0, rest.find(' ')));
  return length ? std::optional(*length) : std::nullopt;
}

bool blocks_work(const sim::Fault& fault) {
  const auto key = key_of(fault);
  if (key == "slow" || key == "latency" || key == "bandwidth" || key == "lose_reply" ||
      key.starts_with("datagram"))
    return false;
  return key == "pause" || key == "stall_disk" || key == "disk_full" ||
         (sim::traits_of(fault).nature == sim::FaultFamily::network && sim::duration_of(fault));
}

}  // namespace

std::vector<report::StallPeriod> injected_outages(const sim::FaultPlan& plan,
                                                  const std::vector<sim::StruckFault>& all_struck,
                                                  Instant healed) {
  std::vector<report::StallPeriod> all;
  std::multimap<std::string_view, std::size_t> open;  // by the step that ends them
  for (const auto& struck : all_struck) {
    const auto* step = sim::find_step(plan, struck.step);
    if (step == nullptr) {  // a node that stays down after healing
      all.push_back({struck.at, Instant::max()});
      continue;
    }

    const auto key = key_of(step->what);
    for (auto each = open.begin(); each != open.end();) {
      if (key != "heal_all" && key != each->first) {
        ++each;
        continue;
      }
      all[each->second].to = struck.at;
      each = open.erase(each);
      if (!key.starts_with("heal")) break;  // a restart or a resume is about one node
    }

    if (const auto length = length_of_action(step->what))
      all.push_back({struck.at, std::min(healed, struck.at + *length)});
    if (!takes_node_down(step->what) && !blocks_work(step->what)) continue;
    const auto length = sim::duration_of(step->what).value_or(Duration::zero());
    if (length == Duration::zero()) open.emplace(sim::traits_of(step->what).undone_by, all.size());
    all.push_back(
        {struck.at, length == Duration::zero() ? healed : std::min(healed, struck.at + length)});
  }
  return all;
}

bool outlasts(report::StallPeriod stall, const std::vector<report::StallPeriod>& outages) {
  constexpr Duration slow = 60s;  // the shortest stall that a run reports
  for (const auto& outage : outages) {
    if (std::min(outage.from, stall.to) - stall.from >= slow) return true;
    stall.from = std::min(stall.to, std::max(stall.from, outage.to));
  }
  return stall.to - stall.from >= slow;
}

bool only_waits_for(report::StallPeriod stall, const std::vector<report::StallPeriod>& outages) {
  // A stall counts from the send of its first item, which may have waited for a poll when the fault came.
  const auto latest = stall.from + report::TimingMeter::shortest_flow_stall;
  const auto has_begun = [latest](const report::StallPeriod& each) { return each.from <= latest; };
  return std::ranges::any_of(outages, has_begun) && !outlasts(stall, outages);
}

}  // namespace logquake::scenario
