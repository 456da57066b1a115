// Exchanges, queues and bindings, and where a message goes. Source: S-QUE-1 to S-QUE-3, S-QUE-8 to
// S-QUE-12, S-QUE-42.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "models/queue/rules/message.h"
#include "sim/base/describe.h"

namespace logquake::queue {

enum class ExchangeType : std::uint8_t { direct, fanout, topic, headers };

struct ExchangeSpec {
  std::string name{};
  ExchangeType type = ExchangeType::direct;
  std::string alternate{};  // takes what no binding does
  bool operator==(const ExchangeSpec&) const = default;
  LOGQUAKE_FIELDS(name, type, alternate);
};

/// The arguments are those of RabbitMQ without their "x-".
struct QueueSpec {
  std::string name{};
  bool is_quorum = false;
  bool is_durable = true;
  bool is_exclusive = false;
  bool is_auto_delete = false;
  std::optional<Duration> message_ttl{};
  std::optional<Duration> expires{};
  std::optional<std::int64_t> max_length{};
  bool rejects_publishes = false;  // x-overflow: reject-publish, and not drop-head
  std::optional<std::string> dead_letter_exchange{};
  std::optional<std::string> dead_letter_routing_key{};
  std::int64_t max_priority = 0;
  std::optional<std::int64_t> delivery_limit{};
  bool has_single_active_consumer = false;

  /// What RabbitMQ answers where these do not go together; else empty.
  std::string refusal() const;
  bool operator==(const QueueSpec&) const = default;
  LOGQUAKE_FIELDS(name, is_quorum, is_durable, is_exclusive, is_auto_delete, message_ttl, expires,
                  max_length, rejects_publishes, dead_letter_exchange, dead_letter_routing_key,
                  max_priority, delivery_limit, has_single_active_consumer);
};

struct Binding {
  std::string exchange{};
  std::string queue{};
  std::string key{};
  std::map<std::string, std::string> arguments{};  // of a headers exchange, "x-match" among them
  bool operator==(const Binding&) const = default;
  LOGQUAKE_FIELDS(exchange, queue, key, arguments);
};

struct DeclaredQueue {
  QueueSpec spec{};
  std::string home{};   // the node of a classic queue
  std::string owner{};  // the channel of an exclusive one
  std::int64_t id = 0;  // tells it from earlier ones of its name
};

struct Definitions {
  std::map<std::string, ExchangeSpec> exchanges{
      {"amq.direct", {"amq.direct", ExchangeType::direct}},
      {"amq.fanout", {"amq.fanout", ExchangeType::fanout}},
      {"amq.topic", {"amq.topic", ExchangeType::topic}},
      {"amq.match", {"amq.match", ExchangeType::headers}}};
  std::map<std::string, DeclaredQueue> queues{};
  std::vector<Binding> bindings{};

  bool has_exchange(const std::string& name) const {
    return name.empty() || exchanges.contains(name);
  }
  std::set<std::string> route(const Message& message) const;
};

/// `*` is one word, `#` any number of them.
bool matches_topic(std::string_view pattern, std::string_view key);

/// The copy that leaves `queue` for its dead-letter exchange, which it must have.
Message dead_letter(Message message, const QueueSpec& queue, std::string_view reason);
/// Whether the dead letter would come back to `queue` without anybody having rejected it.
bool is_cycle(const Message& letter, const std::string& queue);

}  // namespace logquake::queue
