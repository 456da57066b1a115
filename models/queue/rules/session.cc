#include "models/queue/rules/session.h"

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "sim/base/format.h"

namespace logquake::queue {

void Session::order(const std::string& queue, Order order) {
  order.channel = channel_;
  effects_.commands.push_back({Command::Kind::order, queue, std::move(order)});
}

void Session::on_frame(const Frame& frame) {
  const bool waits = frame.method == Method::publish || frame.method == Method::ack ||
                     frame.method == Method::nack;
  if (transaction_ && waits) return transaction_->push_back(frame);
  perform(frame);
}

void Session::perform(const Frame& frame) {
  if (is_closed_) return;
  switch (frame.method) {
    case Method::publish:
      return publish(frame);
    case Method::ack:
    case Method::nack:
      return settle(frame);
    case Method::exchange_declare:
    case Method::queue_declare:
    case Method::queue_bind:
    case Method::queue_delete:
      return define(frame);
    case Method::queue_purge:
    case Method::consume:
    case Method::get:
    case Method::cancel:
      return call_queue(frame);
    case Method::confirm_select:
      if (transaction_)
        return close("406 PRECONDITION_FAILED - cannot switch from tx to confirm mode");
      confirms_ = true;
      break;
    case Method::tx_select:
      if (confirms_)
        return close("406 PRECONDITION_FAILED - cannot switch from confirm to tx mode");
      if (!transaction_) transaction_.emplace();
      break;
    case Method::tx_commit:
    case Method::tx_rollback:
      if (!transaction_) return close("406 PRECONDITION_FAILED - channel is not transactional");
      for (const auto& each : std::exchange(*transaction_, {})) {
        if (frame.method == Method::tx_commit) perform(each);
      }
      break;
    case Method::open:
      break;
    default:
      return;
  }
  if (!is_closed_) reply({Method::ok});
}

void Session::publish(const Frame& frame) {
  const auto& message = *frame.message;
  if (!definitions_.has_exchange(message.exchange))
    return close(not_found("exchange", message.exchange));
  auto queues = definitions_.route(message);
  if (skips_a_binding_ && queues.size() > 1) queues.erase(*queues.rbegin());
  std::erase_if(queues, [&](const std::string& queue) {
    if (reach_(definitions_.queues.at(queue))) return false;
    effects_.missed.emplace_back(queue, message);
    return true;
  });
  if (queues.empty() && frame.is_mandatory)
    reply({.method = Method::returned, .text = "312 NO_ROUTE", .message = message});
  const auto number = confirms_ ? ++publishes_ : 0;
  for (const auto& queue : queues)
    order(queue, {.kind = Order::Kind::enqueue, .number = number, .message = message});
  if (!confirms_) return;
  if (queues.empty()) return reply({.method = Method::ack, .number = number});
  unconfirmed_[number] = {std::move(queues)};
}

void Session::confirm(std::int64_t publish, const std::string& queue, bool is_refused) {
  const auto found = unconfirmed_.find(publish);
  if (found == unconfirmed_.end() || found->second.queues.erase(queue) == 0) return;
  found->second.is_refused |= is_refused;
  if (!found->second.queues.empty()) return;
  reply({.method = found->second.is_refused ? Method::nack : Method::ack, .number = publish});
  unconfirmed_.erase(found);
}

void Session::settle(const Frame& frame) {
  const bool is_all = frame.is_multiple && frame.number == 0;
  if (!is_all && !unacknowledged_.contains(frame.number))
    return close(format("406 PRECONDITION_FAILED - unknown delivery tag {}", frame.number));
  const auto kind = frame.method == Method::ack ? Order::Kind::acknowledge
                    : frame.requeues            ? Order::Kind::requeue
                                                : Order::Kind::reject;
  const auto first =
      frame.is_multiple ? unacknowledged_.begin() : unacknowledged_.find(frame.number);
  const auto last = is_all ? unacknowledged_.end() : unacknowledged_.upper_bound(frame.number);
  for (auto at = first; at != last; ++at)
    order(at->second.queue, {.kind = kind, .number = at->second.checkout});
  unacknowledged_.erase(first, last);
}

bool Session::may_use(const std::string& queue) {
  const auto found = definitions_.queues.find(queue);
  if (found == definitions_.queues.end()) {
    close(not_found("queue", queue));
  } else if (!reach_(found->second)) {
    close(format(
        "404 NOT_FOUND - home node '{}' of durable queue '{}' in vhost '/' is down or inaccessible",
        found->second.home, queue));
  } else if (!found->second.owner.empty() && found->second.owner != channel_) {
    close(format(
        "405 RESOURCE_LOCKED - cannot obtain exclusive access to locked queue '{}' in vhost '/'",
        queue));
  }
  return !is_closed_;
}

void Session::define(const Frame& frame) {
  if (definitions_.queues.contains(frame.queue) && !may_use(frame.queue)) return;
  if (frame.queue_spec && frame.queue_spec->is_exclusive) exclusive_.insert(frame.queue);
  const auto kind = frame.exchange_spec ? Command::Kind::declare_exchange
                    : frame.queue_spec  ? Command::Kind::declare_queue
                    : frame.binding     ? Command::Kind::bind
                                        : Command::Kind::delete_queue;
  effects_.commands.push_back({kind,
                               frame.queue,
                               {.channel = channel_},
                               frame.exchange_spec,
                               frame.queue_spec,
                               frame.binding});
}

void Session::call_queue(const Frame& frame) {
  const auto& tag = frame.consumer.tag;
  if (frame.method == Method::cancel) {
    const auto consumer = consumers_.extract(tag);
    if (!consumer) return reply({Method::ok});
    called_ = consumer.mapped();
    return order(called_, {.kind = Order::Kind::cancel, .consumer = frame.consumer});
  }
  if (!may_use(frame.queue)) return;
  if (frame.method == Method::consume && !consumers_.try_emplace(tag, frame.queue).second)
    return close(format("530 NOT_ALLOWED - attempt to reuse consumer tag '{}'", tag));
  called_ = frame.queue;
  read_.insert(frame.queue);
  const auto kind = frame.method == Method::consume ? Order::Kind::consume
                    : frame.method == Method::get   ? Order::Kind::get
                                                    : Order::Kind::purge;
  order(frame.queue, {.kind = kind, .consumer = frame.consumer});
}

void Session::on_effect(const Effect& effect, Instant now) {
  if (is_closed_) return;
  if (effect.kind == Effect::Kind::denied) return close(effect.text);
  if (effect.kind == Effect::Kind::done) {
    called_.clear();
    reply({.method = Method::ok, .number = effect.number});
  } else if (effect.kind == Effect::Kind::cancelled) {
    if (consumers_.erase(effect.text) > 0)
      reply({.method = Method::cancel, .queue = effect.queue, .consumer = {effect.text}});
  } else if (effect.move != Move::delivered) {
    confirm(effect.number, effect.queue, effect.move == Move::refused);
  } else {
    ++deliveries_;
    if (effect.number > 0) unacknowledged_[deliveries_] = {effect.queue, effect.number, now};
    reply({.method = Method::deliver,
           .queue = effect.queue,
           .number = deliveries_,
           .is_redelivered = effect.entry.is_redelivered,
           .delivery_count = effect.entry.returns,
           .consumer = {effect.text},
           .message = effect.entry.message});
  }
}

void Session::on_queue_down(const std::string& queue) {
  if (called_ == queue) return close(not_found("queue", queue));
  for (const auto& [publish, state] : std::map(unconfirmed_)) confirm(publish, queue, true);
  for (auto& [tag, delivery] : unacknowledged_) {
    if (delivery.queue == queue) delivery.checkout = 0;  // it has been taken back
  }
  for (const auto& [tag, read] : std::map(consumers_)) {
    if (read == queue)
      on_effect({.kind = Effect::Kind::cancelled, .queue = queue, .text = tag}, {});
  }
}

void Session::check_timeout(Instant now, Duration consumer_timeout) {
  if (unacknowledged_.empty() || now - unacknowledged_.begin()->second.since <= consumer_timeout)
    return;
  close(
      format("406 PRECONDITION_FAILED - delivery acknowledgement on channel 1 timed out. Timeout "
             "value used: {} ms.",
             consumer_timeout / 1ms));
}

void Session::close(std::string why) {
  if (std::exchange(is_closed_, true)) return;
  reply({.method = Method::close, .text = std::move(why)});
  for (const auto& queue : read_) order(queue, {Order::Kind::close});
  for (const auto& queue : exclusive_)
    effects_.commands.push_back({Command::Kind::delete_queue, queue});
}

}  // namespace logquake::queue
