#include "harness/scenario/fault_sequence.h"

#include <algorithm>
#include <bit>
#include <optional>
#include <set>
#include <utility>

#include "harness/scenario/fault_reader.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/random.h"

namespace logquake::scenario {
namespace {

struct FaultSequence {
  std::string name;
  Ratio chance{1, 2};
  std::int64_t repeat = 1;
  std::vector<std::string> nodes;                // {a}, {b} and so on
  std::vector<std::vector<const Value*>> steps;  // the alternatives of each
};

FaultSequence read_sequence(TableReader& table, const FaultTargets& targets) {
  constexpr std::int64_t most_repeats = 1000;  // chosen
  FaultSequence sequence;
  sequence.name = table.required_text("name");
  sequence.chance = table.ratio("chance", sequence.chance);
  sequence.repeat = table.integer("repeat", 1, 1, most_repeats);
  std::vector<std::string> groups;
  for (const auto& target : targets.nodes) {
    if (!contains(groups, target.group)) groups.push_back(target.group);
  }
  const auto group = table.choice("nodes", groups, "");
  for (const auto& target : targets.nodes) {
    if (table.has("nodes") ? target.group == group : !target.is_spared("crash"))
      sequence.nodes.push_back(target.node);
  }
  const auto* steps = table.value("steps");
  if (steps == nullptr || steps->elements().empty()) {
    table.fail("steps", Phrase("expected a list of steps"));
    return sequence;
  }
  for (const auto& step : steps->elements()) {
    auto& alternatives = sequence.steps.emplace_back();
    for (const auto& each : step.elements()) alternatives.push_back(&each);
    if (alternatives.empty()) alternatives.push_back(&step);
  }
  return sequence;
}

/// Replaces the lists, ranges and node names in a step with single values.
struct StepChoices {
  const std::vector<std::string>& nodes;
  sim::Random& random;
  std::optional<std::size_t> position{};  // taken from every list, instead of a random one
  std::size_t longest_list = 1;

  Value settled(const Value& value) {
    if (const auto& list = value.elements(); !list.empty()) {
      longest_list = std::max(longest_list, list.size());
      return settled(position ? list[*position % list.size()] : random.pick(list));
    }
    Value result = value.is(Value::Kind::text) ? Value::of_text(settled_text(value.text())) : value;
    result.place = value.place;
    // The content hash ignores the order of keys, so the draws must too.
    std::set<std::string> keys;
    for (const auto& entry : value.entries()) keys.insert(entry.key);
    for (const auto& key : keys) result.set(key, settled(*value.find(key)));
    return result;
  }

  std::string settled_text(std::string text) {
    if (const auto dots = text.find(".."); dots != std::string::npos) {
      const auto low = parse_duration(text.substr(0, dots));
      const auto high = parse_duration(text.substr(dots + 2));
      if (low && high && Duration::zero() <= *low && *low <= *high)
        return logquake::to_text(drawn_between(*low, *high));
    }
    for (auto at = text.find('{'); at != std::string::npos; at = text.find('{', at + 1)) {
      if (at + 2 >= text.size() || text[at + 2] != '}' || text[at + 1] < 'a') continue;
      const auto index = static_cast<std::size_t>(text[at + 1] - 'a');
      if (index < nodes.size()) text.replace(at, 3, nodes[index]);
    }
    return text;
  }

  /// Each doubling is equally likely: races take milliseconds, and timeouts take seconds.
  Duration drawn_between(Duration low, Duration high) {
    if (low > Duration::zero() && high / low >= 4) {
      const auto doublings = std::bit_width(static_cast<std::uint64_t>(high / low / 2));
      low *= std::int64_t{1} << random.below(static_cast<std::uint64_t>(doublings));
      if (high / low >= 4) high = low * 2;
    }
    return std::max<Duration>(low, random.between(low, high) / 1ms * 1ms);
  }
};

struct SequenceStep {
  Duration delay{};
  std::optional<sim::FaultStep> fault;  // none: the step only waits
  std::optional<Duration> restart_after;
};

/// The node that a fault takes down; empty for other faults.
std::string node_taken_down(const sim::Fault& fault) {
  if (const auto* crash = std::get_if<sim::ProcessCrash>(&fault)) return crash->node;
  if (const auto* loss = std::get_if<sim::PowerLoss>(&fault)) return loss->node;
  if (const auto* wipe = std::get_if<sim::WipeDisk>(&fault)) return wipe->node;
  if (const auto* restore = std::get_if<sim::RestoreDisk>(&fault)) return restore->node;
  return {};
}

SequenceStep read_sequence_step(Value value, const FaultTargets& targets,
                                const std::vector<std::string>& fact_kinds, Problems& problems) {
  const std::string path = "faults.sequence.steps";
  if (!value.is(Value::Kind::table) || value.find("at") != nullptr ||
      value.find("after") != nullptr || value.find("number") != nullptr) {
    problems.add(value.place, path +
                                  ": expected a table with a fault and `delay` or `on`, without "
                                  "`at`, `after` or `number`");
    return {};
  }
  const bool only_waits = value.entries().size() == (value.find("delay") != nullptr ? 1U : 0U);
  if (!only_waits && value.find("on") == nullptr) value.set("at", Value::of_text("0s"));
  TableReader table(value, path, problems);
  SequenceStep step;
  if (!table.has("on")) step.delay = table.duration("delay", Duration::zero());
  if (only_waits) return step;
  std::vector<int> numbers;
  step.fault = read_fault_step(table, numbers, targets, fact_kinds);
  step.restart_after = table.optional_duration("restart_after");
  if (step.restart_after && step.fault && node_taken_down(step.fault->what).empty())
    table.fail("restart_after",
               Phrase("expected a fault that takes its `node` down, such as process_crash"));
  return step;
}

sim::Restart restart_after_fault(const sim::Fault& fault, const FaultTargets& targets) {
  const auto node = node_taken_down(fault);
  // A role has another holder by then.
  const bool is_fixed = node == "teller" || node.starts_with("all ") ||
                        std::ranges::count(targets.nodes, node, &FaultTarget::node) > 0;
  return {is_fixed ? node : "crashed"};
}

void draw_sequence(FaultSequence sequence, const FaultTargets& targets, Duration length,
                   sim::Random& random, sim::FaultPlan& plan) {
  // Delays count from the last event trigger, so that a step that misses does not end the sequence.
  std::optional<int> anchor;
  Duration elapsed{};
  int number = sim::next_number(plan);
  for (std::int64_t round = 0; round < sequence.repeat; ++round) {
    random.shuffle(sequence.nodes);
    for (const auto& alternatives : sequence.steps) {
      Problems problems("");
      const Value& picked = *random.pick(alternatives);
      auto step = read_sequence_step(StepChoices{sequence.nodes, random}.settled(picked), targets,
                                     {}, problems);
      if (step.delay >= length - elapsed) return;
      elapsed += step.delay;
      if (!step.fault || !problems.empty()) continue;
      if (std::holds_alternative<sim::OnFact>(step.fault->when)) {
        anchor = number;
        elapsed = {};
      } else if (anchor) {
        step.fault->when = sim::AfterStep{*anchor, elapsed};
      } else {
        step.fault->when = sim::AtInstant{elapsed};
      }
      plan.steps.push_back(*step.fault);
      if (step.restart_after) {
        plan.steps.push_back({sim::AfterStep{number, *step.restart_after},
                              restart_after_fault(step.fault->what, targets)});
      }
      number += step.restart_after ? 2 : 1;
    }
  }
}

}  // namespace

bool has_fault_sequences(const Value& document) {
  const auto* faults = document.find("faults");
  return faults != nullptr && faults->find("sequence") != nullptr;
}

void check_fault_sequences(TableReader& faults, const FaultTargets& targets,
                           const std::vector<std::string>& fact_kinds) {
  auto& problems = faults.problems();
  sim::Random random(1);
  std::set<std::string> names;
  for (auto& table : faults.tables("sequence")) {
    const auto sequence = read_sequence(table, targets);
    if (!names.insert(sequence.name).second)
      table.fail("name", Phrase("expected a name that no other sequence has"));
    for (const auto& alternatives : sequence.steps) {
      for (const Value* step : alternatives) {
        const auto before = problems.size();
        StepChoices choices{sequence.nodes, random};
        for (std::size_t at = 0; at < choices.longest_list && problems.size() == before; ++at) {
          choices.position = at;
          read_sequence_step(choices.settled(*step), targets, fact_kinds, problems);
        }
      }
    }
  }
}

void draw_fault_sequences(const Value& document, const FaultTargets& targets, Duration length,
                          std::uint64_t seed, sim::FaultPlan& plan) {
  if (!has_fault_sequences(document)) return;
  Problems reported_by_check("");
  for (const auto& each : document.find("faults")->find("sequence")->elements()) {
    TableReader table(each, "", reported_by_check);
    auto sequence = read_sequence(table, targets);
    auto random = sim::Random(seed).split("faults/sequence").split(sequence.name);
    if (random.chance(sequence.chance))
      draw_sequence(std::move(sequence), targets, length, random, plan);
  }
}

}  // namespace logquake::scenario
