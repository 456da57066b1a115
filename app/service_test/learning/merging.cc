#include "app/service_test/learning/merging.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "scenarios/effects/ledger/deviations.h"
#include "sim/base/contains.h"

namespace logquake::scenario::service_test {
namespace {

using effects::any;
using effects::Effect;

/// Several effects have one subject if an input leaves several kinds of items in a place.
bool has_same_subject(const Effect& one, const Effect& other) {
  return one.place == other.place && one.field == other.field &&
         (one.key == other.key || one.key == any || other.key == any) &&
         (one.is_own() == other.is_own() || one.is_ignored()) &&
         (one.prepared == other.prepared ||
          (one.is_ignored() && one.prepared == Effect::Prepared::no &&
           one.gap == effects::Gap::none));
}

std::vector<Effect> about(const Effect& subject, const std::vector<Effect>& all) {
  std::vector<Effect> found;
  std::ranges::copy_if(all, std::back_inserter(found),
                       [&subject](const Effect& each) { return has_same_subject(subject, each); });
  return found;
}

/// Each alone, because an input that lacks one effect owes no counter.
bool holds(const std::vector<Effect>& subject, effects::Input input,
           const std::vector<Effect>& learnt, const effects::Observation& plain) {
  input.effects = subject;
  for (const auto& each : learnt) {
    if (!has_same_subject(subject.front(), each)) input.effects.push_back(each);
  }
  const auto inputs = static_cast<std::size_t>(plain.sent.back().input) + 1;
  effects::EffectsPlan plan{.inputs = std::vector(inputs, effects::Input{.is_setup = true}),
                            .is_strict = !subject.front().is_own()};
  plan.inputs.back() = std::move(input);
  return std::ranges::none_of(effects::deviations_of(plan, plain), [&](const auto& deviation) {
    return deviation.is_failure() &&
           std::ranges::count(deviation.differences, subject.front().place,
                              &report::Difference::place) > 0;
  });
}

std::size_t fields_in_common(const Effect& one, const Effect& other) {
  return static_cast<std::size_t>(std::ranges::count_if(one.with, [&other](const auto& each) {
    return other.with.contains(each.first) && other.with.at(each.first) == each.second;
  }));
}

/// What the user may have changed, unlike what learning would write again.
void keep_marks(const Effect& known, bool keeps_values, Effect& effect) {
  if (known.is_ignored() || effect.gap == effects::Gap::none) effect.check = known.check;
  effect.is_optional = effect.is_optional || known.is_optional;
  effect.may_be_deleted = effect.may_be_deleted || known.may_be_deleted;
  const auto forget = [&effect](const std::string& field) {
    effect.with.erase(field);
    effect.one_of.erase(field);
    effect.by_marker.erase(field);
    std::erase(effect.varies, field);
  };
  for (const auto& [field, value] : known.with) {
    if (value == any ? contains(known.varies, field) || contains(effect.varies, field)
                     : !keeps_values)
      continue;
    forget(field);
    effect.with[field] = value;
  }
  if (!keeps_values) return;
  for (const auto& [field, values] : known.one_of) {
    forget(field);
    effect.one_of[field] = values;
  }
  for (const auto& [field, values] : known.earlier) {
    for (const auto& value : values) effects::add_once(effect.earlier[field], value);
  }
}

std::size_t compared_fields(const Effect& effect) {
  return effect.with.size() + effect.one_of.size() + effect.by_marker.size();
}

}  // namespace

MergedEffects merge_effects(const effects::Input& known, std::vector<Effect> learnt,
                            const effects::Observation& plain, bool relearns) {
  // A place that could not be checked may have become checkable.
  auto stated = known.effects;
  std::erase_if(stated, [](const Effect& each) { return each.gap != effects::Gap::none; });
  const auto fresh = learnt;
  MergedEffects merged;
  while (!stated.empty()) {
    const auto old = about(stated.front(), stated);
    const auto is_its = [&old](const Effect& each) { return has_same_subject(old.front(), each); };
    auto now = about(old.front(), learnt);
    std::erase_if(stated, is_its);
    std::erase_if(learnt, is_its);
    const bool is_true = holds(old, known, fresh, plain);
    const bool is_learnt = !now.empty() && !now.front().is_ignored();
    if (is_true ? !is_learnt || !old.front().is_own() : !relearns) {
      now = old;
      for (auto& each : now) {
        if (each.is_own() && each.is_checked() &&
            each.place.kind != effects::EffectPlace::Kind::log)
          effects::add_once(each.varies, std::string(any));
      }
    } else if (!is_learnt) {
      merged.dropped.insert(merged.dropped.end(), old.begin(), old.end());
    } else {
      for (auto& each : now) {
        const auto& closest = *std::ranges::max_element(
            old, {}, [&each](const Effect& one) { return fields_in_common(one, each); });
        keep_marks(closest, is_true, each);
        if (each.is_checked() && compared_fields(each) > compared_fields(closest))
          merged.added.push_back(each);
      }
    }
    merged.all.insert(merged.all.end(), now.begin(), now.end());
  }
  for (const auto& each : learnt) {
    if (each.is_checked() && about(each, known.effects).empty()) merged.added.push_back(each);
  }
  std::ranges::move(learnt, std::back_inserter(merged.all));
  // In the order in which the input reaches them, so that the file does not change without need.
  std::ranges::stable_sort(merged.all, {}, [&fresh](const Effect& each) {
    return std::ranges::find_if(
               fresh, [&each](const Effect& one) { return has_same_subject(each, one); }) -
           fresh.begin();
  });
  return merged;
}

}  // namespace logquake::scenario::service_test
