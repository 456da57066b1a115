// Learns what inputs do to the items of one place that are not their own.
#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "app/service_test/learning/references.h"
#include "scenarios/effects/ledger/own_items.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test::learning {
namespace {

using effects::any;
using effects::value_in;

bool is_near(double one, double other) { return std::abs(one - other) <= std::abs(one) * 1e-4; }

class SharedLearning {
 public:
  SharedLearning(const Item& first, const References& runs, const std::vector<Effect>& own)
      : place_(first.place),
        runs_(runs),
        is_secondary_(first.is_secondary),
        has_own_(std::ranges::count(own, place_, &Effect::place) > 0) {
    // With limited stock, only the inputs that got some move a counter.
    for (const auto& effect : own) {
      for (const auto& [field, values] : effect.one_of) {
        for (const auto& value : values) conditions_.push_back({{field, value}});
      }
      auto constants = effect.with;
      std::erase_if(constants, [](const auto& each) { return each.second == any; });
      if (effect.is_optional && !constants.empty()) conditions_.push_back(std::move(constants));
    }
    for (const auto& run : runs) {
      for (const auto* item : run.unowned_items(place_)) note(*item, run.observation);
    }
    note_start_up_values();
  }

  std::vector<Effect> learn() && {
    if (is_secondary_) return keyed_totals();
    if (expires_) return {ignored(Gap::expires, "")};
    if (Effect number{.place = place_, .check = check_}; !has_own_ && fit(number)) {
      add_constants(number);
      effects_.push_back(std::move(number));
      has_other_items_ = false;
      new_fields_.clear();
    }
    for (const auto& [field, keys] : changed_) {
      if (!learn_field(field, keys)) effects_.push_back(ignored(Gap::overwritten, field));
    }
    // A total that is written once, as after a cache is flushed.
    for (const auto& [field, keys] : new_fields_) {
      if (!changed_.contains(field) && keys.size() <= most_totals) learn_counters(field, keys);
    }
    const bool has_total = std::ranges::any_of(effects_, &Effect::is_counter);
    if (has_deletion_ || (has_other_items_ && !has_total))
      effects_.push_back(ignored(Gap::no_input, ""));
    return std::move(effects_);
  }

 private:
  using Keys = std::set<std::string>;
  static constexpr std::size_t most_totals = 4;

  void note(const Item& item, const effects::Observation& observation) {
    if (item.versions.back().at < observation.first_input) return;
    expires_ = expires_ || item.expires_soon;
    if (item.nature != Item::Nature::stored) check_ = Effect::Check::may_repeat;
    const bool is_new = item.created() >= observation.first_input;
    if (item.now().empty()) {
      has_deletion_ = has_deletion_ || !is_new || is_cleaned_up(item, observation);
      has_other_items_ = true;
      return;
    }
    has_other_items_ = has_other_items_ || is_new;
    const auto first = is_new ? item.versions.front().fields : item.before(observation.first_input);
    for (const auto* fields : {&first, &item.now()}) {
      for (const auto& [field, value] : *fields) {
        if (is_new) new_fields_[field].insert(item.key);
        const auto differs = [&, &name = field](const Item::Version& each) {
          return each.at >= observation.first_input && !each.fields.empty() &&
                 value_in(each.fields, name) != value_in(first, name);
        };
        if (std::ranges::any_of(item.versions, differs)) changed_[field].insert(item.key);
      }
    }
  }

  /// A program writes its start time or id again after a restart.
  void note_start_up_values() {
    const auto others = runs_.back().unowned_items(place_);
    for (const auto* item : runs_.front().unowned_items(place_)) {
      const auto at = item->versions.back().at;
      if (at <= 0s || at >= runs_.front().observation.first_marker() || item->is_secondary)
        continue;
      const auto other = std::ranges::find(others, item->key, &Item::key);
      if (other == others.end()) has_other_items_ = true;
      for (const auto& [field, value] : other == others.end() ? Fields() : item->now()) {
        if (value != value_in((*other)->now(), field)) changed_[field].insert(item->key);
      }
    }
  }

  Effect ignored(Gap gap, const std::string& field) const {
    return {.place = place_,
            .check = Effect::Check::ignore,
            .gap = gap,
            .key = std::string(any),
            .field = field};
  }

  static double per_input(const Effect& counter, const Reference& run) {
    const auto movers = std::ranges::count_if(run.numbers, [&](int number) {
      return counter.only_with.empty() ||
             effects::has_values(run.ownership.of(number), counter.only_with, number);
    });
    return movers == 0 ? 0 : run.ownership.change_of(counter) / static_cast<double>(movers);
  }

  /// One equal step for each input. A race may lose an update when inputs come at once, which the faults should find.
  bool has_equal_steps(const Effect& counter) const {
    const auto& run = runs_.front();
    const auto items = run.unowned_items(place_);
    const auto item = std::ranges::find(items, counter.key, &Item::key);
    if (item == items.end()) return false;
    double last = 0;
    std::size_t steps = 0;
    for (const auto& version : (*item)->versions) {
      const auto now = parse_number<double>(value_in(version.fields, counter.field)).value_or(0);
      const auto step = now - std::exchange(last, now);
      if (version.at < run.observation.first_input || step == 0) continue;
      if (!is_near(counter.by, step)) return false;
      ++steps;
    }
    return steps == run.numbers.size();
  }

  /// Sets `by` and `only_with`. The runs have different numbers of inputs, so a timer or a clock does not fit.
  bool fit(Effect& counter) const {
    for (const auto& condition : conditions_) {
      counter.only_with = condition;
      counter.by = per_input(counter, runs_.front());
      if (std::isnormal(counter.by) &&
          (is_near(counter.by, per_input(counter, runs_.back())) || has_equal_steps(counter)))
        return true;
    }
    return false;
  }

  /// The new items name no input, but their constant fields can be compared.
  void add_constants(Effect& number) {
    std::map<std::string, std::set<std::string>> values;
    for (const auto& run : runs_) {
      for (const auto* item : run.unowned_items(place_)) {
        if (item->now().empty() || item->created() < run.observation.first_input) continue;
        const auto fields = effects::comparable(item->now(), 0);
        for (const auto& [field, keys] : new_fields_) values[field].insert(value_in(fields, field));
      }
    }
    for (const auto& [field, all] : values) {
      changed_.erase(field);
      all.size() == 1 ? void(number.with[field] = *all.begin()) : number.varies.push_back(field);
    }
    has_deletion_ = has_deletion_ && number.by > 0;
  }

  /// For each of the items, or else for all together, as when each input takes another seat.
  bool learn_counters(const std::string& field, const Keys& keys) {
    std::vector<Effect> each;
    for (const auto& key : keys.size() <= most_totals ? keys : Keys()) {
      if (Effect counter{.place = place_, .key = key, .field = field}; fit(counter))
        each.push_back(std::move(counter));
    }
    if (each.size() < keys.size()) {
      each = {{.place = place_, .key = std::string(any), .field = field}};
      if (!fit(each.front())) return false;
    }
    effects_.insert(effects_.end(), each.begin(), each.end());
    return true;
  }

  bool learn_field(const std::string& field, const Keys& keys) {
    if (learn_counters(field, keys)) return true;
    if (keys.size() > 1) return false;
    std::set<std::string> finals;
    for (const auto& run : runs_) {
      const auto items = run.unowned_items(place_);
      const auto item = std::ranges::find(items, *keys.begin(), &Item::key);
      if (item == items.end() || (*item)->created() >= run.observation.first_input) return false;
      finals.insert(value_in(effects::comparable((*item)->now(), 0), field));
      // A timer moves it equally in both runs, because they are equally long.
      if ((*item)->versions.back().at > run.observation.sent.back().at + effects::patience)
        return false;
    }
    if (finals.size() > 1) return false;
    effects_.push_back({.place = place_,
                        .with = {{field, *finals.begin()}},
                        .key = *keys.begin(),
                        .field = field});
    return true;
  }

  /// A topic that is not compacted may still carry a running total for a key. A step of 1 may be
  /// a serial id, which has gaps after a rollback.
  std::vector<Effect> keyed_totals() {
    for (const auto& [field, keys] : changed_) {
      for (const auto& key : keys.size() <= most_totals ? keys : Keys()) {
        if (Effect counter{.place = place_, .key = key, .field = field};
            fit(counter) && std::abs(counter.by) != 1)
          effects_.push_back(std::move(counter));
      }
    }
    return std::move(effects_);
  }

  const EffectPlace& place_;
  const References& runs_;
  bool is_secondary_;
  bool has_own_;
  std::vector<Fields> conditions_{Fields()};
  std::map<std::string, Keys> changed_;     // by field: the items in which it changes
  std::map<std::string, Keys> new_fields_;  // likewise, the new items that have it
  Effect::Check check_ = Effect::Check::once;
  bool expires_ = false;
  bool has_other_items_ = false;
  bool has_deletion_ = false;
  std::vector<Effect> effects_;
};

}  // namespace

std::vector<Effect> learn_shared_effects(const Item& first, const References& runs,
                                         const std::vector<Effect>& own) {
  return SharedLearning(first, runs, own).learn();
}

}  // namespace logquake::scenario::service_test::learning
