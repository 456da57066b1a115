#include "models/streams/dsl/blueprint.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/streams/topology/timed_store.h"
#include "sim/base/format.h"

namespace logquake::streams {
namespace {

// Source: S-JOI-8.
Step keep_table(std::string name, std::shared_ptr<const TableNeeds> needs) {
  return [name = std::move(name), needs = std::move(needs)](const Record& record,
                                                            ProcessorContext& context) {
    if (!record.key) return context.drop(record, "S-JOI-8", "its key is null");
    auto update = record.with_value(record.value);
    if (!needs->has_store) return context.forward(update);
    auto& store = context.state_store(name);
    if (const auto old = lookup_in(name).get(context, *record.key, std::nullopt))
      update.old_value = old->value;
    if (store.spec().kind == StoreKind::versioned) {
      const auto version =
          TimedStore(store).put_version(*record.key, record.value, record.timestamp);
      if (version == TimedStore::Version::expired)
        return context.drop(record, "S-JOI-8", "it is older than the table's history");
      update.is_latest = version == TimedStore::Version::latest;
    } else {
      store.put(*record.key, record.value, record.timestamp);
    }
    context.forward_update(store, std::move(update), needs->sends_old);
  };
}

}  // namespace

void pass_on(const Record& record, ProcessorContext& context) { context.forward(record); }

std::string Blueprint::next_name(std::string_view prefix) {
  return format("{}-{:010}", prefix, names_++);
}

StoreSpec Blueprint::store_for(const Materialized& materialized, std::string_view prefix) {
  return {.name = materialized.name.empty() ? next_name(format("{}STATE-STORE", prefix))
                                            : materialized.name,
          .retention = materialized.retention.value_or(Duration()) / 1ms,
          .is_persistent = materialized.is_persistent,
          .is_logged = materialized.is_logged,
          .is_cached = materialized.is_cached};
}

std::string Blueprint::add(std::string name, Step step, const std::vector<std::string>& parents,
                           const std::vector<std::string>& stores, Role role) {
  topology.add_processor(name, supplier_of(std::move(step)), parents)
      .connect_processor_and_state_stores(name, stores);
  topology.node(name).role = std::move(role);
  return name;
}

std::string Blueprint::through(const std::string& topic, const std::string& sink,
                               std::string source, const std::vector<std::string>& parents,
                               std::int32_t partitions) {
  topology.add_internal_topic(topic, partitions);
  topology.add_sink(sink, topic, parents).add_source(source, topic);
  return source;
}

Origin Blueprint::repartition(const Origin& origin, const std::string& name,
                              std::int32_t partitions) {
  const auto topic = name + "-repartition";
  const auto named = [&](std::string_view prefix, std::string_view part) {
    const auto numbered = next_name(prefix);
    return name.starts_with("KSTREAM") ? numbered : format("{}-{}", topic, part);
  };
  const auto sink = named("KSTREAM-SINK", "sink");
  const auto filter = named("KSTREAM-FILTER", "filter");
  const auto source = named("KSTREAM-SOURCE", "source");
  auto& made = repartitions_[{origin.node, topic}];
  if (!made.node.empty()) return made;
  auto gates = origin.null_key_gates;
  gates.push_back(std::make_shared<bool>(false));
  add(filter,
      [is_open = gates.back()](const Record& record, ProcessorContext& context) {
        if (record.key || *is_open) return context.forward(record);
        context.drop(record, "S-OPS-3", "its key is null");
      },
      {origin.node});
  made = {through(topic, sink, source, {filter}, partitions), {topic}, false, std::move(gates)};
  return made;
}

TablePlan TablePlan::of_records(Blueprint& blueprint, const std::string& name, Origin parent,
                                StoreSpec store, bool is_named) {
  const bool is_versioned = store.retention > 0;
  if (is_versioned) {
    store.kind = StoreKind::versioned;
    store.is_cached = false;
  }
  const auto needs = std::make_shared<TableNeeds>();
  blueprint.add(name, keep_table(store.name, needs), {parent.node});
  const auto materialize = [needs, store, name](Blueprint& into) {
    if (!std::exchange(needs->has_store, true)) into.topology.add_state_store(store, {name});
  };
  if (is_named || is_versioned) materialize(blueprint);
  return {.origin = {name, std::move(parent.topics), false, std::move(parent.null_key_gates)},
          .send_old_values =
              [needs, materialize](Blueprint& into, bool force) {
                if (force) materialize(into);
                needs->sends_old = needs->has_store;
                return needs->sends_old;
              },
          .lookup =
              [materialize, stored = store.name](Blueprint& into) {
                materialize(into);
                return lookup_in(stored);
              },
          .is_versioned = is_versioned};
}

TablePlan TablePlan::of_store(Origin origin, const std::string& store,
                              std::shared_ptr<TableNeeds> needs) {
  return {.origin = std::move(origin),
          .send_old_values = [needs = std::move(needs)](Blueprint&,
                                                        bool) { return needs->sends_old = true; },
          .lookup = [store](Blueprint&) { return lookup_in(store); }};
}

}  // namespace logquake::streams
