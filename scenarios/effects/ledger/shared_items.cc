#include "scenarios/effects/ledger/shared_items.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "sim/base/text.h"

namespace logquake::scenario::effects {
namespace {

struct Share {
  bool must = false;
  bool may = false;
};

/// Whether the input must have moved the counter, and whether it may have.
Share share_of(const InputState& state, const Effect& counter) {
  if (!state.sent->is_judged) return {false, true};
  if (!counter.only_with.empty()) {
    const bool has_them = has_values(state.items, counter.only_with, state.sent->number);
    return {has_them, has_them || !state.outcome.empty()};
  }
  const bool has_begun = state.sent->is_acknowledged || state.has_begun;
  // A failed request may use up a sequence number.
  const bool may_stand_alone = !state.has_lack() || (counter.by == 1 && !counter.field.empty());
  return {has_begun && state.outcome.empty(), has_begun || may_stand_alone || state.is_diverted()};
}

/// Whether another effect changes the same number by an amount that is not known.
bool disturbs(const Effect& other, const Effect& counter) {
  return other.place == counter.place && other.field == counter.field &&
         (!other.is_counter() || !other.is_checked() || (other.key == any) != (counter.key == any));
}

/// `shortfall` is what the counter lacks if all of them had moved it. Those that lack most otherwise explain it first.
void attribute(std::vector<std::pair<InputState*, double>> diverted, double shortfall,
               const Effect& counter) {
  std::ranges::stable_sort(diverted, std::greater(), [](const auto& each) {
    return std::ranges::count_if(each.first->outcome, &Difference::is_lack);
  });
  for (const auto& [state, by] : diverted) {
    const Difference own{.reason = Difference::Reason::missing,
                         .place = counter.place,
                         .field = counter.field,
                         .item = counter.key};
    if (shortfall / by > 0.75) {
      shortfall -= by;
      state->outcome.push_back(own);
    } else {
      state->has_begun = true;
      state->moved.push_back(own);
    }
  }
}

std::optional<SharedDifference> compare_counter(const Effect& counter, double change,
                                                bool has_malformed,
                                                std::vector<InputState>& states) {
  using Kind = report::Deviation::Kind;
  double least = 0;
  double most = 0;
  double owed = 0;        // by the inputs that must have moved it, or are diverted
  double of_failed = 0;   // by those that failed, but have their other effects
  double of_refused = 0;  // not owed: by those that failed, and have no other effect
  const auto add = [&](double by, Share share) {
    (by > 0 ? least : most) += share.must ? by : 0;
    (by > 0 ? most : least) += share.may ? by : 0;
  };
  add(counter.by, {false, has_malformed});
  std::vector<std::pair<InputState*, double>> diverted;
  for (auto& state : states) {
    for (const auto& effect : state.input->effects) {
      if (disturbs(effect, counter)) return std::nullopt;
      if (effect.place != counter.place || effect.field != counter.field ||
          effect.key != counter.key)
        continue;
      const auto share = share_of(state, effect);
      const bool is_open = state.sent->is_judged && state.is_diverted() && effect.only_with.empty();
      add(effect.by, share);
      if (is_open) diverted.emplace_back(&state, effect.by);
      if (is_open || share.must) owed += effect.by;
      if (share.must && !state.sent->is_acknowledged) of_failed += effect.by;
      if (!share.may && !state.sent->is_acknowledged) of_refused += effect.by;
    }
  }
  const auto due = std::clamp(change, least, most);
  attribute(std::move(diverted), owed - change, counter);
  if (std::abs(change - due) < std::abs(counter.by) / 4) return std::nullopt;
  const bool is_low = (change - due) / counter.by < 0;
  auto kind = counter.check == Effect::Check::once ? Kind::duplicated : Kind::repeated;
  // An idempotency key that was stored without its row is no duplicate.
  if (kind == Kind::duplicated && (change - due - of_refused) / counter.by < 0.25)
    kind = Kind::half_done;
  if (is_low) kind = (change - due + of_failed) / counter.by > -0.25 ? Kind::half_done : Kind::lost;
  return SharedDifference{
      {is_low ? Difference::Reason::too_low : Difference::Reason::too_high, counter.place,
       counter.field, amount_text(due), amount_text(change), counter.key},
      kind};
}

/// Whether the number is a cursor, which has jumped over a gap in the serial ids of the inputs' rows.
/// A counter that is raised twice takes the gap's value on its way.
bool copies_serial_id(const Effect& counter, const Ownership& ownership,
                      const std::vector<InputState>& states) {
  std::set<double> values;
  for (const auto* item : ownership.unowned()) {
    if (item->place != counter.place || item->key != counter.key) continue;
    for (const auto& version : item->versions)
      values.insert(parse_number<double>(value_in(version.fields, counter.field)).value_or(0));
  }
  if (counter.by != 1 || values.empty() ||
      *values.rbegin() - *values.begin() < static_cast<double>(values.size()))
    return false;
  std::map<std::pair<EffectPlace, std::string>, std::set<double>> columns;
  for (const auto& state : states) {
    for (const auto* item : state.items) {
      for (const auto& [field, value] : item->versions.front().fields) {
        if (const auto id = parse_number<double>(value)) columns[{item->place, field}].insert(*id);
      }
    }
  }
  values.erase(values.begin());
  return std::ranges::any_of(
      columns, [&values](const auto& ids) { return std::ranges::includes(ids.second, values); });
}

class Background {
 public:
  Background(const Input& input, Duration first_input) : input_(input), first_input_(first_input) {}

  void compare_new(const Item& item) {
    if (item.now().empty() || item.deliveries > 0) return;  // what its reader does is compared
    bool is_expected = false;
    for (const auto& effect : input_.effects) {
      if (effect.place != item.place || (effect.is_own() && !effect.is_ignored()) ||
          effect.prepared != Effect::Prepared::no)
        continue;
      is_expected = true;
      if (!effect.is_checked() || !effect.field.empty()) continue;
      for (auto wrong : wrong_fields(effect, comparable(item.now(), 0), 0, false)) {
        wrong.reason = Difference::Reason::unowned;
        add_once(found, wrong);
      }
    }
    if (!is_expected) add_once(found, {Difference::Reason::unowned, item.place});
  }

  void compare_old(const Item& item, bool has_complete_input) {
    const auto before = comparable(item.before(first_input_), 0);
    const auto now = comparable(item.now(), 0);
    const auto add = [&](const std::string& field, const std::string& expected) {
      found.push_back({Difference::Reason::changed, item.place, field, expected,
                       value_in(now, field), item.key});
    };
    if (now.empty()) {
      if (!before.empty() && effect_on(item, "") == nullptr) add("", "");
      return;
    }
    std::set<std::string> fields;
    for (const auto* each : {&before, &now}) {
      for (const auto& [field, value] : *each) fields.insert(field);
    }
    for (const auto& field : fields) {
      const auto* effect = effect_on(item, field);
      if (effect == nullptr && value_in(before, field) != value_in(now, field))
        add(field, value_in(before, field));
      if (effect != nullptr && !effect->is_ignored() && !effect->is_counter() &&
          has_complete_input && !is_same(value_in(effect->with, field), value_in(now, field)))
        add(field, value_in(effect->with, field));
    }
  }

  std::vector<Difference> found;

 private:
  const Effect* effect_on(const Item& item, const std::string& field) const {
    const auto effect = std::ranges::find_if(input_.effects, [&](const Effect& each) {
      const bool fits_key = each.key.empty() || each.key == any || each.key == item.key;
      return each.place == item.place &&
             (each.is_own() ? each.is_ignored() : each.field == field && fits_key);
    });
    return effect == input_.effects.end() ? nullptr : &*effect;
  }

  const Input& input_;
  Duration first_input_;
};

}  // namespace

std::vector<SharedDifference> compare_counters(const EffectsPlan& plan, const Ownership& ownership,
                                               std::vector<InputState>& states) {
  std::vector<SharedDifference> found;
  std::set<std::tuple<EffectPlace, std::string, std::string>> seen;
  for (const auto& input : plan.inputs) {
    for (const auto& effect : input.effects) {
      if (!effect.is_counter() || !effect.is_checked() ||
          !seen.emplace(effect.place, effect.key, effect.field).second ||
          copies_serial_id(effect, ownership, states))
        continue;
      if (const auto one = compare_counter(effect, ownership.change_of(effect),
                                           !plan.malformed_topic.empty(), states))
        found.push_back({one->difference, one->kind, &input});
    }
  }
  return found;
}

std::vector<SharedDifference> compare_background(const EffectsPlan& plan,
                                                 const Observation& observation,
                                                 const Ownership& ownership,
                                                 const std::vector<InputState>& states) {
  // The malformed record has no marker, and may go anywhere.
  if (!plan.is_strict || !plan.malformed_topic.empty() || states.empty()) return {};
  const auto& input = *states.back().input;
  const bool has_complete_input = std::ranges::any_of(states, [](const InputState& each) {
    return each.sent->is_acknowledged && each.outcome.empty();
  });
  Background background(input, observation.first_input);
  for (const auto* item : ownership.unowned()) {
    if (item->is_secondary || item->expires_soon || is_input_topic(input, item->place)) continue;
    if (item->created() < observation.first_input) {
      background.compare_old(*item, has_complete_input);
    } else {
      background.compare_new(*item);
    }
  }
  std::vector<SharedDifference> found;
  for (auto& each : background.found)
    found.push_back({std::move(each), report::Deviation::Kind::new_outcome, &input});
  return found;
}

}  // namespace logquake::scenario::effects
