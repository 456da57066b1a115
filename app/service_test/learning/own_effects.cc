// Learns the items that each input leaves in one place, and the value of each of their fields.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "app/service_test/learning/references.h"
#include "scenarios/effects/ledger/own_items.h"

namespace logquake::scenario::service_test::learning {
namespace {

using effects::absent;
using effects::any;
using effects::value_in;
using Values = std::set<std::string>;

/// An item as it is when a judged run would stop waiting. All fields are comparable().
struct Settled {
  Fields fields;
  std::vector<Fields> earlier;
};

/// What one input of one run has left.
struct Left {
  int number = 0;
  std::vector<Settled> items{};

  Values values_of(const std::string& field) const {
    Values values;
    for (const auto& item : items) values.insert(value_in(item.fields, field));
    return values;
  }
};

enum class Dependence : std::uint8_t { constant, on_marker, varying };

Dependence dependence_of(const std::string& field, const std::vector<Left>& inputs) {
  std::set<Values> all;
  std::map<int, Values> by_marker;
  int confirmed = 0;
  for (const auto& input : inputs) {
    if (input.items.empty()) continue;
    const auto values = input.values_of(field);
    all.insert(values);
    const auto [other, is_first] = by_marker.emplace(input.number, values);
    if (!is_first && other->second != values) return Dependence::varying;
    confirmed += is_first ? 0 : 1;
  }
  if (all.size() == 1) return Dependence::constant;
  return confirmed >= 3 ? Dependence::on_marker : Dependence::varying;
}

/// For each field, in how many inputs it is.
std::map<std::string, int> fields_in(const std::vector<Left>& inputs) {
  std::map<std::string, int> counts;
  for (const auto& input : inputs) {
    Values names;
    for (const auto& item : input.items) {
      for (const auto& [name, value] : item.fields) names.insert(name);
    }
    for (const auto& name : names) ++counts[name];
  }
  return counts;
}

Fields only_fields(const Settled& item, const Values& names) {
  Fields part;
  for (const auto& name : names) part[name] = value_in(item.fields, name);
  return part;
}

class OwnLearning {
 public:
  OwnLearning(Effect base, const References& runs) : base_(std::move(base)) {
    for (const auto& run : runs) {
      for (const int number : run.numbers) {
        inputs_.push_back({number});
        for (const auto* item : items_of(number, run)) settle(*item, run);
      }
    }
  }

  std::vector<Effect> learn() {
    if (!has_any_) return {};
    if (expires_) {
      base_.check = Effect::Check::ignore;
      base_.gap = Gap::expires;
      return {base_};
    }
    if (has_batch_) return {of_batches()};
    std::vector<Effect> shapes;
    for (auto& [values, inputs] : by_shape()) shapes.push_back(of_shape(std::move(inputs)));
    if (!shapes.empty() || base_.prepared != Effect::Prepared::no) return shapes;
    base_.count = 0;  // such as an outbox
    return {base_};
  }

 private:
  std::vector<const Item*> items_of(int number, const Reference& run) const {
    if (base_.prepared == Effect::Prepared::no) return run.own_items(number, base_.place);
    auto items = run.prepared_items(number, base_.place);
    std::erase_if(items, [&run](const Item* item) {
      return item->before(run.due()) == run.ownership.as_prepared(*item);
    });
    return items;
  }

  void settle(const Item& item, const Reference& run) {
    has_any_ = true;
    expires_ = expires_ || item.expires_soon;
    has_batch_ = has_batch_ || run.ownership.is_batch(item);
    const auto due = run.due();
    if (item.created() > due) {
      base_.check = Effect::Check::may_repeat;  // such as a reminder every ten minutes
      base_.gap = Gap::count_varies;
      return;
    }
    auto versions = item.versions;
    if (is_cleaned_up(item, run.observation)) {
      base_.may_be_deleted = true;
      versions.pop_back();
    }
    auto& input = inputs_.back();
    Settled settled;
    for (const auto& version : versions) {
      auto fields = effects::comparable(version.fields, input.number);
      if (version.at <= due) {
        if (!settled.fields.empty()) settled.earlier.push_back(settled.fields);
        settled.fields = std::move(fields);
        continue;
      }
      for (const auto& [name, value] : fields) {
        if (value != value_in(settled.fields, name)) changes_later_.insert(name);
      }
    }
    if (!settled.fields.empty()) input.items.push_back(std::move(settled));
  }

  Values fields_that_are(Dependence most, const std::vector<Left>& inputs) const {
    Values names;
    for (const auto& [name, count] : fields_in(inputs)) {
      if (!changes_later_.contains(name) && dependence_of(name, inputs) <= most) names.insert(name);
    }
    return names;
  }

  /// Items differ in shape if they differ in a field that has the same values for all inputs.
  std::map<Fields, std::vector<Left>> by_shape() const {
    const auto constant = fields_that_are(Dependence::constant, inputs_);
    std::map<Fields, std::vector<Left>> shapes;
    for (std::size_t at = 0; at < inputs_.size(); ++at) {
      for (const auto& item : inputs_[at].items) {
        auto& inputs = shapes[only_fields(item, constant)];
        inputs.resize(inputs_.size());
        inputs[at].number = inputs_[at].number;
        inputs[at].items.push_back(item);
      }
    }
    return shapes;
  }

  static void set_count(const std::vector<Left>& inputs, Effect& effect) {
    const auto size = [](const Left& each) { return std::ssize(each.items); };
    const auto [least, most] = std::ranges::minmax_element(inputs, {}, size);
    effect.count = std::max<std::int64_t>(size(*least), 1);
    effect.is_optional = size(*least) == 0;
    if (size(*least) != size(*most)) effect.gap = Gap::count_varies;
    if (size(*most) > effect.count) effect.check = Effect::Check::may_repeat;
  }

  Effect of_batches() const {
    auto effect = base_;
    set_count(inputs_, effect);
    effect.varies = {std::string(any)};
    return effect;
  }

  Effect of_shape(std::vector<Left> inputs) const {
    auto effect = base_;
    // Two relays may both send an outbox row, which is still one record.
    if (effect.check == Effect::Check::may_repeat) {
      const auto decided = fields_that_are(Dependence::on_marker, inputs);
      for (auto& input : inputs) {
        std::set<Fields> seen;
        std::erase_if(input.items, [&](const Settled& item) {
          return !seen.insert(only_fields(item, decided)).second;
        });
      }
    }
    set_count(inputs, effect);
    for (const auto& [name, count] : fields_in(inputs)) {
      // Its name is an id, as in a map of orders.
      count == 1 ? effects::add_once(effect.varies, std::string(any))
                 : add_field(name, inputs, effect);
    }
    for (const auto& name : changes_later_) effects::add_once(effect.varies, name);
    return effect;
  }

  void add_field(const std::string& name, const std::vector<Left>& inputs, Effect& effect) const {
    constexpr std::size_t few = 3;
    Values finals;
    Values earlier;
    Fields by_marker;
    bool is_single = true;
    for (const auto& input : inputs) {
      is_single = is_single && input.values_of(name).size() <= 1;
      for (const auto& item : input.items) {
        finals.insert(by_marker[effects::marker_of(input.number)] = value_in(item.fields, name));
        for (const auto& fields : item.earlier) earlier.insert(value_in(fields, name));
      }
    }
    const bool is_steady = !changes_later_.contains(name);
    const auto has_digit = [](const std::string& value) {
      return value.find_first_of("0123456789") != std::string::npos;
    };
    if (is_steady && finals.size() == 1) {
      effect.with[name] = *finals.begin();
    } else if (is_steady && is_single && dependence_of(name, inputs) == Dependence::on_marker) {
      effect.by_marker[name] = std::move(by_marker);
    } else if (is_steady && finals.size() <= few && std::ranges::none_of(finals, has_digit)) {
      effect.one_of[name].assign(finals.begin(),
                                 finals.end());  // "done", until the stock is sold out
    } else {
      effect.varies.push_back(name);
      // A `sent_at` may be the only sign that something was done.
      if (!finals.contains(absent)) effect.with[name] = any;
    }
    std::erase_if(earlier, [&finals](const auto& value) { return finals.contains(value); });
    if (earlier.size() > few)
      std::erase_if(earlier, [](const auto& value) { return value != absent; });
    if (!earlier.empty()) effect.earlier[name].assign(earlier.begin(), earlier.end());
  }

  Effect base_;
  std::vector<Left> inputs_;  // of both runs
  Values changes_later_;
  bool has_any_ = false;
  bool expires_ = false;
  bool has_batch_ = false;
};

/// A relay or a timer may finish a preparation after the first input.
bool comes_without_input(const Effect& effect, const Reference& run) {
  return std::ranges::any_of(run.spares, [&](int number) {
    const bool is_new = effect.prepared == Effect::Prepared::no;
    const auto has_it = [&](const Item* item) {
      const auto fields = item->before(run.due());
      return !fields.empty() && fields != run.ownership.as_prepared(*item) &&
             effects::wrong_fields(effect, effects::comparable(fields, number), number, false)
                 .empty();
    };
    return std::ranges::any_of(
        is_new ? run.own_items(number, effect.place) : run.prepared_items(number, effect.place),
        has_it);
  });
}

}  // namespace

std::vector<Effect> learn_own_effects(const Effect& base, const References& runs) {
  auto all = OwnLearning(base, runs).learn();
  for (auto& effect : all) {
    if (!effect.is_checked() || !comes_without_input(effect, runs.front())) continue;
    effect.check = Effect::Check::ignore;
    effect.gap = Gap::also_without_input;
  }
  return all;
}

}  // namespace logquake::scenario::service_test::learning
