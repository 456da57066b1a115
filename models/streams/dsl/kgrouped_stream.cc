#include "models/streams/dsl/kgrouped_stream.h"

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "models/streams/dsl/folds.h"
#include "sim/base/format.h"

namespace logquake::streams {

KGroupedStream KGroupedStream::windowed_by(Windows windows) const {
  auto& topology = blueprint_->topology;
  if (auto* timed = std::get_if<TimeWindows>(&windows)) {
    if (timed->size <= 0) topology.refuse("Window size (sizeMs) must be larger than zero.");
    if (timed->advance <= 0 || timed->advance > timed->size) {
      topology.refuse(
          format("Window advancement interval should be more than zero and less than window "
                 "duration which "
                 "is {} ms, but given advancement interval is: {} ms",
                 timed->size, timed->advance));
    }
  }
  const auto* sessions = std::get_if<SessionWindows>(&windows);
  if (sessions != nullptr && sessions->gap <= 0)
    topology.refuse("Gap time cannot be zero or negative.");
  KGroupedStream windowed = *this;
  windowed.windows_ = windows;
  return windowed;
}

KGroupedStream KGroupedStream::emit_strategy(EmitStrategy strategy) const {
  if (!time_to_close()) blueprint_->topology.refuse("Only windows have an emit strategy.");
  KGroupedStream emitting = *this;
  emitting.emit_ = strategy;
  return emitting;
}

std::optional<Timestamp> KGroupedStream::time_to_close() const {
  if (const auto* timed = std::get_if<TimeWindows>(&windows_)) return timed->grace;
  if (const auto* sliding = std::get_if<SlidingWindows>(&windows_)) return sliding->grace;
  if (const auto* sessions = std::get_if<SessionWindows>(&windows_))
    return sessions->gap + sessions->grace;
  return std::nullopt;
}

// Source: S-STO-7.
StoreSpec KGroupedStream::add_store(const Materialized& materialized,
                                    std::string_view prefix) const {
  auto store = blueprint_->store_for(materialized, format("{}-", prefix));
  if (const auto closes = time_to_close()) {
    Timestamp least = *closes;
    if (const auto* timed = std::get_if<TimeWindows>(&windows_)) least += timed->size;
    if (const auto* sliding = std::get_if<SlidingWindows>(&windows_))
      least += 2 * sliding->difference;
    if (!materialized.retention) store.retention = least;
    if (store.retention < least) {
      blueprint_->topology.refuse(
          format("The retention period of the store {} must be no smaller than its windows with "
                 "their grace "
                 "period. Got retention=[{}], expected at least [{}]",
                 store.name, store.retention, least));
    }
    store.kind =
        std::holds_alternative<SessionWindows>(windows_) ? StoreKind::session : StoreKind::window;
    store.is_time_ordered = emit_ == EmitStrategy::on_window_close;
    store.is_cached = store.is_cached && !store.is_time_ordered;
  } else if (materialized.retention) {
    blueprint_->topology.refuse("Only windows have a retention period.");
  }
  blueprint_->topology.add_state_store(store);
  return store;
}

Origin KGroupedStream::add_operator(const std::string& name, const Aggregation& how,
                                    Role role) const {
  if (std::holds_alternative<SessionWindows>(windows_) && !how.merge)
    blueprint_->topology.refuse("sessionMerger can't be null");
  auto origin = origin_.has_new_keys
                    ? blueprint_->repartition(origin_, name_.empty() ? how.store : name_)
                    : origin_;
  auto step = std::visit(
      [&how](const auto& windows) {
        if constexpr (std::is_same_v<decltype(windows), const std::monostate&>) {
          return aggregate_stream(how);
        } else {
          return aggregate_windows(how, windows);
        }
      },
      windows_);
  return {blueprint_->add(name, std::move(step), {origin.node}, {how.store}, std::move(role)),
          std::move(origin.topics), false, std::move(origin.null_key_gates)};
}

KTable KGroupedStream::fold(Aggregation how, std::string_view prefix,
                            const Materialized& materialized, bool is_count) const {
  // Java spends a number on a count whose store has settings and no name.
  if (is_count && materialized.name.empty() && materialized.retention)
    blueprint_->next_name(prefix);
  const auto needs = std::make_shared<TableNeeds>();
  how.store = add_store(materialized, prefix).name;
  how.emit = emit_;
  how.needs = needs;
  const auto name = blueprint_->next_name(prefix);
  Role role{.name = how.store};
  const auto* timed = std::get_if<TimeWindows>(&windows_);
  if (timed != nullptr) role = {.name = how.store, .size = timed->size, .advance = timed->advance};
  role.grace = time_to_close().value_or(0);
  if (emit_ == EmitStrategy::on_window_close) {
    role.kind = Role::Kind::final_results;
  } else if (is_count && materialized.is_logged && (timed != nullptr || !time_to_close())) {
    role.kind = Role::Kind::count;
  }
  auto plan = TablePlan::of_store(add_operator(name, how, std::move(role)), how.store, needs);
  plan.grace = time_to_close();
  plan.window_size = timed == nullptr ? 0 : timed->size;
  return {blueprint_, std::move(plan)};
}

KTable KGroupedStream::count(const Materialized& materialized) const {
  return fold(counting(), "KSTREAM-AGGREGATE", materialized, true);
}

KTable KGroupedStream::reduce(const Reducer& reducer, const Materialized& materialized) const {
  return fold(reducing(reducer), "KSTREAM-REDUCE", materialized, false);
}

KTable KGroupedStream::aggregate(std::string initial, Aggregator aggregator, Aggregator merger,
                                 const Materialized& materialized) const {
  return fold(
      {.initial = std::move(initial), .add = std::move(aggregator), .merge = std::move(merger)},
      "KSTREAM-AGGREGATE", materialized, false);
}

CogroupedKStream KGroupedStream::cogroup(Aggregator aggregator) const {
  return CogroupedKStream().cogroup(*this, std::move(aggregator));
}

CogroupedKStream CogroupedKStream::cogroup(KGroupedStream other, Aggregator aggregator) const {
  CogroupedKStream more = *this;
  if (!parts_.empty()) other.windows_ = parts_.front().first.windows_;
  more.parts_.emplace_back(std::move(other), std::move(aggregator));
  return more;
}

CogroupedKStream CogroupedKStream::windowed_by(const KGroupedStream::Windows& windows) const {
  CogroupedKStream windowed = *this;
  for (auto& part : windowed.parts_) part.first = part.first.windowed_by(windows);
  return windowed;
}

KTable CogroupedKStream::aggregate(const std::string& initial, const Aggregator& merger,
                                   const Materialized& materialized) const {
  const auto& first = parts_.front().first;
  auto& blueprint = *first.blueprint_;
  const auto needs = std::make_shared<TableNeeds>();
  const auto store = first.add_store(materialized, "COGROUPKSTREAM-AGGREGATE").name;
  Origin origin;
  std::vector<std::string> parents;
  for (auto [grouped, add] : parts_) {
    if (grouped.name_.empty()) grouped.name_ = format("{}-{}", store, parents.size());
    const auto part = grouped.add_operator(
        blueprint.next_name("COGROUPKSTREAM-AGGREGATE"),
        {.store = store, .initial = initial, .add = add, .merge = merger, .needs = needs}, {});
    parents.push_back(part.node);
    origin.topics.insert(part.topics.begin(), part.topics.end());
  }
  origin.node = blueprint.add(blueprint.next_name("COGROUPKSTREAM-MERGE"), pass_on, parents);
  blueprint.topology.copartition(origin.topics);
  auto plan = TablePlan::of_store(std::move(origin), store, needs);
  plan.grace = first.time_to_close();
  return {first.blueprint_, std::move(plan)};
}

}  // namespace logquake::streams
