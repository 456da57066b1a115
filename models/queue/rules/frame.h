// What a client and its node say to each other: the methods of AMQP 0-9-1, on one channel.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "models/queue/rules/definitions.h"
#include "models/queue/rules/message.h"
#include "models/queue/rules/queue.h"
#include "sim/base/describe.h"

namespace logquake::queue {

inline constexpr std::uint16_t amqp_port = 5672;

enum class Method : std::uint8_t {
  // Calls, which are answered `ok`, or `close`.
  open,
  exchange_declare,
  queue_declare,
  queue_bind,
  queue_delete,
  queue_purge,
  confirm_select,
  tx_select,
  tx_commit,
  tx_rollback,
  consume,
  get,
  cancel,  // from the node: the consumer's queue is gone
  // Without an answer. From the node, ack and nack are confirms.
  publish,
  ack,
  nack,
  heartbeat,
  // From the node only.
  ok,
  deliver,
  returned,
  close,
};
std::string_view name_of(Method method);

struct Frame {
  Method method = Method::heartbeat;
  std::string queue{};
  /// A delivery tag, the number of a publish, of messages that are ready, or of milliseconds between
  /// heartbeats.
  std::int64_t number = 0;
  bool is_mandatory = false;
  bool is_multiple = false;
  bool requeues = false;
  bool is_redelivered = false;
  std::int64_t delivery_count = 0;  // x-delivery-count, of quorum queues
  std::string text{};               // the client's name; why the channel is closed
  ConsumerOptions consumer{};
  std::optional<Message> message{};
  std::optional<ExchangeSpec> exchange_spec{};
  std::optional<QueueSpec> queue_spec{};
  std::optional<Binding> binding{};
  LOGQUAKE_FIELDS(method, queue, number, is_mandatory, is_multiple, requeues, is_redelivered,
                  delivery_count, text, consumer, message, exchange_spec, queue_spec, binding);
};

}  // namespace logquake::queue
