#include "harness/scenario/fault_chain.h"

#include <algorithm>
#include <initializer_list>
#include <map>
#include <utility>

#include "sim/random.h"

namespace logquake::scenario {
namespace {

/// The nodes that are spared nothing of `respects`, by name.
std::vector<std::string> struck_by(const FaultTargets& targets,
                                   std::initializer_list<std::string_view> respects) {
  std::vector<std::string> nodes;
  for (const auto& target : targets.nodes) {
    const bool is_spared =
        std::any_of(respects.begin(), respects.end(),
                    [&target](std::string_view respect) { return target.is_spared(respect); });
    if (!is_spared) nodes.push_back(target.node);
  }
  return nodes;
}

/// Between the two, each order of magnitude as likely as any other: races are lost by
/// milliseconds, sessions by seconds.
Duration drawn_span(Duration low, Duration high, sim::Random& random) {
  int doublings = 0;
  while (low * (std::int64_t{1} << doublings) < high) ++doublings;
  const auto floor = low * (std::int64_t{1} << random.below(static_cast<std::uint64_t>(doublings)));
  const auto span = random.between(floor, std::min(high, floor * 2));
  return std::chrono::duration_cast<std::chrono::milliseconds>(span);
}

sim::Fault death_of(std::string node, bool loses_power) {
  if (loses_power) return sim::PowerLoss{std::move(node)};
  return sim::ProcessCrash{std::move(node)};
}

/// Who has the office dies, then who took it over, and each is back a while later.
std::optional<FaultChain> draw_heirs(const FaultTargets& targets, sim::Random& random) {
  if (targets.leader_roles.empty()) return std::nullopt;
  const auto office = random.pick(targets.leader_roles);
  FaultChain chain{.on = {}, .first = sim::ProcessCrash{office}, .links = {}};
  const auto deaths = random.between(2, 4);
  int last = 0;
  for (std::int64_t death = 1; death <= deaths; ++death) {
    const auto away = drawn_span(20ms, 10s, random);
    chain.links.push_back({last, away, sim::Restart{"crashed"}});
    if (death == deaths) break;
    const auto reign = drawn_span(20ms, 8s, random);
    chain.links.push_back({last, reign, sim::ProcessCrash{office}});
    last = static_cast<int>(chain.links.size());
  }
  return chain;
}

/// One node falls again and again, soon after it is back.
std::optional<FaultChain> draw_relapse(const FaultTargets& targets, sim::Random& random) {
  const bool loses_power = random.chance({1, 2});
  const auto nodes = loses_power ? struck_by(targets, {"crash", "power_loss"})
                                 : struck_by(targets, {"crash", "process_crash"});
  if (nodes.empty()) return std::nullopt;
  const auto node = random.pick(nodes);
  FaultChain chain{.on = {}, .first = death_of(node, loses_power), .links = {}};
  const auto deaths = random.between(2, 4);
  for (std::int64_t death = 1; death <= deaths; ++death) {
    const auto away = drawn_span(20ms, 2s, random);
    chain.links.push_back({static_cast<int>(chain.links.size()), away, sim::Restart{node}});
    if (death == deaths) break;
    const auto life = drawn_span(20ms, 8s, random);
    chain.links.push_back(
        {static_cast<int>(chain.links.size()), life, death_of(node, loses_power)});
  }
  return chain;
}

/// One node after another falls, each when the one before is hardly back.
std::optional<FaultChain> draw_relay(const FaultTargets& targets, sim::Random& random) {
  const auto nodes = struck_by(targets, {"crash", "process_crash"});
  if (nodes.size() < 2) return std::nullopt;
  FaultChain chain{.on = {}, .first = sim::ProcessCrash{random.pick(nodes)}, .links = {}};
  const auto deaths = random.between(2, 5);
  for (std::int64_t death = 1; death <= deaths; ++death) {
    const auto away = drawn_span(50ms, 8s, random);
    chain.links.push_back({static_cast<int>(chain.links.size()), away, sim::Restart{"crashed"}});
    if (death == deaths) break;
    const auto pause = drawn_span(1ms, 1s, random);
    chain.links.push_back(
        {static_cast<int>(chain.links.size()), pause, sim::ProcessCrash{random.pick(nodes)}});
  }
  return chain;
}

/// Some fact that tells, the first time or the hundredth.
sim::OnFact drawn_moment(const CriticalMoment& moment, sim::Random& random) {
  const auto magnitude = random.below(moment.where.empty() ? 8 : 2);  // one in particular is rare
  const auto occurrence = random.between(1, std::int64_t{1} << magnitude);
  return {.kind = moment.fact,
          .where = moment.where,
          .occurrence = static_cast<int>(occurrence),
          .each = {}};
}

std::optional<CriticalMoment> moment_for(const FaultTargets& targets, std::string_view kind,
                                         sim::Random& random) {
  std::vector<CriticalMoment> moments;
  for (const auto& moment : targets.moments) {
    const auto nodes = struck_by(targets, {"crash", kind});
    const bool may_strike =
        std::all_of(targets.nodes.begin(), targets.nodes.end(), [&](const FaultTarget& target) {
          return target.group != moment.group ||
                 std::find(nodes.begin(), nodes.end(), target.node) != nodes.end();
        });
    if (may_strike) moments.push_back(moment);
  }
  if (moments.empty()) return std::nullopt;
  return random.pick(moments);
}

/// Whoever states the fact dies of it, or freezes.
std::optional<FaultChain> draw_moment(std::string_view kind, const FaultTargets& targets,
                                      sim::Random& random) {
  const auto strikes = kind.substr(std::string_view("at_moment_").size());
  const auto moment = moment_for(targets, strikes, random);
  if (!moment) return std::nullopt;
  FaultChain chain{.on = drawn_moment(*moment, random), .first = {}, .links = {}};
  const auto lasting = drawn_span(20ms, 20s, random);
  if (strikes == "pause") {
    chain.first = sim::Pause{"teller", lasting};
  } else if (strikes == "isolate") {
    chain.first = sim::Isolate{"teller", lasting};
  } else {
    chain.first = death_of("teller", strikes == "power_loss");
    chain.links.push_back({0, lasting, sim::Restart{"teller"}});
  }
  return chain;
}

std::optional<FaultChain> draw_hold(const FaultTargets& targets, sim::Random& random) {
  if (targets.sites.empty()) return std::nullopt;
  const auto nodes = struck_by(targets, {"crash", "hold"});
  if (nodes.empty()) return std::nullopt;
  sim::Hold hold;
  hold.site = random.pick(targets.sites);
  hold.node = random.pick(nodes);
  hold.duration = drawn_span(5ms, 10s, random);
  FaultChain chain{.on = {}, .first = hold, .links = {}};
  if (random.chance({1, 2}) && !targets.moments.empty())
    chain.on = drawn_moment(random.pick(targets.moments), random);
  return chain;
}

std::optional<FaultChain> draw_damage(std::string_view kind, const FaultTargets& targets,
                                      sim::Random& random) {
  const auto nodes = struck_by(targets, {"disk", kind});
  if (nodes.empty()) return std::nullopt;
  const auto node = random.pick(nodes);
  const auto count = static_cast<int>(random.between(1, 3));
  FaultChain chain;
  if (kind == "fail_write") chain.first = sim::FailWrite{node, count};
  if (kind == "torn_write") chain.first = sim::TornWrite{node, count};
  // Damage that no power loss shows is none.
  const auto later = drawn_span(20ms, 10s, random);
  const auto away = drawn_span(50ms, 5s, random);
  if (random.chance({1, 2}) && !struck_by(targets, {"crash", "power_loss"}).empty()) {
    chain.links.push_back({0, later, sim::PowerLoss{node}});
    chain.links.push_back({1, away, sim::Restart{node}});
  }
  return chain;
}

std::optional<FaultChain> draw_narrow_wire(const FaultTargets& targets, sim::Random& random) {
  const auto nodes = struck_by(targets, {"network", "bandwidth"});
  if (nodes.size() < 2) return std::nullopt;
  sim::NarrowWire wire;
  wire.from = random.pick(nodes);
  wire.to = random.pick(nodes);
  if (wire.from == wire.to) wire.to = "*";
  constexpr std::int64_t slowest = 2'000;  // chosen: a batch takes a second or two
  wire.bytes_per_second = slowest << random.below(8);
  constexpr std::int64_t buffer = 64 * 1024;  // chosen: what a socket takes at least
  wire.buffer_bytes = buffer;
  wire.duration = drawn_span(500ms, 15s, random);
  return FaultChain{.on = {}, .first = wire, .links = {}};
}

std::optional<FaultChain> draw_deed(const FaultTargets& targets, sim::Random& random) {
  if (targets.admin_operations.empty()) return std::nullopt;
  const auto invoke = [](const AdminOperation& deed) {
    return sim::Invoke{deed.action, deed.argument};
  };
  FaultChain chain{.on = {}, .first = invoke(random.pick(targets.admin_operations)), .links = {}};
  const auto more = random.below(3);
  for (std::uint64_t deed = 0; deed < more; ++deed) {
    const auto pause = drawn_span(10ms, 5s, random);
    chain.links.push_back(
        {static_cast<int>(deed), pause, invoke(random.pick(targets.admin_operations))});
  }
  return chain;
}

/// Somebody is away for longer than sessions last and others wait.
std::optional<FaultChain> draw_long_absence(const FaultTargets& targets, sim::Random& random) {
  const auto nodes = struck_by(targets, {"crash", "process_crash"});
  if (nodes.empty()) return std::nullopt;
  const auto node = random.pick(nodes);
  const auto away = drawn_span(20s, 80s, random);
  return FaultChain{
      .on = {}, .first = sim::ProcessCrash{node}, .links = {{0, away, sim::Restart{node}}}};
}

/// Most of a group die, or freeze, at nearly the same moment, and come back one by one.
std::optional<FaultChain> draw_blackout(const FaultTargets& targets, sim::Random& random) {
  const auto nodes = struck_by(targets, {"crash", "process_crash", "pause"});
  if (nodes.empty()) return std::nullopt;
  const auto named = [&targets](const std::string& node) {
    return std::find_if(targets.nodes.begin(), targets.nodes.end(),
                        [&node](const FaultTarget& target) { return target.node == node; });
  };
  const auto first = random.pick(nodes);
  const bool freezes = random.chance({1, 2});
  const auto strike = [&](const std::string& node) -> sim::Fault {
    if (freezes) return sim::Pause{node, drawn_span(1s, 40s, random)};
    return sim::ProcessCrash{node};
  };
  FaultChain chain{.on = {}, .first = strike(first), .links = {}};
  const auto come_back = [&](const std::string& node) {
    if (freezes) return;  // it goes on by itself
    const auto away = drawn_span(100ms, 40s, random);
    chain.links.push_back({static_cast<int>(chain.links.size()), away, sim::Restart{node}});
  };
  come_back(first);
  for (const auto& node : nodes) {
    if (node == first || named(node)->group != named(first)->group || random.chance({1, 4}))
      continue;
    const auto later = drawn_span(1ms, 500ms, random);
    chain.links.push_back({0, later, strike(node)});
    come_back(node);
  }
  return chain;
}

/// A machine comes back with an empty disk.
std::optional<FaultChain> draw_new_disk(const FaultTargets& targets, sim::Random& random) {
  const auto nodes = struck_by(targets, {"crash", "power_loss", "disk", "wipe_disk"});
  if (nodes.empty()) return std::nullopt;
  const auto node = random.pick(nodes);
  const auto away = drawn_span(100ms, 20s, random);
  return FaultChain{
      .on = {}, .first = sim::WipeDisk{node}, .links = {{0, away, sim::Restart{node}}}};
}

/// A client dies and comes back, or sleeps through what its servers wait for.
std::optional<FaultChain> draw_client(std::string_view kind, const FaultTargets& targets,
                                      sim::Random& random) {
  if (targets.clients.empty()) return std::nullopt;
  const auto client = random.pick(targets.clients);
  const auto lasting = drawn_span(50ms, 60s, random);
  if (kind == "client_pause")
    return FaultChain{.on = {}, .first = sim::Pause{client, lasting}, .links = {}};
  return FaultChain{
      .on = {}, .first = sim::ProcessCrash{client}, .links = {{0, lasting, sim::Restart{client}}}};
}

}  // namespace

std::vector<std::string_view> swarm_kinds(FaultFamily family) {
  if (family == FaultFamily::succession) return {"heirs", "relapse", "relay"};
  if (family == FaultFamily::absence) return {"long_absence", "blackout", "new_disk"};
  if (family == FaultFamily::client) return {"client_crash", "client_pause"};
  if (family == FaultFamily::moment) {
    return {"at_moment_process_crash", "at_moment_power_loss", "at_moment_pause",
            "at_moment_isolate"};
  }
  std::map<int, std::string_view> kinds;
  for (const auto& fault : sim::fault_traits()) {
    if (fault.family == family && fault.swarm_place > 0) kinds[fault.swarm_place] = fault.key;
  }
  std::vector<std::string_view> in_order;
  for (const auto& [place, kind] : kinds) in_order.push_back(kind);
  return in_order;
}

std::vector<std::string_view> chain_kinds(FaultFamily family) {
  const bool is_plain =
      std::find(fault_families.begin(), fault_families.end(), family) != fault_families.end();
  return is_plain ? std::vector<std::string_view>() : swarm_kinds(family);
}

std::optional<FaultChain> draw_chain(std::string_view kind, const FaultTargets& targets,
                                     sim::Random& random) {
  if (kind == "heirs") return draw_heirs(targets, random);
  if (kind == "relapse") return draw_relapse(targets, random);
  if (kind == "relay") return draw_relay(targets, random);
  if (kind == "hold") return draw_hold(targets, random);
  if (kind == "bandwidth") return draw_narrow_wire(targets, random);
  if (kind == "invoke") return draw_deed(targets, random);
  if (kind == "long_absence") return draw_long_absence(targets, random);
  if (kind == "blackout") return draw_blackout(targets, random);
  if (kind == "new_disk") return draw_new_disk(targets, random);
  if (kind.starts_with("client_")) return draw_client(kind, targets, random);
  if (kind.starts_with("at_moment_")) return draw_moment(kind, targets, random);
  return draw_damage(kind, targets, random);
}

}  // namespace logquake::scenario
