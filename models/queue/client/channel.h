// A client's connection to RabbitMQ with its one channel, in blocking style.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "models/queue/rules/frame.h"
#include "sim/network/connection.h"
#include "sim/node.h"

namespace logquake::queue {

struct ConnectionOptions {
  std::string node{};
  Duration heartbeat = 60s;  // zero: none
};

/// Used by one task; heartbeats go out beside it. Every call may fail with `closed` and the node's
/// words, "404 NOT_FOUND - ...", or with what befalls a connection: then open another. Destroying it
/// closes it, and what it has not acknowledged is requeued.
class Channel {
 public:
  static Result<Channel> open(sim::Node& node, const ConnectionOptions& options);
  Channel(Channel&&) = default;
  Channel& operator=(Channel&&) = delete;
  ~Channel();

  // ---- these block for the answer ----
  Status declare(const ExchangeSpec& exchange);
  Status declare(const QueueSpec& queue);
  Status bind(const Binding& binding);
  Status delete_queue(const std::string& queue);
  /// How many messages it had.
  Result<std::int64_t> purge(const std::string& queue);
  /// From now on each publish is answered with ack or nack under its number.
  Status confirm_select();
  Status tx_select();
  Status tx_commit();
  Status tx_rollback();
  /// Without a tag the consumer is named after the machine.
  Status consume(const std::string& queue, ConsumerOptions options = {});
  Status cancel(const std::string& tag);
  /// Nothing where the queue is empty.
  Result<std::optional<Frame>> get(const std::string& queue, bool is_auto_ack = false);

  // ---- these do not ----
  /// The number of the publish, from 1 after confirm_select().
  Result<std::int64_t> publish(Message message, bool is_mandatory = false);
  Status ack(std::int64_t tag, bool is_multiple = false);
  Status nack(std::int64_t tag, bool requeues, bool is_multiple = false);

  /// The next delivery, confirm, returned message or cancellation. Errors: also timed_out.
  Result<Frame> next(Duration timeout);

 private:
  Channel(sim::Node& node, sim::Connection connection, Duration heartbeat);
  Status send(Frame frame);
  Result<Frame> receive(Duration timeout);
  Result<std::int64_t> call(Frame frame);
  Status succeed(Frame frame);
  void note(const Frame& frame);

  sim::Node* node_;
  std::shared_ptr<sim::Connection> connection_;
  Duration heartbeat_;
  Instant last_heard_;
  std::int64_t id_;
  std::deque<Frame> waiting_;  // came during a call
  bool confirms_ = false;
  std::int64_t publishes_ = 0;
  std::map<std::int64_t, Message> unconfirmed_;
  std::optional<Error> closed_;
};

}  // namespace logquake::queue
