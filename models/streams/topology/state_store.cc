#include "models/streams/topology/state_store.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "models/streams/topology/timed_store.h"

namespace logquake::streams {

std::optional<Stamped> StateStore::get(const std::string& key) const {
  const auto found = entries_.find(key);
  if (found == entries_.end()) return std::nullopt;
  return found->second;
}

void StateStore::write(const std::string& key, const Data& value, Timestamp timestamp) {
  if (value) {
    entries_.insert_or_assign(key, Stamped{*value, timestamp});
  } else {
    entries_.erase(key);
  }
}

void StateStore::put(const std::string& key, const Data& value, Timestamp timestamp) {
  if (holds_back_) {
    Update update{.key = key};
    if (const auto held = held_at_.find(key); held != held_at_.end()) {
      update = std::move(held_.extract(held->second).mapped());
    } else {
      if (const auto prior = get(key)) update.prior = prior->value;
      constexpr std::int64_t overhead = 64;  // chosen: about what a cache entry costs in Java
      held_bytes_ += overhead + std::ssize(key) + (value ? std::ssize(*value) : 0);
    }
    update.timestamp = timestamp;
    held_at_[key] = ++puts_;
    held_.emplace(puts_, std::move(update));
  } else if (log_) {
    log_(key, value, timestamp);
  }
  write(key, value, timestamp);
}

void StateStore::attach(Log log, bool has_cache) {
  log_ = std::move(log);
  holds_back_ = spec_.logs_at_commit || (has_cache && spec_.is_cached);
}

void StateStore::hold_result(Record result, std::size_t node, bool sends_old) {
  if (held_.empty()) return;  // the put was for an expired segment
  auto& update = held_.rbegin()->second;
  update.result = std::move(result);
  update.node = node;
  update.sends_old = sends_old;
}

std::optional<StateStore::Update> StateStore::release() {
  if (held_.empty()) {
    held_bytes_ = 0;
    return std::nullopt;
  }
  auto update = std::move(held_.extract(held_.begin()).mapped());
  held_at_.erase(update.key);
  const auto now = get(update.key);
  const bool was_never_seen = !now && !update.prior && (!update.result || !update.result->value);
  if (was_never_seen) {
    update.result.reset();
  } else if (log_) {
    log_(update.key, now ? Data(now->value) : std::nullopt, update.timestamp);
  }
  return update;
}

void StateStore::restore(const std::string& key, const Data& value, Timestamp timestamp) {
  if (spec_.kind == StoreKind::key_value || observe(time_in(key))) write(key, value, timestamp);
}

bool StateStore::observe(Timestamp time) {
  observed_time_ = std::max(observed_time_, time);
  if (spec_.kind == StoreKind::versioned) return true;
  constexpr Timestamp shortest_segment = 60'000;  // Stores.persistentWindowStore of 3.7.0
  const Timestamp segment = std::max(spec_.retention / 2, shortest_segment);
  const Timestamp live = (observed_time_ - spec_.retention) / segment;
  if (live > first_live_segment_) {
    first_live_segment_ = live;
    std::erase_if(entries_,
                  [&](const auto& entry) { return time_in(entry.first) / segment < live; });
  }
  return time / segment >= live;
}

}  // namespace logquake::streams
