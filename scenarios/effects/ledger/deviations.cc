#include "scenarios/effects/ledger/deviations.h"

#include <algorithm>
#include <utility>

#include "scenarios/effects/ledger/acceptance.h"
#include "scenarios/effects/ledger/mild_outcomes.h"
#include "scenarios/effects/ledger/race_outcome.h"
#include "scenarios/effects/ledger/shared_items.h"
#include "scenarios/effects/plan/failure_words.h"
#include "sim/base/contains.h"

namespace logquake::scenario::effects {
namespace {

std::vector<Effect> all_effects(const EffectsPlan& plan) {
  std::vector<Effect> all;
  for (const auto& input : plan.inputs)
    all.insert(all.end(), input.effects.begin(), input.effects.end());
  return all;
}

/// Adds what the items say about the cause.
void add_evidence(const std::vector<const Item*>& items, Deviation& deviation) {
  for (const auto* item : items) {
    if (deviation.backlog.program.empty()) deviation.backlog = item->backlog;
    if (deviation.lost_by.empty()) deviation.lost_by = item->lost_by;
    deviation.deliveries = std::max(deviation.deliveries, item->deliveries);
  }
}

class Comparison {
 public:
  Comparison(const EffectsPlan& plan, const Observation& observation)
      : plan_(plan),
        ownership_(observation, all_effects(plan)),
        has_failed_task_(std::ranges::any_of(observation.failed_connectors,
                                             [](const auto& each) { return each.second; })) {
    for (const auto& sent : observation.sent) {
      if (sent.input >= 0 && sent.at >= observation.first_input)
        states_.push_back(compare_own_items(sent, input_of(sent), ownership_, plan.is_strict));
    }
    const auto counters = compare_counters(plan, ownership_, states_);
    for (const auto& state : states_) {
      if (state.sent->is_judged) conclude(state);
    }
    // An item without an owner may be the trace of an input that is reported already.
    const bool has_lack = std::ranges::any_of(found_, [](const Deviation& each) {
      return each.kind != Kind::other_outcome &&
             std::ranges::any_of(each.differences, &Difference::is_lack);
    });
    for (const auto& each : counters) conclude(each);
    for (const auto& each : compare_background(plan, observation, ownership_, states_)) {
      if (!has_lack || each.difference.reason != Reason::unowned) conclude(each);
    }
    if (observation.refused > 0) {
      const auto& sent = observation.sent.at(static_cast<std::size_t>(observation.refused) - 1);
      found_.push_back({.kind = Kind::stuck,
                        .input = input_of(sent).title(),
                        .status = sent.status,
                        .error = sent.response});
    }
    std::ranges::stable_sort(found_, {}, &Deviation::kind);
  }

  std::vector<Deviation> found() && { return std::move(found_); }

 private:
  using Kind = Deviation::Kind;
  using Reason = Difference::Reason;

  const Input& input_of(const SentInput& sent) const {
    return plan_.inputs.at(static_cast<std::size_t>(sent.input));
  }

  void add(Deviation deviation, Kind kind, std::vector<Difference> differences) {
    if (differences.empty()) return;
    deviation.kind = kind;
    deviation.differences = std::move(differences);
    found_.push_back(std::move(deviation));
  }

  /// `state` is null for shared items.
  void add_by_place(const Deviation& base, Kind kind, const std::vector<Difference>& differences,
                    const Input& input, const InputState* state) {
    std::map<EffectPlace, std::vector<Difference>> places;
    for (const auto& each : differences) places[each.place].push_back(each);
    for (auto& [place, own] : places) {
      auto open = not_accepted(own, base.input, plan_.accepted, base.is_acknowledged);
      if (open.empty()) {
        add(base, Kind::other_outcome, own);
      } else if (kind <= Kind::duplicated && are_counts(open, input)) {
        add(base, Kind::miscounted, std::move(open));
      } else {
        const bool is_history = state != nullptr && are_history_rows(open, *state);
        add(base, is_history ? Kind::further_row : kind, std::move(open));
      }
    }
  }

  /// A dead letter explains whatever its input lacks.
  void add_outcome(const InputState& state, const Deviation& base, Kind kind,
                   std::vector<Difference> differences) {
    auto letter = kind == Kind::stuck ? std::nullopt : as_dead_letter(state);
    if (!letter) return add(base, kind, std::move(differences));
    const bool is_accepted =
        not_accepted({letter->front()}, base.input, plan_.accepted, base.is_acknowledged).empty();
    add(base, is_accepted ? Kind::other_outcome : Kind::dead_letter, *std::move(letter));
  }

  void conclude(const InputState& state) {
    Deviation base{.input = state.input->title(),
                   .number = state.sent->number,
                   .marker = marker_of(state.sent->number),
                   .is_acknowledged = state.sent->is_acknowledged};
    add_by_place(base, Kind::duplicated, state.duplicates, *state.input, &state);
    add(base, Kind::repeated, state.repeats);
    // A request that failed may leave nothing.
    if (!base.is_acknowledged && !state.has_begun && !state.is_diverted()) return;
    base.present = state.present;
    base.moved = state.moved;
    add_evidence(state.items, base);
    add_evidence(state.prepared, base);
    auto open = not_accepted(state.outcome, base.input, plan_.accepted, base.is_acknowledged);
    if (std::ranges::any_of(open, &Difference::is_lack))
      return add_outcome(state, base, kind_of_lack(state, base), state.outcome);
    // Unless the plan is strict, a new place may be one that the code got after its effects were learnt.
    std::erase_if(open, [&](const Difference& each) {
      return each.reason == Reason::new_place &&
             (!plan_.is_strict || contains(state.detours, each.place));
    });
    const bool has_failed = std::ranges::any_of(open, [](const Difference& each) {
      return each.reason == Reason::other_value && each.expected != absent &&
             suggests_failure(each.found);
    });
    auto kind = Kind::new_outcome;
    if (has_failed && base.is_acknowledged) kind = Kind::lost;
    if (has_failed && (!state.present.empty() || !state.moved.empty())) kind = Kind::half_done;
    if (!open.empty()) return add_outcome(state, base, kind, std::move(open));
    if (plan_.is_strict || state.has_lack()) add(base, Kind::other_outcome, state.outcome);
  }

  Kind kind_of_lack(const InputState& state, const Deviation& base) const {
    const auto may_be_there = [this](const Difference& each) {
      return each.reason == Reason::missing && each.field.empty() &&
             ownership_.strays_in(each.place) > (plan_.malformed_topic.empty() ? 0 : 1);
    };
    if (!base.backlog.program.empty() || has_failed_task_ ||
        std::ranges::count(state.outcome, Reason::left_over, &Difference::reason) > 0)
      return Kind::stuck;
    if (std::ranges::all_of(state.outcome, may_be_there)) return Kind::undecided;
    if (base.is_acknowledged) return Kind::lost;
    return state.has_begun ? Kind::half_done : Kind::new_outcome;
  }

  void conclude(const SharedDifference& shared) {
    Deviation base{.input = shared.input->title()};
    auto kind = shared.kind;
    if (shared.difference.reason == Reason::too_low) {
      for (const auto& state : states_) add_evidence(state.items, base);
      base.deliveries = 0;  // which input lacks it is not known
      if (!base.backlog.program.empty()) kind = Kind::stuck;
    }
    add_by_place(base, kind, {shared.difference}, *shared.input, nullptr);
  }

  const EffectsPlan& plan_;
  Ownership ownership_;
  bool has_failed_task_;  // of a connector: its records wait in their topic
  std::vector<InputState> states_;
  std::vector<Deviation> found_;
};

}  // namespace

std::vector<Deviation> deviations_of(const EffectsPlan& plan, const Observation& observation) {
  if (!plan.race) return Comparison(plan, observation).found();
  const auto deviation = race_deviation(plan, race_outcome_of(plan, observation));
  return deviation ? std::vector{*deviation} : std::vector<Deviation>();
}

}  // namespace logquake::scenario::effects
