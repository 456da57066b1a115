#include "models/queue/rules/queue.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/format.h"

namespace logquake::queue {

std::string_view name_of(Move move) {
  constexpr std::array names{
      "enqueued", "delivered", "requeued", "refused", "acknowledged",  "auto-acknowledged",
      "purged",   "rejected",  "expired",  "maxlen",  "delivery_limit"};
  return names.at(static_cast<std::size_t>(move));
}

void Queue::tell(Move move, const Entry& entry, const std::string& channel, std::int64_t number,
                 const std::string& consumer) {
  effects_.push_back({Effect::Kind::moved, spec_.name, channel, number, consumer, move, entry});
}

void Queue::answer(Effect::Kind kind, const std::string& channel, std::string text) {
  effects_.push_back({kind, spec_.name, channel, std::ssize(ready_), std::move(text)});
}

std::vector<Effect> Queue::apply(const Order& order, std::int64_t now) {
  using Kind = Order::Kind;
  const bool had_consumers = !consumers_.empty();
  const auto is_meant = [&order](const Consumer& each) {
    return each.channel.starts_with(order.channel);
  };
  expire(now);
  switch (order.kind) {
    case Kind::enqueue:
      enqueue(order, now);
      break;
    case Kind::consume:
      consume(order);
      break;
    case Kind::cancel:
      std::erase_if(consumers_, [&](const Consumer& each) {
        return is_meant(each) && each.options.tag == order.consumer.tag;
      });
      answer(Effect::Kind::done, order.channel);
      break;
    case Kind::get:
      last_used_ = now;
      if (!ready_.empty()) deliver(take_head(), order.channel, order.consumer);
      answer(Effect::Kind::done, order.channel);
      break;
    case Kind::acknowledge:
    case Kind::requeue:
    case Kind::reject:
      settle(order);
      break;
    case Kind::purge:
      answer(Effect::Kind::done, order.channel);
      while (!ready_.empty()) tell(Move::purged, take_head());
      break;
    case Kind::close:
      std::erase_if(consumers_, is_meant);
      take_back(order.channel);
      break;
    case Kind::suspend:
    case Kind::resume:
      if (order.kind == Kind::suspend) take_back(order.channel);
      for (auto& each : consumers_) {
        if (is_meant(each)) each.is_suspended = order.kind == Kind::suspend;
      }
      break;
    case Kind::tick:
      break;
  }
  dispatch(now);
  while (!spec_.rejects_publishes && spec_.max_length && std::ssize(ready_) > *spec_.max_length)
    tell(Move::maxlen, take_head());
  if (had_consumers) last_used_ = now;
  const bool is_left = spec_.is_auto_delete && had_consumers;
  const bool has_expired = spec_.expires && now - last_used_ >= *spec_.expires / 1ms;
  if (consumers_.empty() && (is_left || has_expired)) {
    answer(Effect::Kind::abandoned, {});
    last_used_ = now;
  }
  return std::exchange(effects_, {});
}

void Queue::enqueue(const Order& order, std::int64_t now) {
  Entry entry{++counter_, *order.message};
  // A quorum queue's limit is soft.
  if (spec_.rejects_publishes && spec_.max_length &&
      std::ssize(ready_) >= *spec_.max_length + (spec_.is_quorum ? 1 : 0))
    return tell(Move::refused, entry, order.channel, order.number);
  for (const auto& ttl : {spec_.message_ttl, entry.message.expiration}) {
    if (ttl)
      entry.expires_at = std::min(entry.expires_at.value_or(now + *ttl / 1ms), now + *ttl / 1ms);
  }
  tell(Move::enqueued, entry, order.channel, order.number);
  if (!mistakes_.stores_nothing) put(std::move(entry), counter_);
}

void Queue::recover(Entry entry) {
  counter_ = std::max(counter_, entry.id);
  entry.is_redelivered = true;  // nobody knows who has seen it (S-QUE-23)
  const auto position = entry.id;
  put(std::move(entry), position);
}

void Queue::put(Entry entry, std::int64_t position) {
  const auto priority = std::clamp<std::int64_t>(entry.message.priority, 0, spec_.max_priority);
  ready_.emplace(Place{-priority, mistakes_.takes_newest ? -position : position}, std::move(entry));
}

Entry Queue::take_head() { return std::move(ready_.extract(ready_.begin()).mapped()); }

void Queue::consume(const Order& order) {
  if (!consumers_.empty() &&
      (order.consumer.is_exclusive || consumers_.front().options.is_exclusive)) {
    return answer(
        Effect::Kind::denied, order.channel,
        format("403 ACCESS_REFUSED - queue '{}' in vhost '/' in exclusive use", spec_.name));
  }
  answer(Effect::Kind::done, order.channel);
  consumers_.push_back({order.channel, order.consumer, ++counter_});
}

void Queue::settle(const Order& order) {
  const auto found = checkouts_.find(order.number);
  if (found == checkouts_.end() || found->second.channel != order.channel) return;  // taken back
  auto checkout = std::move(checkouts_.extract(found).mapped());
  for (auto& each : consumers_) {
    if (each.channel == checkout.channel && each.options.tag == checkout.consumer)
      --each.unacknowledged;
  }
  if (order.kind == Order::Kind::requeue) return put_back(std::move(checkout.entry), true);
  tell(order.kind == Order::Kind::reject ? Move::rejected : Move::acknowledged, checkout.entry);
}

void Queue::take_back(const std::string& channels) {
  std::map<std::int64_t, Entry> taken;
  std::erase_if(checkouts_, [&](const auto& each) {
    const auto& checkout = each.second;
    if (!checkout.channel.starts_with(channels)) return false;
    taken.emplace(checkout.entry.id, checkout.entry);
    return true;
  });
  for (auto& each : consumers_) {
    if (each.channel.starts_with(channels)) each.unacknowledged = 0;
  }
  for (auto& [id, entry] : taken) {
    if (mistakes_.drops_unacknowledged) {
      tell(Move::acknowledged, entry);
    } else {
      put_back(std::move(entry), false);
    }
  }
}

// Source: S-QUE-22, S-QUE-30.
void Queue::put_back(Entry entry, bool is_by_consumer) {
  entry.is_redelivered = true;
  if (spec_.is_quorum) ++entry.returns;
  if (spec_.delivery_limit && entry.returns > *spec_.delivery_limit)
    return tell(Move::delivery_limit, entry);
  tell(Move::requeued, entry);
  constexpr std::int64_t far_ahead = std::numeric_limits<std::int64_t>::min() / 2;
  const bool goes_last = is_by_consumer && !spec_.delivery_limit;
  const auto position = spec_.is_quorum ? ++counter_ + (goes_last ? 0 : far_ahead) : entry.id;
  put(std::move(entry), position);
}

bool Queue::is_due(std::int64_t now) const {
  if (spec_.expires && consumers_.empty() && now - last_used_ >= *spec_.expires / 1ms) return true;
  return !ready_.empty() && ready_.begin()->second.expires_at.value_or(now) < now;
}

// Only the head is looked at.
void Queue::expire(std::int64_t now) {
  while (!ready_.empty() && ready_.begin()->second.expires_at.value_or(now) < now)
    tell(Move::expired, take_head());
}

Queue::Consumer* Queue::next_consumer() {
  Consumer* best = nullptr;
  for (auto& each : consumers_) {
    if (each.is_suspended) continue;
    const auto& options = each.options;
    const bool has_room = options.prefetch == 0 || each.unacknowledged < options.prefetch;
    if (spec_.has_single_active_consumer) return has_room ? &each : nullptr;
    if (has_room && (best == nullptr || std::pair(-options.priority, each.turn) <
                                            std::pair(-best->options.priority, best->turn)))
      best = &each;
  }
  return best;
}

void Queue::dispatch(std::int64_t now) {
  for (expire(now); !ready_.empty() && next_consumer() != nullptr; expire(now)) {
    const auto entry = take_head();
    for (int copies = mistakes_.delivers_twice ? 2 : 1; copies > 0; --copies) {
      auto* consumer = next_consumer();
      if (consumer == nullptr) break;
      consumer->turn = ++counter_;
      if (!consumer->options.is_auto_ack) ++consumer->unacknowledged;
      deliver(entry, consumer->channel, consumer->options);
    }
  }
}

void Queue::deliver(const Entry& entry, const std::string& channel, const ConsumerOptions& to) {
  tell(Move::delivered, entry, channel, to.is_auto_ack ? 0 : ++counter_, to.tag);
  if (to.is_auto_ack) return tell(Move::auto_acknowledged, entry);
  checkouts_.emplace(counter_, Checkout{channel, to.tag, entry});
}

std::vector<Effect> Queue::remove() {
  for (const auto& each : consumers_)
    answer(Effect::Kind::cancelled, each.channel, each.options.tag);
  while (!ready_.empty()) tell(Move::purged, take_head());
  for (const auto& [number, checkout] : checkouts_) tell(Move::purged, checkout.entry);
  return std::exchange(effects_, {});
}

}  // namespace logquake::queue
