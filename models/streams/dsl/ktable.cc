#include "models/streams/dsl/ktable.h"

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "models/streams/dsl/folds.h"
#include "models/streams/dsl/kstream.h"
#include "models/streams/operators/table_join.h"
#include "sim/base/format.h"

namespace logquake::streams {

KTable KTable::derived(std::string_view prefix, Mapper compute, bool is_filter) const {
  const auto needs = std::make_shared<TableNeeds>();
  const auto of = [compute = std::move(compute)](const Data& key, const Data& value) {
    return value ? compute(key, value) : std::nullopt;
  };
  TablePlan plan = plan_;
  plan.send_old_values = [needs, upstream = plan_.send_old_values](Blueprint& into, bool force) {
    needs->sends_old = needs->sends_old || upstream(into, force);
    return needs->sends_old;
  };
  plan.lookup = [of, upstream = plan_.lookup](Blueprint& into) {
    auto lookup = upstream(into);
    lookup.get = [of, get = lookup.get](ProcessorContext& context, const std::string& key,
                                        std::optional<Timestamp> as_of) -> std::optional<Stamped> {
      const auto found = get(context, key, as_of);
      const auto value = found ? of(key, found->value) : std::nullopt;
      if (!value) return std::nullopt;
      return Stamped{*value, found->timestamp};
    };
    return lookup;
  };
  // With old values a filter can spare the tombstones of what never passed it.
  if (is_filter) plan.send_old_values(*blueprint_, false);
  const bool spares = is_filter && !plan_.is_versioned;
  plan.origin.node = blueprint_->add(
      blueprint_->next_name(prefix),
      [of, needs, spares](const Record& record, ProcessorContext& context) {
        Record update = record;
        update.value = of(record.key, record.value);
        update.old_value = needs->sends_old ? of(record.key, record.old_value) : std::nullopt;
        if (!spares || !needs->sends_old || update.value || update.old_value)
          context.forward(update);
      },
      {plan_.origin.node});
  return {blueprint_, std::move(plan)};
}

KTable KTable::filter(Predicate predicate) const {
  auto compute = [holds = std::move(predicate)](const Data& key, const Data& value) {
    return holds(key, value) ? value : std::nullopt;
  };
  return derived("KTABLE-FILTER", std::move(compute), true);
}

KTable KTable::map_values(Mapper mapper) const {
  return derived("KTABLE-MAPVALUES", std::move(mapper), false);
}

KTable KTable::suppress(Suppressed suppressed) const {
  auto& topology = blueprint_->topology;
  if (plan_.is_versioned) topology.refuse("suppress() is only supported for non-versioned KTables");
  if (!suppressed.time_limit && !plan_.grace)
    topology.refuse("Window close time is only defined for windowed computations.");
  const auto name = blueprint_->next_name("KTABLE-SUPPRESS");
  const auto store = blueprint_->next_name("KTABLE-SUPPRESS-STATE-STORE");
  const auto grace = plan_.grace.value_or(0);
  plan_.send_old_values(*blueprint_, true);
  topology.add_state_store({.name = store, .is_persistent = false, .logs_at_commit = true});
  Role role;
  if (!suppressed.time_limit)
    role = {.kind = Role::Kind::final_results,
            .name = name,
            .size = plan_.window_size,
            .grace = grace,
            .is_buffered = true};
  TablePlan plan = plan_;
  plan.origin.node = blueprint_->add(name, suppress_updates(store, suppressed, grace),
                                     {plan_.origin.node}, {store}, std::move(role));
  plan.lookup = [store, upstream = plan_.lookup](Blueprint& into) {
    return suppressed_lookup(store, upstream(into));
  };
  return {blueprint_, std::move(plan)};
}

KStream KTable::to_stream() const {
  Origin origin = plan_.origin;
  origin.node = blueprint_->add(blueprint_->next_name("KTABLE-TOSTREAM"),
                                [](const Record& record, ProcessorContext& context) {
                                  context.forward(record.with_value(record.value));
                                },
                                {origin.node});
  return {blueprint_, std::move(origin)};
}

KGroupedTable KTable::group_by(KeyValueMapper selector) const {
  plan_.send_old_values(*blueprint_, true);
  auto regroup = [select = std::move(selector)](const Record& record, ProcessorContext& context) {
    if (!record.is_latest) return;
    const auto group_of = [&](const Data& value) {
      const auto pair = value ? select(record.key, value) : KeyValue{};
      return pair.key && pair.value ? pair : KeyValue{};
    };
    const auto is = group_of(record.value);
    const auto was = group_of(record.old_value);
    const auto time = record.timestamp;
    if (was.key && was.key != is.key)
      context.forward({was.key, {}, time, record.headers, was.value});
    if (is.key)
      context.forward(
          {is.key, is.value, time, record.headers, was.key == is.key ? was.value : Data()});
  };
  return {blueprint_, blueprint_->add(blueprint_->next_name("KTABLE-SELECT"), std::move(regroup),
                                      {plan_.origin.node})};
}

KTable KTable::join_by_key(const KTable& other, ValueJoiner joiner, JoinType type) const {
  auto& into = *blueprint_;
  const auto name = into.next_name("KTABLE-MERGE");
  if (type != JoinType::inner) plan_.send_old_values(into, true);
  if (type == JoinType::outer) other.plan_.send_old_values(into, true);
  const auto needs = std::make_shared<TableNeeds>();
  TableJoin join{.type = type, .joiner = std::move(joiner), .needs = needs};
  join.left = plan_.lookup(into);
  join.right = other.plan_.lookup(into);
  Role role{.kind = Role::Kind::table_join, .name = name, .type = type, .joiner = join.joiner};
  if (plan_.is_versioned || other.plan_.is_versioned) role = {};
  const auto left = into.add(into.next_name("KTABLE-JOINTHIS"), join_tables(join, true),
                             {plan_.origin.node}, join.right.stores, role.as(Role::Part::left));
  const auto right =
      into.add(into.next_name("KTABLE-JOINOTHER"), join_tables(join, false),
               {other.plan_.origin.node}, join.left.stores, role.as(Role::Part::right));
  TablePlan plan{.origin = plan_.origin, .grace = plan_.grace};
  plan.origin.node = into.add(name, pass_on, {left, right}, {}, role.as(Role::Part::result));
  plan.origin.topics.insert(other.plan_.origin.topics.begin(), other.plan_.origin.topics.end());
  into.topology.copartition(plan.origin.topics);
  plan.send_old_values = [needs, one = plan_.send_old_values, two = other.plan_.send_old_values](
                             Blueprint& blueprint, bool) {
    one(blueprint, true);
    two(blueprint, true);
    return needs->sends_old = true;
  };
  plan.lookup = [lookup = joined_lookup(join)](Blueprint&) { return lookup; };
  return {blueprint_, std::move(plan)};
}

KTable KTable::join_by_foreign_key(const KTable& other, ForeignKeyExtractor foreign_key,
                                   ValueJoiner joiner, JoinType type) const {
  auto& into = *blueprint_;
  const auto named = [&into](std::string_view part) {
    return into.next_name(format("KTABLE-FK-JOIN-{}", part));
  };
  other.plan_.send_old_values(into, true);
  plan_.send_old_values(into, true);
  TableJoin join{.type = type, .joiner = std::move(joiner), .foreign_key = std::move(foreign_key)};
  join.left = plan_.lookup(into);
  join.right = other.plan_.lookup(into);
  const auto requests = named("SUBSCRIPTION-REGISTRATION") + "-topic";
  Role role{.kind = Role::Kind::table_join,
            .name = requests,
            .type = type,
            .joiner = join.joiner,
            .foreign_key = join.foreign_key};
  if (plan_.is_versioned || other.plan_.is_versioned) role = {};

  const auto sender = into.add(named("SUBSCRIPTION-REGISTRATION"), send_subscription(join),
                               {plan_.origin.node}, {}, role.as(Role::Part::left));
  const auto request_sink = into.next_name("KTABLE-SINK");
  const auto arrivals =
      into.through(requests, request_sink, into.next_name("KTABLE-SOURCE"), {sender});
  join.subscription_store = named("SUBSCRIPTION-STATE-STORE");
  into.topology.add_state_store({.name = join.subscription_store});
  const auto keeper = into.add(named("SUBSCRIPTION-PROCESSOR"), keep_subscription(join), {arrivals},
                               {join.subscription_store});
  const auto on_request = into.add(named("SUBSCRIPTION-PROCESSOR"), answer_subscription(join),
                                   {keeper}, join.right.stores);
  const auto on_change =
      into.add(named("SUBSCRIPTION-PROCESSOR"), answer_subscribers(join), {other.plan_.origin.node},
               {join.subscription_store}, role.as(Role::Part::right));
  const auto answers = named("SUBSCRIPTION-RESPONSE") + "-topic";
  const auto answer_sink = into.next_name("KTABLE-SINK");
  const auto returns =
      into.through(answers, answer_sink, into.next_name("KTABLE-SOURCE"), {on_request, on_change});
  Origin origin = plan_.origin;
  origin.node = into.add(named("SUBSCRIPTION-RESPONSE-RESOLVER-PROCESSOR"), resolve_answer(join),
                         {returns}, join.left.stores, role.as(Role::Part::result));
  origin.topics.insert(answers);
  auto right_topics = other.plan_.origin.topics;
  right_topics.insert(requests);
  into.topology.copartition(origin.topics);
  into.topology.copartition(std::move(right_topics));
  const auto name = named("OUTPUT");
  auto store = into.store_for({}, "KTABLE-FK-JOIN-OUTPUT-");
  return {blueprint_,
          TablePlan::of_records(into, name, std::move(origin), std::move(store), false)};
}

KTable KTable::join(const KTable& other, ValueJoiner joiner) const {
  return join_by_key(other, std::move(joiner), JoinType::inner);
}

KTable KTable::left_join(const KTable& other, ValueJoiner joiner) const {
  return join_by_key(other, std::move(joiner), JoinType::left);
}

KTable KTable::outer_join(const KTable& other, ValueJoiner joiner) const {
  return join_by_key(other, std::move(joiner), JoinType::outer);
}

KTable KTable::join(const KTable& other, ForeignKeyExtractor foreign_key,
                    ValueJoiner joiner) const {
  return join_by_foreign_key(other, std::move(foreign_key), std::move(joiner), JoinType::inner);
}

KTable KTable::left_join(const KTable& other, ForeignKeyExtractor foreign_key,
                         ValueJoiner joiner) const {
  return join_by_foreign_key(other, std::move(foreign_key), std::move(joiner), JoinType::left);
}

KTable KGroupedTable::fold(Aggregation how, std::string_view prefix,
                           const Materialized& materialized) const {
  auto& into = *blueprint_;
  auto store = into.store_for(materialized, "KTABLE-AGGREGATE-");
  const auto topic = store.name + "-repartition";
  const auto sink = into.next_name("KSTREAM-SINK");
  const auto source = into.through(topic, sink, into.next_name("KSTREAM-SOURCE"), {node_});
  into.topology.node(sink).carries_changes = true;
  into.topology.node(source).carries_changes = true;
  const auto needs = std::make_shared<TableNeeds>();
  how.store = store.name;
  how.needs = needs;
  into.topology.add_state_store(std::move(store));
  const auto name = into.add(into.next_name(prefix), aggregate_table(how), {source}, {how.store});
  return {blueprint_, TablePlan::of_store({name, {topic}}, how.store, needs)};
}

KTable KGroupedTable::count(const Materialized& materialized) const {
  return fold(counting(), "KTABLE-AGGREGATE", materialized);
}

KTable KGroupedTable::reduce(const Reducer& adder, const Reducer& subtractor,
                             const Materialized& materialized) const {
  auto how = reducing(adder);
  how.subtract = reducing(subtractor).add;
  return fold(std::move(how), "KTABLE-REDUCE", materialized);
}

KTable KGroupedTable::aggregate(std::string initial, Aggregator adder, Aggregator subtractor,
                                const Materialized& materialized) const {
  return fold(
      {.initial = std::move(initial), .add = std::move(adder), .subtract = std::move(subtractor)},
      "KTABLE-AGGREGATE", materialized);
}

}  // namespace logquake::streams
