#include "models/streams/dsl/kstream.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/format.h"

namespace logquake::streams {

KStream KStream::then(std::string_view prefix, Step step, bool has_new_keys) const {
  Origin next = origin_;
  next.node = blueprint_->add(blueprint_->next_name(prefix), std::move(step), {origin_.node});
  next.has_new_keys |= has_new_keys;
  return {blueprint_, std::move(next)};
}

KStream KStream::filter(Predicate predicate) const {
  return then("KSTREAM-FILTER",
              [holds = std::move(predicate)](const Record& record, ProcessorContext& context) {
                holds(record.key, record.value) ? context.forward(record) : context.discard();
              });
}

KStream KStream::filter_not(Predicate predicate) const {
  return filter([holds = std::move(predicate)](const Data& key, const Data& value) {
    return !holds(key, value);
  });
}

KStream KStream::select_key(Mapper mapper) const {
  auto step = [key = std::move(mapper)](const Record& record, ProcessorContext& context) {
    context.forward(record.with_key(key(record.key, record.value)));
  };
  return then("KSTREAM-KEY-SELECT", std::move(step), true);
}

KStream KStream::map(KeyValueMapper mapper) const {
  auto step = [make = std::move(mapper)](const Record& record, ProcessorContext& context) {
    const auto made = make(record.key, record.value);
    context.forward({made.key, made.value, record.timestamp, record.headers});
  };
  return then("KSTREAM-MAP", std::move(step), true);
}

KStream KStream::map_values(Mapper mapper) const {
  return then("KSTREAM-MAPVALUES",
              [make = std::move(mapper)](const Record& record, ProcessorContext& context) {
                context.forward(record.with_value(make(record.key, record.value)));
              });
}

KStream KStream::flat_map(
    std::function<std::vector<KeyValue>(const Data&, const Data&)> mapper) const {
  auto step = [make = std::move(mapper)](const Record& record, ProcessorContext& context) {
    for (const auto& made : make(record.key, record.value))
      context.forward({made.key, made.value, record.timestamp, record.headers});
  };
  return then("KSTREAM-FLATMAP", std::move(step), true);
}

KStream KStream::flat_map_values(
    std::function<std::vector<Data>(const Data&, const Data&)> mapper) const {
  return then("KSTREAM-FLATMAPVALUES",
              [make = std::move(mapper)](const Record& record, ProcessorContext& context) {
                for (const auto& value : make(record.key, record.value))
                  context.forward(record.with_value(value));
              });
}

KStream KStream::peek(std::function<void(const Data&, const Data&)> action) const {
  return then("KSTREAM-PEEK",
              [act = std::move(action)](const Record& record, ProcessorContext& context) {
                act(record.key, record.value);
                context.forward(record);
              });
}

void KStream::foreach (std::function<void(const Data&, const Data&)> action) const {
  then("KSTREAM-FOREACH", [act = std::move(action)](const Record& record, ProcessorContext&) {
    act(record.key, record.value);
  });
}

KStream KStream::merge(const KStream& other) const {
  Origin next = origin_;
  next.node = blueprint_->add(blueprint_->next_name("KSTREAM-MERGE"), pass_on,
                              {origin_.node, other.origin_.node});
  next.topics.insert(other.origin_.topics.begin(), other.origin_.topics.end());
  next.has_new_keys |= other.origin_.has_new_keys;
  for (const auto& gate : other.origin_.null_key_gates) next.null_key_gates.push_back(gate);
  return {blueprint_, std::move(next)};
}

std::vector<KStream> KStream::branch(std::vector<Predicate> predicates) const {
  const auto name = blueprint_->next_name("KSTREAM-BRANCH");
  const auto count = predicates.size();
  blueprint_->add(
      name,
      [name, tests = std::move(predicates)](const Record& record, ProcessorContext& context) {
        std::size_t at = 0;
        while (at < tests.size() && !tests[at](record.key, record.value)) ++at;
        context.forward(record, format("{}{}", name, (at + 1) % (tests.size() + 1)));
      },
      {origin_.node});
  std::vector<KStream> branches;
  for (std::size_t at = 0; at <= count; ++at) {
    blueprint_->next_name("KSTREAM-BRANCHCHILD");  // Java draws a name, and takes another
    Origin next = origin_;
    next.node = blueprint_->add(format("{}{}", name, (at + 1) % (count + 1)), pass_on, {name});
    branches.emplace_back(blueprint_, std::move(next));
  }
  return branches;
}

KStream KStream::repartition(std::int32_t partitions, const std::string& name) const {
  const auto topic = name.empty() ? blueprint_->next_name("KSTREAM-REPARTITION") : name;
  return {blueprint_, blueprint_->repartition(origin_, topic, partitions)};
}

KStream KStream::process(ProcessorSupplier supplier, const std::vector<std::string>& stores) const {
  Origin next = origin_;
  next.node = blueprint_->next_name("KSTREAM-PROCESSOR");
  next.has_new_keys = true;
  blueprint_->topology.add_processor(next.node, std::move(supplier), {origin_.node})
      .connect_processor_and_state_stores(next.node, stores);
  return {blueprint_, std::move(next)};
}

KStream KStream::process_values(ProcessorSupplier supplier,
                                const std::vector<std::string>& stores) const {
  Origin next = origin_;
  next.node = blueprint_->next_name("KSTREAM-PROCESSVALUES");
  blueprint_->topology.add_processor(next.node, std::move(supplier), {origin_.node})
      .connect_processor_and_state_stores(next.node, stores);
  return {blueprint_, std::move(next)};
}

void KStream::to(const std::string& topic) const {
  blueprint_->topology.add_sink(blueprint_->next_name("KSTREAM-SINK"), topic, {origin_.node});
}

KTable KStream::to_table(const Materialized& materialized) const {
  const auto name = blueprint_->next_name("KSTREAM-TOTABLE");
  auto store = blueprint_->store_for(materialized, "KSTREAM-TOTABLE-");
  auto parent = origin_.has_new_keys ? blueprint_->repartition(origin_, name) : origin_;
  return {blueprint_, TablePlan::of_records(*blueprint_, name, std::move(parent), std::move(store),
                                            !materialized.name.empty())};
}

KGroupedStream KStream::group_by_key(const std::string& name) const {
  return {blueprint_, origin_, name};
}

KGroupedStream KStream::group_by(Mapper selector, const std::string& name) const {
  return select_key(std::move(selector)).group_by_key(name);
}

}  // namespace logquake::streams
