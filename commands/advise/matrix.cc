#include "commands/advise/matrix.h"

#include <algorithm>
#include <span>

#include "commands/advise/evidence.h"
#include "commands/advise/symptoms.h"
#include "harness/run/concrete.h"
#include "harness/scenario/tunable_kit.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::advice {
namespace {

struct Component {
  std::string name;
  std::string group;
  std::vector<std::string> nodes{};
};

std::vector<Component> components_of(const Scenario& scenario) {
  const auto targets = scenario.setup->targets();
  std::vector<Component> all;
  for (const auto& each : targets.nodes) {
    if (each.is_spared("crash") && !contains(targets.clients, each.node)) continue;
    // Database servers are no copies of each other.
    const auto& name = each.group == "database" ? each.node : each.group;
    auto known = std::ranges::find(all, name, &Component::name);
    if (known == all.end()) known = all.insert(known, {name, each.group});
    known->nodes.push_back(each.node);
  }
  return all;
}

void add_outage(sim::FaultPlan& plan, sim::Fault fault, const std::string& node, Duration at,
                Duration length) {
  plan.steps.push_back({sim::AtInstant{at}, std::move(fault)});
  plan.steps.push_back(
      {sim::AfterStep{static_cast<int>(plan.steps.size()) - 1, length}, sim::Restart{node}});
}

struct Outcome {
  report::HarmKind rank = report::HarmKind::none;
  report::HarmKind name = report::HarmKind::none;
  std::string why{};
  const Observation* run = nullptr;
};

Outcome worst_of(std::span<const Observation* const> runs) {
  Outcome worst{.run = runs.front()};
  for (const auto* run : runs) {
    for (const auto& symptom : run->symptoms) {
      const bool is_dead = run->has_dead_link && (symptom.kind == report::HarmKind::outage ||
                                                  symptom.kind == report::HarmKind::violation);
      const auto rank =
          is_dead ? report::HarmKind::internal_loss : symptom.kind;  // worse than duplicates
      if (!is_waiting(symptom) && rank < worst.rank)
        worst = {rank, is_dead ? report::HarmKind::dead_link : symptom.kind, symptom.why, run};
    }
  }
  return worst;
}

}  // namespace

Matrix::Matrix(Experiments& experiments, std::uint64_t seed)
    : experiments_(experiments), seed_(seed) {
  const auto& scenario = *experiments.configuration({});
  const auto* kit = scenario.kit->tuning();
  const auto in_milliseconds = [](Duration time) {
    return std::chrono::floor<std::chrono::milliseconds>(time);
  };
  const auto at = std::min<Duration>(in_milliseconds(scenario.length / 3), 20s);
  const auto length = std::min<Duration>(in_milliseconds(scenario.length / 2),
                                         20s);  // above a broker's session timeout

  for (const auto& component : components_of(scenario)) {
    const auto restart = [&](sim::FaultPlan& plan, const std::string& node, Duration when) {
      const auto action =
          kit == nullptr ? "" : kit->stop_action(scenario.document, component.group, node);
      if (action.empty())
        return add_outage(plan, sim::ProcessCrash{node}, node, when,
                          std::min<Duration>(1s, length / 5));
      plan.steps.push_back({sim::AtInstant{when}, sim::Invoke{action, node}});
    };
    const auto on_each_node = [&](const char* fault, const auto& write) {
      for (const auto& node : component.nodes) {
        sim::FaultPlan plan;
        write(plan, node);
        add(component.name, fault, plan);
      }
    };

    on_each_node("restart", [&](auto& plan, const auto& node) { restart(plan, node, at); });
    on_each_node("crash", [&](auto& plan, const auto& node) {
      add_outage(plan, sim::ProcessCrash{node}, node, at, length);
    });
    on_each_node("power loss", [&](auto& plan, const auto& node) {
      add_outage(plan, sim::PowerLoss{node, {}, sim::PowerFate::lost}, node, at, length);
    });
    on_each_node("partition", [&](auto& plan, const auto& node) {
      plan.steps.push_back({sim::AtInstant{at}, sim::Isolate{node, length}});
    });

    // Each node must be back before the next one stops.
    const auto count = std::ssize(component.nodes);
    const auto gap = std::min<Duration>(
        in_milliseconds((scenario.length - at - 2s) / std::max<std::ptrdiff_t>(count - 1, 1)), 20s);
    if (count < 2 || gap < 9s) continue;
    sim::FaultPlan rolling;
    for (auto when = at; const auto& node : component.nodes)
      restart(rolling, node, std::exchange(when, when + gap));
    add(component.name, "rolling restart", rolling);
  }

  for (const auto& [name, nodes] : scenario.setup->targets().zones) {
    const auto zone = "all " + name;
    sim::FaultPlan dark;
    add_outage(dark, sim::PowerLoss{zone, {}, sim::PowerFate::lost}, zone, at, length);
    add("zone " + name, "power loss", dark);
    add("zone " + name, "partition", {{{sim::AtInstant{at}, sim::Split{{zone}, length}}}});
  }
}

void Matrix::add(const std::string& component, const char* fault, const sim::FaultPlan& plan) {
  Value script;
  set_plan(script, plan);
  if (!experiments_.with_script({}, script)) return;
  cells_.push_back({component, fault});
  scripts_.push_back(std::move(script));
}

Sample Matrix::runs(const Sets& sets) {
  experiments_.announce("trying single faults");
  return experiments_.run_scripts(sets, scripts_, seed_);
}

std::vector<Survival> Matrix::cells(const Sets& fixes, std::vector<NamedFile>& files) {
  const auto before = runs({});
  const auto after = fixes.empty() ? Sample{} : runs(fixes);
  std::vector<Survival> all;
  for (std::size_t first = 0; first < before.size();) {
    auto& cell = all.emplace_back(cells_[first]);
    const auto count =
        static_cast<std::size_t>(std::ranges::count_if(cells_, [&cell](const Survival& each) {
          return each.component == cell.component && each.fault == cell.fault;
        }));
    const auto worst = worst_of(std::span(before).subspan(first, count));
    cell = {cell.component, cell.fault, worst.name, worst.why, format("matrix-{}.toml", all.size()),
            seed_};
    if (!after.empty()) cell.after = worst_of(std::span(after).subspan(first, count)).name;
    if (const auto scenario = experiments_.written_out(*worst.run))
      std::ranges::move(files_of_scenario(*scenario, cell.file), std::back_inserter(files));
    first += count;
  }
  return all;
}

}  // namespace logquake::scenario::advice
