#include "app/service_test/races/pairs.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "app/service_test/attacks.h"
#include "harness/document/patterns.h"
#include "models/database/values/engine_kind.h"
#include "reports/deviation_text.h"
#include "scenarios/effects/plan/plan_tables.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

/// Leaves as much of a number that each input lowers as one input takes. Nothing for other effects.
std::optional<std::string> last_unit_sql(const Effect& counter, const std::vector<Step>& steps,
                                         const Observation& calm) {
  const auto* writer = writer_of(counter.place, steps);
  const auto row = std::ranges::find_if(calm.items, [&counter](const Item& each) {
    return each.place == counter.place && each.key == counter.key;
  });
  // "shop.stock", or "shop.sales.stock" with a schema.
  const auto names = config::all_matches(counter.place.name, R"(^([\w-]+)\.([\w.]+))");
  if (counter.by >= 0 || !counter.is_checked() ||
      counter.place.kind != report::EffectPlace::Kind::table || writer == nullptr ||
      row == calm.items.end() || names.empty() || !calm.key_columns.contains(counter.place.name))
    return std::nullopt;
  const auto& engine = contains(calm.postgres_servers, writer->peer) ? database::postgres_engine
                                                                     : database::mariadb_engine;
  const auto quoted = [&engine](const std::string& name) {
    const std::string quote(1, engine.identifier_quote);
    return quote + config::replaced(name, ".", quote + "." + quote) + quote;
  };
  std::vector<std::string> conditions;
  for (const auto& column : calm.key_columns.at(counter.place.name))
    conditions.push_back(
        format("{} = '{}'", quoted(column),
               config::replaced(effects::value_in(row->now(), column), "'", "''")));
  if (conditions.empty()) return std::nullopt;
  const auto& parts = names.front().groups;
  return format("{}: UPDATE {} SET {} = {} WHERE {}", engine.has_schemas ? parts[1] : writer->peer,
                quoted(engine.has_schemas ? parts[2] : parts[0]), quoted(counter.field),
                effects::amount_text(-counter.by), joined(conditions, " AND "));
}

bool is_prepared_alike(const Input& one, const Input& other) {
  const auto table_of = [](const Input& input) {
    Input bare{.preparation = input.preparation};
    for (auto& sample : bare.preparation) sample.origin.clear();
    return effects::to_value(bare);
  };
  return !one.preparation.empty() && table_of(one) == table_of(other);
}

}  // namespace

std::vector<RacePair> race_pairs(const Input& input, const std::vector<Input>& all,
                                 const std::vector<Step>& steps, const Observation& calm) {
  auto second = input;
  second.update.clear();
  if (!input.update.empty()) {
    second.sample.body = input.update;
    return {{"an input and its update", "its update", {second}}};
  }
  std::vector<RacePair> pairs{{"the same input twice", "the same input", {second}, true},
                              {"two inputs", "another input", {second, true}}};
  for (const auto& effect : input.effects) {
    const auto sql = last_unit_sql(effect, steps, calm);
    if (!sql) continue;
    const auto state =
        format(" when {} is {}", report::shared_name(effect.place, effect.key, effect.field),
               effects::amount_text(-effect.by));
    pairs.push_back({"two inputs" + state, "another input" + state, {second, true}, false, *sql});
    break;
  }
  for (const auto& other : all) {
    if (other.title() != input.title() && other.update.empty() && is_prepared_alike(input, other))
      pairs.push_back({format("it and {}", other.title()), other.title(), {other}});
  }
  return pairs;
}

std::vector<RaceStep> interleaving_of(const std::vector<Step>& raced, const std::vector<Step>& own,
                                      const Step& held, Duration at, Duration length) {
  auto steps = raced;
  std::ranges::stable_sort(steps, {}, &Step::last_at);
  auto left = own;
  std::vector<RaceStep> all;
  bool is_waiting = false;
  for (const auto& step : steps) {
    if (step.last_at >= at && !std::exchange(is_waiting, true))
      all.push_back(
          {false, held.node,
           format("waits before {}", at > held.at ? "the commit of " + held.title : held.title)});
    // After the wait both go on, and the first goes on where it was.
    const auto next = std::ranges::find_if(left, [&step](const Step& each) {
      return each.node == step.node && each.title == step.title;
    });
    const bool is_first =
        next != left.end() && (step.last_at < at || step.last_at >= at + length - 1ns);
    if (is_first) left.erase(next);
    all.push_back({!is_first, step.node, step.title});
  }
  return all;
}

}  // namespace logquake::scenario::service_test
