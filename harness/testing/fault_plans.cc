#include "harness/testing/fault_plans.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <variant>

#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// Whole tenths of seconds read better.
Duration drawn_duration(Duration most) {
  const auto tenths = std::max<std::int64_t>(1, most / 100ms);
  return *rc::gen::inRange<std::int64_t>(1, tenths + 1) * 100ms;
}

bool drawn_chance(int in) { return *rc::gen::inRange(0, in) == 0; }

template <class Element>
Element drawn_element(const std::vector<Element>& elements) {
  return *rc::gen::elementOf(elements);
}

/// Whom one kind of fault may strike.
struct Victims {
  std::vector<std::string> nodes;
  std::vector<std::string> groups;  // those of which nobody is spared
  std::vector<std::string> roles;
};

Victims victims_of(const sim::FaultTraits& fault, const FaultTargets& targets) {
  Victims victims;
  std::set<std::string> spared_groups;
  for (const auto& target : targets.nodes) {
    if (target.is_spared(fault)) {
      spared_groups.insert(target.group);
      continue;
    }
    victims.nodes.push_back(target.node);
    if (victims.groups.empty() || victims.groups.back() != target.group)
      victims.groups.push_back(target.group);
  }
  std::erase_if(victims.groups,
                [&](const std::string& group) { return spared_groups.contains(group); });
  for (const auto& role : targets.roles) {
    if (!role.ends_with(':')) victims.roles.push_back(role);
  }
  return victims;
}

/// Fills in the fields of a fault: given to Fault::io().
class FieldDrawer {
 public:
  FieldDrawer(const Victims& victims, const FaultPlanRange& range)
      : victims_(victims), range_(range) {}

  void operator()(std::string_view, std::string&) {}  // a free text: none
  void operator()(sim::field::Action, std::string& action) {
    action = drawn_element(range_.targets.actions);
  }
  void operator()(sim::field::Site, std::string& site) {
    site = drawn_element(range_.targets.sites);
  }
  void operator()(sim::field::Victim, sim::Target& node) { node = somebody(true); }
  void operator()(sim::field::Sender, sim::Target& from) {
    from = somebody(false);
    from_ = from;
  }
  void operator()(sim::field::Receiver, sim::Target& to) { to = other_than(from_); }
  void operator()(sim::field::Among, sim::Target& among) {
    if (!victims_.groups.empty()) among = "all " + drawn_element(victims_.groups);
  }
  void operator()(sim::field::MoreVictims, std::vector<sim::Target>&) {}  // one, or all of a group
  void operator()(sim::field::Side, std::vector<sim::Target>& side) {
    for (const auto& node : victims_.nodes) {
      if (drawn_chance(2)) side.push_back(node);
    }
    if (side.empty()) side.push_back(drawn_element(victims_.nodes));
  }

  void operator()(sim::field::Lasts, Duration& duration) {
    if (needs_end_ || !drawn_chance(6)) duration = drawn_duration(range_.length / 2);
  }
  void operator()(sim::field::Delay, Duration& by) {
    by = *rc::gen::inRange<std::int64_t>(1, 500) * 1ms;
  }
  void operator()(sim::field::Shift, Duration& by) {
    moved_by_ = drawn_duration(30s);
    by = drawn_chance(2) ? moved_by_ : -moved_by_;
  }
  void operator()(sim::field::Over, Duration& over) {
    over = moved_by_ + drawn_duration(range_.length / 4);  // no smeared clock goes back
  }
  void operator()(sim::field::Interval, Duration& interval) {
    interval = drawn_duration(range_.length / 4);
  }
  // Of a latency: a short one, and each after it longer.
  void operator()(std::string_view, Duration& latency) {
    const std::int64_t most = latest_ == Duration::zero() ? 20 : 200;
    latest_ += *rc::gen::inRange<std::int64_t>(1, most) * 1ms;
    latency = latest_;
  }

  void operator()(sim::field::Drift, std::int32_t& ppm) {
    ppm = *rc::gen::inRange<std::int32_t>(-500, 501);  // chosen: the worst that NTP corrects
  }
  void operator()(sim::field::Count, std::int32_t& count) {
    count = *rc::gen::inRange<std::int32_t>(1, 4);
  }
  void operator()(sim::field::Buffer, std::int64_t& bytes) {
    bytes = *rc::gen::inRange<std::int64_t>(1, 100) * 1000;
  }
  void operator()(std::string_view, std::int64_t& bytes_per_second) {
    bytes_per_second = *rc::gen::inRange<std::int64_t>(1, 1000) * 1000;
  }
  void operator()(std::string_view, Ratio& field) {
    field = Ratio{1, static_cast<std::uint32_t>(*rc::gen::inRange(1, 11))};
  }
  void operator()(std::string_view, sim::PathPattern&) {}  // all files
  void operator()(std::string_view, sim::FactMatch& field) {
    if (!range_.facts.empty() && drawn_chance(2)) field.kind = drawn_element(range_.facts);
  }
  void operator()(std::string_view, sim::PowerFate& field) {
    const auto& fates = sim::power_fates;
    field = fates[static_cast<std::size_t>(*rc::gen::inRange<int>(0, std::size(fates)))];
  }
  template <NamedEnum Choice>
  void operator()(std::string_view, Choice& field) {
    const auto all = every(Choice{});
    field = all[static_cast<std::size_t>(*rc::gen::inRange<int>(0, std::size(all)))];
  }

  template <class Kind>
  void fill(Kind& fault) {
    // These say nothing without a length.
    needs_end_ = std::is_same_v<Kind, sim::Swizzle> || std::is_same_v<Kind, sim::Flapping> ||
                 std::is_same_v<Kind, sim::ClockSmear>;
    fault.io(*this);
  }

 private:
  std::string somebody(bool may_be_many) const {
    const int kind = *rc::gen::inRange(0, 8);
    if (kind == 0 && !victims_.groups.empty()) return "any " + drawn_element(victims_.groups);
    if (kind == 1 && may_be_many && !victims_.groups.empty())
      return "all " + drawn_element(victims_.groups);
    if (kind == 2 && !victims_.roles.empty()) return drawn_element(victims_.roles);
    return drawn_element(victims_.nodes);
  }
  std::string other_than(const std::string& from) const {
    auto others = victims_.nodes;
    std::erase(others, from);
    return others.empty() || drawn_chance(8) ? "*" : drawn_element(others);
  }

  const Victims& victims_;
  const FaultPlanRange& range_;
  std::string from_;
  Duration latest_{};
  Duration moved_by_{};
  bool needs_end_ = false;
};

/// Draws one plan; inside rc::gen::exec, where `*gen` draws.
class PlanDrawer {
 public:
  explicit PlanDrawer(const FaultPlanRange& range) : range_(range) {
    const auto kinds = range.kinds.empty() ? fair_faults() : range.kinds;
    for (const auto& kind : kinds) {
      const auto& traits = traits_of(*sim::fault_named(kind));
      auto victims = victims_of(traits, range.targets);
      // A link, a side and a hub need somebody at the other end.
      const bool is_of_the_network = traits.nature == FaultFamily::network;
      if (victims.nodes.size() < (is_of_the_network ? 2U : 1U)) continue;
      if (kind == sim::Hold::key && range.targets.sites.empty()) continue;
      if (kind == sim::Invoke::key && range.targets.actions.empty()) continue;
      kinds_.push_back({kind, std::move(victims)});
    }
  }

  sim::FaultPlan draw() {
    if (kinds_.empty()) return {};
    const auto steps = static_cast<std::size_t>(*rc::gen::inRange(0, range_.most_steps + 1));
    while (plan_.steps.size() < steps) add_step();
    return std::move(plan_);
  }

 private:
  struct Kind {
    std::string key;
    Victims victims;
  };

  void add_step() {
    const auto& kind = kinds_[*rc::gen::inRange<std::size_t>(0, kinds_.size())];
    auto fault = *sim::fault_named(kind.key);
    FieldDrawer drawer(kind.victims, range_);
    std::visit([&drawer](auto& named) { drawer.fill(named); }, fault);
    const auto probability = drawn_chance(8) ? Ratio{1, 2} : Ratio{1, 1};
    auto trigger = drawn_trigger();
    const auto downed = downed_by(fault);
    plan_.steps.push_back({std::move(trigger), std::move(fault), probability});
    if (!downed || drawn_chance(3)) return;
    const auto step = static_cast<int>(plan_.steps.size()) - 1;
    plan_.steps.push_back({sim::AfterStep{step, drawn_duration(range_.length / 4)},
                           sim::Restart{*downed}, Ratio{1, 1}});
  }

  /// Whom a restart may name afterwards.
  static std::optional<sim::Target> downed_by(const sim::Fault& fault) {
    std::optional<sim::Target> node;
    if (const auto* crash = std::get_if<sim::ProcessCrash>(&fault)) node = crash->node;
    if (const auto* loss = std::get_if<sim::PowerLoss>(&fault)) node = loss->node;
    // What "any" or a role meant, nobody knows any more.
    if (node && (node->find(' ') != std::string::npos || node->find('-') == std::string::npos))
      node = node->starts_with("all ") ? *node : "crashed";
    return node;
  }

  sim::Trigger drawn_trigger() const {
    const int kind = *rc::gen::inRange(0, 8);
    if (kind < 2 && !range_.facts.empty()) {
      sim::OnFact on{.kind = drawn_element(range_.facts)};
      if (drawn_chance(3)) {
        on.occurrence = 0;
        on.each = Ratio{1, static_cast<std::uint32_t>(*rc::gen::inRange(2, 41))};
      } else {
        on.occurrence = *rc::gen::inRange(1, 21);
      }
      return on;
    }
    if (kind < 4 && !plan_.steps.empty()) {
      const auto step = *rc::gen::inRange(0, static_cast<int>(plan_.steps.size()));
      return sim::AfterStep{step, drawn_duration(range_.length / 4)};
    }
    return sim::AtInstant{drawn_duration(range_.length * 9 / 10)};
  }

  const FaultPlanRange& range_;
  std::vector<Kind> kinds_;
  sim::FaultPlan plan_;
};

}  // namespace

FaultPlanRange range_of(const Scenario& scenario) {
  FaultPlanRange range{.targets = scenario.setup->targets(), .length = scenario.length};
  for (const auto& site : scenario.kit->yield_sites()) range.targets.sites.emplace_back(site.name);
  return range;
}

std::vector<std::string> fair_faults() {
  std::vector<std::string> kinds;
  for (const auto& fault : sim::fault_traits()) {
    if (!fault.loses_synced_data && !fault.is_special) kinds.emplace_back(fault.key);
  }
  return kinds;
}

rc::Gen<sim::FaultPlan> fault_plans(FaultPlanRange range) {
  return rc::gen::noShrink(
      rc::gen::exec([range = std::move(range)] { return PlanDrawer(range).draw(); }));
}

}  // namespace logquake::scenario
