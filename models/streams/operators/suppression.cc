#include "models/streams/operators/suppression.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/packing.h"

namespace logquake::streams {
namespace {

struct HeldUpdate {
  Timestamp since = 0;  // what the wait counts from
  Data value;
  Data old_value;
  Data prior;  // before the first update that is held
  Headers headers;
  LOGQUAKE_FIELDS(since, value, old_value, prior, headers);
};

std::optional<HeldUpdate> held_in(const StateStore& store, const std::string& key) {
  const auto entry = store.get(key);
  return entry ? unpacked<HeldUpdate>(entry->value) : std::nullopt;
}

class Suppressor {
 public:
  Suppressor(std::string store, Suppressed how, Timestamp grace)
      : store_(std::move(store)), how_(how), wait_(how.time_limit.value_or(grace)) {}

  void operator()(const Record& record, ProcessorContext& context) {
    auto& store = context.state_store(store_);
    if (observed_ == unknown_time) {
      for (const auto& [key, entry] : store.all()) {
        if (const auto held = held_in(store, key)) order_.insert(place_of(held->since, key));
      }
    }
    observed_ = std::max(observed_, record.timestamp);
    const auto key = record.key.value_or("");
    const auto window = Windowed::parse(key);
    auto held = held_in(store, key)
                    .value_or(HeldUpdate{
                        .since = window && !how_.time_limit ? window->end : record.timestamp,
                        .prior = record.old_value});
    held.value = record.value;
    held.old_value = record.old_value;
    held.headers = record.headers;
    store.put(key, packed(held), record.timestamp);
    order_.insert(place_of(held.since, key));

    const auto last = emitted_last_;
    while (!order_.empty() && std::get<0>(*order_.begin()) <= observed_ - wait_)
      emit(store, context);
    if (last && context.mistakes().keeps_final_results) context.forward(*last);
    if (how_.max_records == 0 || std::ssize(order_) <= how_.max_records) return;
    if (how_.time_limit) return emit(store, context);
    context.fail(format("{} buffer exceeded its max capacity. Currently [{}/{}] records", store_,
                        order_.size(), how_.max_records));
  }

 private:
  // By time, then as Java's serialized keys are ordered; last comes the key itself.
  using Place = std::tuple<Timestamp, std::string, Timestamp, std::string>;

  static Place place_of(Timestamp since, const std::string& key) {
    const auto window = Windowed::parse(key);
    return {since, window ? window->key : key, window ? window->start : 0, key};
  }

  void emit(StateStore& store, ProcessorContext& context) {
    const auto key = std::get<3>(order_.extract(order_.begin()).value());
    const auto held = *held_in(store, key);
    const auto timestamp = store.get(key)->timestamp;
    if (held.value || how_.time_limit) {
      emitted_last_ = {key, held.value, timestamp, held.headers, held.old_value};
      context.forward(*emitted_last_);
    }
    store.put(key, std::nullopt, timestamp);
  }

  std::string store_;
  Suppressed how_;
  Timestamp wait_;
  Timestamp observed_ = unknown_time;
  std::set<Place> order_;
  std::optional<Record> emitted_last_;  // for a mistake
};

}  // namespace

Step suppress_updates(std::string store, Suppressed how, Timestamp grace) {
  return Suppressor(std::move(store), how, grace);
}

Lookup suppressed_lookup(std::string store, Lookup upstream) {
  upstream.stores.push_back(store);
  upstream.get = [store = std::move(store), get = upstream.get](
                     ProcessorContext& context, const std::string& key,
                     std::optional<Timestamp> as_of) -> std::optional<Stamped> {
    const auto held = held_in(context.state_store(store), key);
    if (!held) return get(context, key, as_of);
    if (!held->prior) return std::nullopt;
    return Stamped{*held->prior, unknown_time};
  };
  return upstream;
}

}  // namespace logquake::streams
