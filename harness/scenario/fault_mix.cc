#include "harness/scenario/fault_mix.h"

#include <algorithm>
#include <array>
#include <functional>

#include "harness/scenario/attack.h"
#include "harness/scenario/fault_chain.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/random.h"

namespace logquake::scenario {
namespace {

constexpr Duration least_window = 10s;  // chosen: longer than most sessions and elections take
// Of each family. Chosen: more than any run gets through before its bound of events.
constexpr std::int64_t most_windows = 50'000;
// Chosen: every step that waits for an event slows the whole run down a little.
constexpr std::int64_t most_attacks = 500;

/// When a node of a group is down, so that no more than allowed are down together.
struct Outage {
  std::string node;
  std::string group;
  Duration from{};
  Duration to{};
};

class Draw {
 public:
  Draw(const FaultTargets& targets, Duration length, std::uint64_t seed, int first_step,
       const FaultLimits* limits = nullptr)
      : targets_(targets),
        length_(length),
        root_(sim::Random(seed).split("swarm")),
        first_step_(first_step),
        limits_(limits) {}

  void family(FaultFamily family, Ratio intensity) {
    const auto family_root = root_.split(name_of(family));
    if (family == FaultFamily::aimed) return attack(family_root, intensity);
    const auto kinds = kinds_in_play(family, family_root);
    if (kinds.empty()) return;
    auto window_length = std::max<Duration>(least_window, length_ / most_windows / 1s * 1s + 1s);
    if (limits_ != nullptr) window_length = std::min<Duration>(window_length, length_ / 2 + 1ms);
    const auto windows = length_ / window_length + 1;
    for (std::int64_t window = 0; window < windows; ++window) {
      auto random = family_root.split(format("window/{}", window));
      if (!random.chance(intensity)) continue;
      const Duration start =
          window * window_length + random.between(Duration::zero(), window_length - 1ms);
      const auto& kind = random.pick(kinds);
      if (start > length_ * 9 / 10) continue;
      strike(family, kind, std::chrono::duration_cast<std::chrono::milliseconds>(start), random);
    }
  }

  /// A kind comes at most once in a window. It has one try with `intensity` for each 4 of its weight.
  void errors(Ratio intensity) {
    const auto window = std::max<Duration>(20s, length_ / most_attacks);
    const auto warm_up = std::min<Duration>(length_ / 8, 8s);
    const auto last = length_ * 4 / 5;
    for (Duration begin = warm_up; begin < last; begin += window) {
      int number = 0;
      for (const auto& each : targets_.errors) {
        auto random = root_.split(format("errors/{}/{}", begin.count(), number++));
        bool is_drawn = false;
        for (int left = each.weight; left > 0; left -= 4) is_drawn |= random.chance(intensity);
        if (!is_drawn) continue;
        const Duration start = std::chrono::floor<std::chrono::milliseconds>(
            random.between(begin, std::min(begin + window, last)));
        AttackScript script{targets_, random, start, length_ - start};
        each.write(script);
        std::ranges::move(script.chains, std::back_inserter(drawn_));
      }
    }
  }

  /// A few faults of the kinds that the limits name, at any time.
  void scatter() {
    constexpr std::int64_t most = 6;  // chosen: more hide each other
    auto random = root_.split("scatter");
    for (auto left = random.between(1, most); left > 0; --left) {
      const Duration at = std::chrono::floor<std::chrono::milliseconds>(
          random.between(Duration::zero(), length_ * 9 / 10));
      strike_kind(random.pick(limits_->kinds), at, random);
    }
  }

  /// Lets some single faults wait for a trace event. A power loss keeps its time, because the
  /// minority rule needs to know when its node is down.
  void trigger_by_facts(std::size_t from = 0) {
    if (limits_ == nullptr || limits_->facts.empty()) return;
    for (auto at = from; at < drawn_.size(); ++at) {
      auto random = root_.split(format("trigger/{}", at));
      auto& chain = drawn_[at].chain;
      if (chain.on || std::holds_alternative<sim::PowerLoss>(chain.first) || !random.chance({1, 2}))
        continue;
      chain.on = sim::OnFact{.kind = random.pick(limits_->facts), .since = drawn_[at].at};
    }
  }

  /// Every node of one group loses power, and what it had not synced, at one instant.
  void cut_all_power() {
    auto random = root_.split("beyond-promise");
    const auto nodes = candidates(sim::PowerLoss::traits);
    if (nodes.empty() || !random.chance({1, 2})) return;
    const auto all = "all " + random.pick(nodes).group;
    const Duration at = std::chrono::floor<std::chrono::milliseconds>(
        random.between(length_ / 10, length_ * 9 / 10));
    FaultChain chain{.on = {}, .first = sim::PowerLoss{all, {}, sim::PowerFate::lost}, .links = {}};
    chain.links.push_back({0, 1s, sim::Restart{all}});
    if (is_allowed(chain.first)) drawn_.push_back({at, std::move(chain)});
  }

  /// Returns the time until the next attack may start.
  Duration one_attack(bool is_first) {
    auto attacks = all_attacks();
    std::erase_if(attacks,
                  [is_first](const Attack& each) { return each.is_only_first && !is_first; });
    auto random = root_.split("one-attack");
    const auto choices = weighted(attacks);
    const auto* attack = random.pick(choices);
    AttackScript script{targets_, random.split("script"), 0s, length_, is_first};
    const auto length = attack->write(script);
    std::ranges::move(script.chains, std::back_inserter(drawn_));
    return length;
  }

  std::vector<sim::FaultStep> take() {
    std::stable_sort(
        drawn_.begin(), drawn_.end(),
        [](const TimedChain& left, const TimedChain& right) { return left.at < right.at; });
    std::vector<sim::FaultStep> steps;
    for (auto& [at, chain, event_group] : drawn_) {
      // An attack that ends early is still survivable, because healing follows.
      if (limits_ != nullptr && steps.size() + 1 + chain.links.size() > limits_->most_steps) break;
      const int first = first_step_ + static_cast<int>(steps.size());
      sim::Trigger when = sim::AtInstant{at};
      if (chain.on) when = std::move(*chain.on);
      steps.push_back({std::move(when), std::move(chain.first), Ratio{1, 1}});
      for (auto& link : chain.links) {
        steps.push_back(
            {sim::AfterStep{first + link.after, link.delay}, std::move(link.fault), Ratio{1, 1}});
      }
    }
    return steps;
  }

 private:
  std::vector<Attack> all_attacks() {
    auto attacks = targets_.attacks;
    attacks.push_back({[this](AttackScript& script) { return single_fault(script); }, 2});
    return attacks;
  }

  static std::vector<const Attack*> weighted(const std::vector<Attack>& attacks) {
    std::vector<const Attack*> all;
    for (const auto& each : attacks)
      all.insert(all.end(), static_cast<std::size_t>(each.weight), &each);
    return all;
  }

  bool names_kinds() const { return limits_ != nullptr && !limits_->kinds.empty(); }

  /// Whether the limits have its kind, and the targets every node that it names.
  bool is_allowed(const sim::Fault& fault) const {
    if (limits_ == nullptr || sim::only_undoes(fault)) return true;
    if (names_kinds() && !contains(limits_->kinds, std::string(sim::key_of(fault)))) return false;
    const auto nodes = candidates(traits_of(fault));
    bool has_nodes = true;
    const auto check = [&]<class Name, class Field>(Name, const Field& field) {
      if constexpr (std::is_same_v<Name, sim::field::Victim>) {
        const bool is_role = field == "teller" || field.find_first_of(" :") != std::string::npos ||
                             field.empty() || contains(targets_.roles, field);
        has_nodes &= is_role || std::ranges::count(nodes, field, &FaultTarget::node) > 0;
      }
    };
    std::visit([&check](auto kind) { kind.io(check); }, fault);
    return has_nodes;
  }

  bool is_allowed(const AttackScript& script) const {
    return std::ranges::all_of(script.chains, [this](const TimedChain& timed) {
      return is_allowed(timed.chain.first) &&
             std::ranges::all_of(timed.chain.links,
                                 [this](const auto& link) { return is_allowed(link.fault); });
    });
  }

  /// Attacks come one after another: overlapping ones would defeat any configuration.
  void attack(const sim::Random& family_root, Ratio intensity) {
    if (intensity.numerator == 0) return;
    const auto attacks = all_attacks();
    auto random = family_root.split("order");
    const auto rarity = std::min<std::int64_t>(
        std::int64_t{1000} * intensity.denominator / intensity.numerator, 1'000'000'000);
    const Duration longest_pause = std::max<Duration>(rarity * 1ms, 2 * length_ / most_attacks);
    const auto warm_up = std::min<Duration>(length_ / 8, 8s);
    std::vector<const Attack*> unused;
    Duration start = random.between(warm_up / 2, warm_up);
    for (int number = 0; start < length_ * 9 / 10; ++number) {
      if (unused.empty()) unused = weighted(attacks);
      const auto* next = random.pick(unused);
      std::erase(unused, next);
      if (next->is_only_first && number > 0) continue;
      start = std::chrono::floor<std::chrono::milliseconds>(start);
      AttackScript script{targets_, family_root.split(format("attack/{}", number)), start,
                          length_ - start, number == 0};
      const auto attack_length = next->write(script);
      if (!is_allowed(script)) continue;
      if (!next->exclusive_group.empty()) end_waiting_chains(next->exclusive_group, start);
      start += attack_length;
      start += random.between(Duration(1ms), longest_pause + 1ms);
      for (auto& timed : script.chains) {
        // Healing restarts whatever is still down.
        std::erase_if(timed.chain.links, [&](const FaultChain::Link& link) {
          return timed.at + link.delay >= length_;
        });
        if (timed.at < length_) drawn_.push_back(std::move(timed));
      }
    }
  }

  /// Limits the chains that wait for an event in `group`, so that their last step comes before `end`.
  void end_waiting_chains(const std::string& group, Duration end) {
    for (auto& [at, chain, event_group] : drawn_) {
      if (event_group != group || chain.on->until) continue;
      Duration length{};
      for (const auto& link : chain.links) length = std::max(length, link.delay);
      chain.on->until = std::max<Duration>(end - length, chain.on->since + 1ms);
    }
  }

  /// Covers what no attack thinks of, with a fault that destroys no data.
  Duration single_fault(AttackScript& script) {
    constexpr std::array families{FaultFamily::network, FaultFamily::crash, FaultFamily::partition,
                                  FaultFamily::slowness, FaultFamily::refusal};
    const auto family = script.random.pick(families);
    auto kinds = swarm_kinds(family);
    std::erase(kinds, sim::PowerLoss::key);
    const std::string kind(script.random.pick(kinds));
    const auto before = drawn_.size();
    if (names_kinds()) {
      strike_kind(script.random.pick(limits_->kinds), script.start, script.random);
    } else {
      strike(family, kind, script.start, script.random);
    }
    if (drawn_.size() == before) return {};
    trigger_by_facts(before);
    const auto& chain = drawn_.back().chain;
    return chain.links.empty() ? sim::duration_of(chain.first).value_or(0s)
                               : chain.links.front().delay;
  }

  /// A seed has its own character: each kind of fault is there or not for the whole run.
  static std::vector<std::string> kinds_in_play(FaultFamily family,
                                                const sim::Random& family_root) {
    std::vector<std::string> kinds;
    for (const auto kind : swarm_kinds(family)) {
      auto random = family_root.split(kind);
      if (random.chance({1, 2})) kinds.emplace_back(kind);
    }
    return kinds;
  }

  /// Those that no fault of the kind may strike are left out.
  std::vector<FaultTarget> candidates(const sim::FaultTraits& fault) const {
    std::vector<FaultTarget> found;
    std::copy_if(targets_.nodes.begin(), targets_.nodes.end(), std::back_inserter(found),
                 [&fault](const FaultTarget& target) { return !target.is_spared(fault); });
    return found;
  }

  void strike_kind(const std::string& kind, Duration at, sim::Random& random) {
    const auto fault = sim::fault_named(kind).value();
    const auto& traits = traits_of(fault);
    if (traits.swarm_place > 0 && chain_kinds(traits.family).empty())
      return strike(traits.family, kind, at, random);
    const auto nodes = candidates(traits);
    if (nodes.empty()) return;
    const auto& victim = random.pick(nodes);
    if (traits.undone_by == sim::Restart::key) {
      if (!may_be_down(victim, at, length_)) return;
      outages_.push_back({victim.node, victim.group, at, length_});
    }
    drawn_.push_back(
        {at, {.on = {}, .first = limits_->other_fault(kind, victim.node, random), .links = {}}});
  }

  void strike(FaultFamily family, const std::string& kind, Duration at, sim::Random& random) {
    if (!chain_kinds(family).empty()) {
      if (auto chain = draw_chain(kind, targets_, random))
        drawn_.push_back({at, std::move(*chain)});
      return;
    }
    const auto& traits = traits_of(*sim::fault_named(kind));
    auto targets = candidates(traits);
    if (targets.empty()) return;
    const auto target = random.pick(targets);
    const auto longest = limits_ == nullptr ? 15s : std::clamp<Duration>(length_ / 2, 500ms, 15s);
    const auto lasting =
        Duration(random.between(Duration(500ms), longest).count() / 1'000'000 * 1'000'000);
    if (family == FaultFamily::crash || kind == "isolate") {
      if (!may_be_down(target, at, at + lasting)) return;
      outages_.push_back({target.node, target.group, at, at + lasting});
    }
    auto fault = family == FaultFamily::partition ? partition_of(kind, target, lasting, random)
                                                  : fault_of(kind, target.node, lasting, random);
    if (!fault) return;
    FaultChain chain{.on = {}, .first = std::move(*fault), .links = {}};
    if (traits.undone_by == sim::Restart::key)
      chain.links.push_back({0, lasting, sim::Restart{target.node}});
    drawn_.push_back({at, std::move(chain)});
  }

  /// A cut through the target's group.
  std::optional<sim::Fault> partition_of(const std::string& kind, const FaultTarget& target,
                                         Duration lasting, sim::Random& random) const {
    if (kind == "one_way") {
      const auto flow = random.chance({1, 2}) ? sim::Flow::inbound : sim::Flow::outbound;
      return sim::OneWay{target.node, flow, lasting};
    }
    const auto size_of = [&target](const std::vector<FaultTarget>& nodes) {
      return std::count_if(nodes.begin(), nodes.end(), [&target](const FaultTarget& other) {
        return other.group == target.group;
      });
    };
    // Nobody who is spared may be cut off by the way.
    const auto members = candidates(traits_of(*sim::fault_named(kind)));
    if (size_of(members) < 2 || size_of(members) < size_of(targets_.nodes)) return std::nullopt;
    std::vector<sim::Target> side;
    for (const auto& other : members) {
      if (other.group != target.group) continue;
      if (other.node == target.node || random.chance({1, 2})) side.push_back(other.node);
    }
    const auto among = "all " + target.group;
    if (kind == "majorities_ring") return sim::MajoritiesRing{among, lasting};
    if (kind == "bridge") return sim::Bridge{target.node, among, lasting};
    if (kind == "hub_only") return sim::HubOnly{target.node, among, lasting};
    if (kind == "split") return sim::Split{std::move(side), lasting};
    const auto period = Duration(random.between(200, 4'000) * 1'000'000);
    return sim::Flapping{std::move(side), period, lasting};
  }

  std::optional<sim::Fault> fault_of(const std::string& kind, const std::string& node,
                                     Duration lasting, sim::Random& random) const {
    const auto empty = *sim::fault_named(kind);
    const bool is_of_a_link = std::visit(
        [](const auto& fault) {
          return requires { fault.to; };
        },
        empty);
    if (is_of_a_link) {
      auto others = candidates(traits_of(empty));
      std::erase_if(others, [&node](const FaultTarget& other) { return other.node == node; });
      if (others.empty()) return std::nullopt;
      const auto to = random.pick(others).node;
      if (kind == "stall") return sim::Stall{node, to, lasting};
      if (kind == "silent_drop") return sim::SilentDrop{node, to, lasting};
      if (kind == "break") return sim::Break{node, to};
      if (kind == "refuse") return sim::RefuseConnects{node, to, lasting};
      if (kind == "lose_reply")
        return sim::LoseReply{node, to, static_cast<int>(random.between(1, 3)), lasting};
      if (kind == "latency") {
        sim::Latency latency;
        latency.distribution = sim::Distribution::exponential;
        latency.low = 100us;
        latency.mean = Duration(random.between(1, 50) * 1'000'000);
        return sim::OddLatency{node, to, latency, lasting};
      }
      const auto by = Duration(random.between(1, 500) * 1'000'000);
      return sim::Slow{node, to, by, lasting};
    }
    if (kind == "isolate") return sim::Isolate{node, lasting};
    if (kind == "process_crash") return sim::ProcessCrash{node};
    if (kind == "power_loss") return sim::PowerLoss{node};
    if (kind == "pause") return sim::Pause{node, lasting};
    if (kind == "fail_sync") return sim::FailSync{node, 1};
    if (kind == "disk_full") return sim::DiskFull{node, lasting};
    if (kind == "stall_disk") return sim::StallDisk{node, lasting};
    if (kind == "slow_cpu") {
      const auto by = Duration(random.between(1, 50) * 1'000'000);
      return sim::SlowCpu{node, by, lasting};
    }
    if (kind == "slow_disk") {
      const auto by = Duration(random.between(1, 200) * 1'000'000);
      return sim::SlowDisk{node, by, lasting};
    }
    if (kind == "clock_step") {
      const auto by = Duration(random.between(-30'000, 30'000) * 1'000'000);
      return sim::ClockStep{node, by};
    }
    const auto ppm = static_cast<std::int32_t>(
        random.between(-500, 500));  // chosen: the worst that NTP corrects
    return sim::ClockDrift{node, ppm};
  }

  int most_down(const std::string& group) const {
    if (const auto found = targets_.max_down.find(group); found != targets_.max_down.end())
      return found->second;
    const auto members =
        std::count_if(targets_.nodes.begin(), targets_.nodes.end(),
                      [&group](const FaultTarget& target) { return target.group == group; });
    return std::max(1, static_cast<int>(members - 1) / 2);
  }

  bool may_be_down(const FaultTarget& target, Duration from, Duration to) const {
    // A machine that has just come back needs some time to be counted on again.
    constexpr Duration recovery = 5s;
    int down = 0;
    for (const auto& outage : outages_) {
      const bool overlaps = outage.from < to + recovery && from < outage.to + recovery;
      if (!overlaps) continue;
      if (outage.node == target.node) return false;
      if (outage.group == target.group) ++down;
    }
    return down < most_down(target.group);
  }

  const FaultTargets& targets_;
  Duration length_;
  sim::Random root_;
  int first_step_;
  const FaultLimits* limits_;  // null in a hunt
  std::vector<Outage> outages_;
  std::vector<TimedChain> drawn_;
};

}  // namespace

std::vector<sim::FaultStep> draw_faults(const FaultMix& mix, const FaultTargets& targets,
                                        Duration length, std::uint64_t seed, int first_step) {
  Draw draw(targets, length, seed, first_step);
  for (const auto family : mix.families) draw.family(family, mix.intensity);
  if (mix.errors && mix.families.contains(FaultFamily::aimed)) draw.errors(mix.intensity);
  return draw.take();
}

sim::FaultPlan draw_limited_faults(const FaultMix& mix, const FaultTargets& targets,
                                   Duration length, std::uint64_t seed, const FaultLimits& limits) {
  Draw draw(targets, length, seed, 0, &limits);
  const bool is_aimed = mix.families.contains(FaultFamily::aimed);
  if (limits.kinds.empty()) {
    for (const auto family : mix.families) draw.family(family, mix.intensity);
    if (mix.errors && is_aimed) draw.errors(mix.intensity);
  } else if (is_aimed) {
    draw.family(FaultFamily::aimed, mix.intensity);
  } else {
    draw.scatter();
  }
  if (!is_aimed) draw.trigger_by_facts();
  if (limits.beyond_promise) draw.cut_all_power();
  return {draw.take()};
}

DrawnAttack draw_attack(const FaultTargets& targets, std::uint64_t seed, bool is_first) {
  // Attacks have a long form that waits for timeouts, and a short one for little room.
  const Duration room = sim::Random(seed).split("room").chance({1, 2}) ? 60s : 20s;
  Draw draw(targets, room, seed, 0);
  const auto length = draw.one_attack(is_first);
  return {{draw.take()}, length};
}

bool may_miss_faults(const Value& document) {
  const auto* faults = document.find("faults");
  const auto* may_miss = faults == nullptr ? nullptr : faults->find(may_miss_key);
  return may_miss != nullptr && may_miss->boolean();
}

}  // namespace logquake::scenario
