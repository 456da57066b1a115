#include "harness/scenario/fault_reader.h"

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

#include "harness/scenario/fact_filter.h"
#include "sim/base/format.h"
#include "sim/base/suggested.h"
#include "sim/base/suggestion.h"
#include "sim/clock.h"

namespace logquake::scenario {
namespace {

// ---- targets ----

/// Judges whom a fault names, as far as that can be known before the run.
class TargetCheck {
 public:
  explicit TargetCheck(const FaultTargets& targets) : targets_(targets) {
    for (const auto& target : targets.nodes) {
      names_.push_back(target.node);
      if (std::find(groups_.begin(), groups_.end(), target.group) == groups_.end())
        groups_.push_back(target.group);
    }
    for (const auto& role : targets.roles) names_.push_back(role);
    names_.emplace_back("crashed");
    names_.emplace_back("teller");
    for (const auto& group : groups_) {
      names_.push_back("any " + group);
      names_.push_back("all " + group);
    }
    for (const auto& [zone, nodes] : targets.zones) {
      names_.push_back("any " + zone);
      names_.push_back("all " + zone);
    }
  }

  /// Nothing, or what is wrong with the name.
  std::string trouble_with(const std::string& name) const {
    if (name.empty()) return "expected the name of a node";
    if (targets_.nodes.empty() || name == "*") return {};
    if (std::find(names_.begin(), names_.end(), name) != names_.end()) return {};
    for (const auto& role : targets_.roles) {
      if (role.ends_with(':') && name.starts_with(role) && name.size() > role.size()) return {};
    }
    if (!targets_.are_all_known && is_one_of_a_group(name)) return {};
    return format("no node or role \"{}\"{}", name, suggestion(name, names_));
  }

 private:
  /// "broker-4", where there are brokers.
  bool is_one_of_a_group(std::string_view name) const {
    const auto dash = name.rfind('-');
    return dash != name.npos && dash + 1 < name.size() &&
           name.find_first_not_of("0123456789", dash + 1) == name.npos &&
           std::find(groups_.begin(), groups_.end(), name.substr(0, dash)) != groups_.end();
  }

  const FaultTargets& targets_;
  std::vector<std::string> groups_;
  std::vector<std::string> names_;
};

// ---- facts to wait for ----

sim::FactMatch read_match(TableReader& on, const std::vector<std::string>& fact_kinds) {
  sim::FactMatch match;
  match.kind = read_fact_kind(on, fact_kinds);
  auto where = on.table("where");
  if (!where) return match;
  for (const auto& entry : where->everything().entries()) {
    if (const auto text = printed_scalar(entry.value)) {
      match.where[entry.key] = *text;
    } else {
      where->fail_expected(entry.key, Phrase("a text, a whole number, true or false"));
    }
  }
  return match;
}

// ---- a fault's fields ----

/// Fills in the fields of a fault from the table under its key; given to Fault::io().
class FieldReader {
 public:
  FieldReader(TableReader& table, const TargetCheck& targets, const FaultTargets& known,
              const std::vector<std::string>& fact_kinds)
      : table_(table), targets_(targets), known_(known), fact_kinds_(fact_kinds) {}

  void operator()(std::string_view name, std::string& text) { text = table_.text(name); }
  void operator()(sim::field::Action name, std::string& action) {
    read_one_of(name, known_.actions, "action", action);
  }
  void operator()(sim::field::Site name, std::string& site) {
    read_one_of(name, known_.sites, "yield site", site);
  }

  void operator()(sim::field::Whom name, sim::Target& target) {
    table_.know(name);
    if (!target.empty() && !table_.has(name)) return;  // it has a default
    const bool is_text = read_required(name, target);
    if (is_text) judge(name, target);
  }
  void operator()(sim::field::Victim name, sim::Target& node) {
    if (!name.instead.empty() && table_.has(name.instead) && !table_.has(name)) {
      table_.know(name);
      return;
    }
    (*this)(static_cast<const sim::field::Whom&>(name), node);
  }
  void operator()(sim::field::Side name, std::vector<sim::Target>& side) {
    side = table_.texts(name);
    if (side.empty()) table_.fail(name, Phrase("expected a list of nodes such as [\"broker-1\"]"));
    for (const auto& target : side) judge(name, target);
  }
  void operator()(sim::field::MoreVictims name, std::vector<sim::Target>& nodes) {
    table_.know(name);
    if (table_.has(name)) (*this)(sim::field::Side(name), nodes);
  }

  void operator()(std::string_view name, Duration& duration) {
    duration = table_.duration(name, duration, Duration::zero());
  }
  void operator()(sim::field::Delay name, Duration& by) { read_distance(name, by); }
  void operator()(sim::field::Shift name, Duration& by) { read_distance(name, by); }
  void operator()(sim::field::Over name, Duration& over) {
    require_duration(name);
    over = table_.duration(name, over, Duration::zero());
  }

  void operator()(sim::field::Count name, std::int32_t& count) {
    count = static_cast<std::int32_t>(table_.integer(name, count, 1, 1'000'000));
  }
  void operator()(sim::field::Drift name, std::int32_t& ppm) {
    constexpr auto most = sim::Clock::most_ppm;
    ppm = static_cast<std::int32_t>(table_.integer(name, ppm, -most, most));
  }
  void operator()(std::string_view name, sim::FactMatch& field) {
    if (auto match = table_.table(name)) field = read_match(*match, fact_kinds_);
  }
  void operator()(std::string_view name, sim::PathPattern& field) {
    field.glob = table_.text(name, field.glob);
    if (field.glob.empty()) table_.fail(name, Phrase("expected a path such as \"data/*.log\""));
  }
  void operator()(std::string_view name, sim::PowerFate& field) {
    std::vector<std::string> names;
    for (const auto fate : sim::power_fates) names.emplace_back(name_of(fate));
    const auto chosen = table_.choice(name, names, name_of(field));
    for (const auto fate : sim::power_fates) {
      if (name_of(fate) == chosen) field = fate;
    }
  }
  void operator()(sim::field::Buffer name, std::int64_t& field) {
    field = 65'536;  // chosen: a TCP window without scaling
    if (table_.has(name)) (*this)(std::string_view(name), field);
  }
  // Counts of bytes.
  void operator()(std::string_view name, std::int64_t& field) {
    constexpr std::int64_t most = 1'000'000'000'000;
    if (!table_.has(name)) table_.fail(name, Phrase("missing; expected a whole number"));
    field = table_.integer(name, 1, 1, most);
  }
  void operator()(std::string_view name, Ratio& field) {
    if (!table_.has(name)) table_.fail(name, Phrase("missing; expected a chance such as \"1/50\""));
    field = table_.ratio(name, Ratio{1, 1});
  }
  template <NamedEnum Choice>
  void operator()(std::string_view name, Choice& field) {
    std::vector<std::string> names;
    for (const auto each : every(Choice{})) names.emplace_back(name_of(each));
    if (!table_.has(name)) table_.fail(name, Phrase("missing; expected {}", quoted_list(names)));
    const auto chosen = table_.choice(name, names, name_of(field));
    for (const auto each : every(Choice{})) {
      if (name_of(each) == chosen) field = each;
    }
  }

 private:
  // Whether there is a text.
  bool read_required(std::string_view name, std::string& text) {
    const auto* value = table_.table_value().find(name);
    text = table_.required_text(name);
    return value != nullptr && value->is(Value::Kind::text);
  }
  void read_one_of(std::string_view name, const std::vector<std::string>& known,
                   std::string_view what, std::string& chosen) {
    if (!read_required(name, chosen) || known.empty()) return;
    if (std::find(known.begin(), known.end(), chosen) == known.end())
      table_.fail(name, Phrase("no {} \"{}\"{}", what, chosen, suggested(chosen, known)));
  }
  void judge(std::string_view name, const sim::Target& target) {
    if (const auto trouble = targets_.trouble_with(target); !trouble.empty())
      table_.fail(name, trouble);
  }
  void require_duration(std::string_view name) {
    if (!table_.has(name))
      table_.fail(name, Phrase("missing; expected a duration such as \"250ms\""));
  }
  // How much slower, later or further: without it the fault is none. The fault itself says which of
  // them may not be negative.
  void read_distance(std::string_view name, Duration& by) {
    require_duration(name);
    by = table_.duration(name, by, Duration::min());
  }

  TableReader& table_;
  const TargetCheck& targets_;
  const FaultTargets& known_;
  const std::vector<std::string>& fact_kinds_;
};

std::vector<std::string> all_fault_keys() {
  std::vector<std::string> keys;
  for (const auto key : sim::fault_keys()) keys.emplace_back(key);
  return keys;
}

/// What others call a fault; empty where the word is nobody's.
std::string_view usual_name(std::string_view word) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 12> names{{
      {"kill", "process_crash"},
      {"stop", "process_crash"},
      {"power_off", "power_loss"},
      {"shutdown", "power_loss"},
      {"start", "restart"},
      {"freeze", "pause"},
      {"delay", "slow"},
      {"packet_loss", "silent_drop"},
      {"drop", "silent_drop"},
      {"disconnect", "break"},
      {"partition", "isolate"},
      {"heal", "heal_all"},
  }};
  for (const auto& [other, name] : names) {
    if (other == word) return name;
  }
  return {};
}

// What no field can tell alone.
void check_together(TableReader& table, const sim::Fault& fault) {
  std::visit(
      [&table](const auto& named) {
        if constexpr (requires { named.trouble(); }) {
          if (const auto trouble = named.trouble()) table.fail(trouble->field, trouble->message);
        }
      },
      fault);
}

std::optional<sim::Fault> read_fault(TableReader& step, const FaultTargets& targets,
                                     const std::vector<std::string>& fact_kinds) {
  const TargetCheck check(targets);
  std::optional<sim::Fault> fault;
  for (const auto& key : all_fault_keys()) {
    step.know(key);
    if (!step.has(key)) continue;
    if (fault) {
      step.fail(key, Phrase("expected one fault per step, found also \"{}\"", sim::key_of(*fault)));
      continue;
    }
    fault = sim::fault_named(key);
    auto table = step.table(key);
    if (!table || !fault) continue;
    FieldReader reader(*table, check, targets, fact_kinds);
    const auto problems_before = step.problems().size();
    std::visit([&reader](auto& named) { named.io(reader); }, *fault);
    if (step.problems().size() == problems_before) check_together(*table, *fault);
  }
  return fault;
}

// ---- triggers ----

sim::OnFact read_on_fact(TableReader on, const std::vector<std::string>& fact_kinds) {
  auto match = read_match(on, fact_kinds);
  sim::OnFact trigger{.kind = std::move(match.kind), .where = std::move(match.where)};
  trigger.since = on.duration("since", Duration::zero(), Duration::zero());
  trigger.from_boot = on.boolean("from_boot", false);
  trigger.until = on.optional_duration("until");
  if (trigger.until && *trigger.until <= trigger.since)
    on.fail("until", Phrase("expected a time after `since`"));
  if (on.has("each")) {
    trigger.each = on.ratio("each", Ratio{1, 1});
    if (trigger.each->numerator == 0) on.fail("each", Phrase("expected a chance above zero"));
    trigger.occurrence = 0;  // a plan that was drawn already says which
  }
  trigger.occurrence =
      static_cast<int>(on.integer("occurrence", trigger.each ? 0 : 1, 1, 1'000'000'000));
  return trigger;
}

std::optional<sim::Trigger> read_trigger(TableReader& step, const std::vector<int>& earlier,
                                         const std::vector<std::string>& fact_kinds) {
  std::optional<sim::Trigger> trigger;
  int found = 0;
  if (const auto at = step.optional_duration("at")) trigger = sim::AtInstant{*at};
  found += step.has("at") ? 1 : 0;
  if (auto on = step.table("on")) trigger = read_on_fact(std::move(*on), fact_kinds);
  found += step.has("on") ? 1 : 0;
  if (const auto phase = step.choice("during", {"first-boot", "snapshot"}, ""); !phase.empty())
    trigger = sim::OnFact{.kind = phase == "snapshot" ? "cdc.snapshot-taken" : "node.started",
                          .from_boot = true};
  found += step.has("during") ? 1 : 0;
  if (auto after = step.table("after")) {
    if (earlier.empty()) step.fail("after", Phrase("the first step has no step before it"));
    sim::AfterStep reference;
    const auto problems_before = step.problems().size();
    reference.step = static_cast<int>(
        after->integer("step", 0, 0, earlier.empty() ? 0 : std::max(0, earlier.back())));
    if (!after->has("step")) {
      after->fail("step",
                  Phrase("missing; expected the number of an earlier step, counted from 0"));
    } else if (!earlier.empty() && step.problems().size() == problems_before &&
               std::find(earlier.begin(), earlier.end(), reference.step) == earlier.end()) {
      after->fail("step", Phrase("no earlier step has the number {}", reference.step));
    }
    reference.delay = after->duration("delay", Duration::zero());
    trigger = reference;
  }
  found += step.has("after") ? 1 : 0;
  if (found == 0)
    step.problems().add(step.place(),
                        Phrase("{}: expected a trigger: at, on, during or after", step.path()));
  if (found > 1)
    step.problems().add(step.place(),
                        Phrase("{}: expected one of at, on, during and after", step.path()));
  return found == 1 ? trigger : std::nullopt;
}

}  // namespace

std::optional<sim::FaultStep> read_fault_step(TableReader& step, std::vector<int>& numbers,
                                              const FaultTargets& targets,
                                              const std::vector<std::string>& fact_kinds) {
  const auto trigger = read_trigger(step, numbers, fact_kinds);
  const auto fault = read_fault(step, targets, fact_kinds);
  const auto probability = step.ratio("probability", Ratio{1, 1});
  constexpr int highest_number = 1'000'000;
  const int usual_number = numbers.empty() ? 0 : numbers.back() + 1;
  std::optional<int> number;
  if (step.has("number")) {
    number = static_cast<int>(step.integer("number", usual_number, usual_number, highest_number));
  }
  numbers.push_back(number.value_or(usual_number));
  if (!fault) {
    const auto keys = all_fault_keys();
    std::string hint;
    for (const auto& key : step.keys()) {
      const std::string usual(usual_name(key));
      const auto near = usual.empty() ? nearest(key, keys) : usual;
      if (near) hint = format("; did you mean \"{}\"?", *near);
    }
    if (hint.empty()) hint = format("; expected one of {}", quoted_list(keys));
    step.problems().add(step.place(), Phrase("{}: no fault in this step{}", step.path(), hint));
  }
  if (!trigger || !fault) return std::nullopt;
  return sim::FaultStep{*trigger, *fault, probability, number};
}

}  // namespace logquake::scenario
