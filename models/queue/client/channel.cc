#include "models/queue/client/channel.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "models/queue/facts.h"

namespace logquake::queue {

Channel::Channel(sim::Node& node, sim::Connection connection, Duration heartbeat)
    : node_(&node),
      connection_(std::make_shared<sim::Connection>(std::move(connection))),
      heartbeat_(heartbeat),
      last_heard_(node.now()),
      id_(static_cast<std::int64_t>(node.random().next() >> 12U)) {}

Channel::~Channel() {
  if (connection_) connection_->close();
}

Result<Channel> Channel::open(sim::Node& node, const ConnectionOptions& options) {
  constexpr Duration patience = 10s;  // the Java client's handshake time-out
  auto connection = node.connect({options.node, amqp_port}, patience);
  if (!connection) return connection.error();
  Channel channel(node, std::move(*connection), options.heartbeat);
  if (options.heartbeat > Duration::zero()) {
    node.spawn("heartbeats", [&node, every = options.heartbeat / 2, line = channel.connection_] {
      for (node.sleep_for(every); line->is_open() && line->send(Frame{});) node.sleep_for(every);
    });
  }
  const auto opened = channel.call(
      {.method = Method::open, .number = options.heartbeat / 1ms, .text = node.name()});
  if (!opened) return opened.error();
  return channel;
}

Status Channel::send(Frame frame) {
  if (closed_) return *closed_;
  // What the node said last is still to be read.
  (void)connection_->send(std::move(frame));
  return {};
}

Result<Frame> Channel::receive(Duration timeout) {
  const auto until = deadline_after(node_->now(), timeout);
  while (!closed_) {
    const auto silent =
        heartbeat_ == Duration::zero() ? Instant::max() : last_heard_ + 2 * heartbeat_;
    const auto message =
        connection_->receive(std::max(std::min(until, silent) - node_->now(), Duration::zero()));
    if (message.is(ErrorCode::timed_out) && until < silent) return message.error();
    if (!message) {
      closed_ = Error{ErrorCode::connection_reset, message.is(ErrorCode::timed_out)
                                                       ? "heartbeats are missing"
                                                       : to_string(message.error())};
      break;
    }
    last_heard_ = node_->now();
    const auto* frame = message->as<Frame>();
    if (frame == nullptr || frame->method == Method::heartbeat) continue;
    if (frame->method != Method::close) return *frame;
    closed_ = Error{ErrorCode::closed, frame->text};
  }
  connection_->close();
  return *closed_;
}

Result<std::int64_t> Channel::call(Frame frame) {
  if (const auto sent = send(std::move(frame)); !sent) return sent.error();
  constexpr Duration patience = 10min;  // the Java client's channelRpcTimeout
  for (;;) {
    auto answer = receive(patience);
    if (!answer) return closed_.emplace(answer.error());
    if (answer->method == Method::ok) return answer->number;
    waiting_.push_back(std::move(*answer));
  }
}

Status Channel::succeed(Frame frame) {
  const auto answer = call(std::move(frame));
  return answer ? Status() : answer.error();
}

void Channel::note(const Frame& frame) {
  const auto& name = node_->name();
  if (frame.method == Method::deliver) {
    node_->record(MessageReceived{name, frame.queue, frame.message->serial, frame.message->body,
                                  frame.is_redelivered});
  } else if (frame.method == Method::returned) {
    node_->record(PublishAnswered{name, frame.message->serial, frame.message->body, "return"});
  } else if (const auto sent = unconfirmed_.extract(frame.number)) {
    node_->record(PublishAnswered{name, sent.mapped().serial, sent.mapped().body,
                                  frame.method == Method::ack ? "ack" : "nack"});
  }
}

Result<Frame> Channel::next(Duration timeout) {
  if (waiting_.empty()) {
    auto frame = receive(timeout);
    if (frame) note(*frame);
    return frame;
  }
  auto frame = std::move(waiting_.front());
  waiting_.pop_front();
  note(frame);
  return frame;
}

Status Channel::declare(const ExchangeSpec& exchange) {
  return succeed({.method = Method::exchange_declare, .exchange_spec = exchange});
}

Status Channel::declare(const QueueSpec& queue) {
  return succeed({.method = Method::queue_declare, .queue = queue.name, .queue_spec = queue});
}

Status Channel::bind(const Binding& binding) {
  return succeed({.method = Method::queue_bind, .queue = binding.queue, .binding = binding});
}

Status Channel::delete_queue(const std::string& queue) {
  return succeed({Method::queue_delete, queue});
}

Result<std::int64_t> Channel::purge(const std::string& queue) {
  return call({Method::queue_purge, queue});
}

Status Channel::confirm_select() {
  confirms_ = true;
  return succeed({Method::confirm_select});
}

Status Channel::tx_select() { return succeed({Method::tx_select}); }

Status Channel::tx_commit() { return succeed({Method::tx_commit}); }

Status Channel::tx_rollback() { return succeed({Method::tx_rollback}); }

Status Channel::consume(const std::string& queue, ConsumerOptions options) {
  if (options.tag.empty()) options.tag = node_->name();
  return succeed({.method = Method::consume, .queue = queue, .consumer = std::move(options)});
}

Status Channel::cancel(const std::string& tag) {
  return succeed({.method = Method::cancel, .consumer = {tag}});
}

Result<std::optional<Frame>> Channel::get(const std::string& queue, bool is_auto_ack) {
  const auto answer = call({.method = Method::get, .queue = queue, .consumer = {{}, is_auto_ack}});
  if (!answer) return answer.error();
  const auto got = std::ranges::find_if(waiting_, [](const Frame& each) {
    return each.method == Method::deliver && each.consumer.tag.empty();
  });
  if (got == waiting_.end()) return std::optional<Frame>();
  std::optional<Frame> frame = std::move(*got);
  waiting_.erase(got);
  note(*frame);
  return frame;
}

Result<std::int64_t> Channel::publish(Message message, bool is_mandatory) {
  if (closed_) return *closed_;
  message.serial = static_cast<std::int64_t>(node_->random().next() >> 12U);
  node_->record(MessagePublished{node_->name(), id_, message.serial, message.body, message.exchange,
                                 message.routing_key, message.is_persistent});
  if (confirms_) unconfirmed_[++publishes_] = message;
  (void)send(
      {.method = Method::publish, .is_mandatory = is_mandatory, .message = std::move(message)});
  return publishes_;
}

Status Channel::ack(std::int64_t tag, bool is_multiple) {
  return send({.method = Method::ack, .number = tag, .is_multiple = is_multiple});
}

Status Channel::nack(std::int64_t tag, bool requeues, bool is_multiple) {
  return send(
      {.method = Method::nack, .number = tag, .is_multiple = is_multiple, .requeues = requeues});
}

}  // namespace logquake::queue
