// What RabbitMQ's nodes and clients state. `serial` tells one publish from all others.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::queue {

struct NodeServes {
  static constexpr std::string_view kind = "queue.node-serves";
  static constexpr sim::Level level = sim::Level::info;
  std::string node{};
  LOGQUAKE_FIELDS(node);
  std::string sentence() const { return format("{} accepts connections", node); }
  sim::Subject subject() const { return {sim::Subject::Kind::program, node}; }
  std::string state() const { return "serves"; }
};

struct LeaderElected {
  static constexpr std::string_view kind = "queue.leader-elected";
  static constexpr sim::Level level = sim::Level::info;
  std::string node{};
  std::int64_t term = 0;
  LOGQUAKE_FIELDS(node, term);
  std::string sentence() const {
    return format("{} leads the quorum queues in term {}", node, term);
  }
};

struct MessagePublished {
  static constexpr std::string_view kind = "queue.published";
  static constexpr sim::Level level = sim::Level::debug;
  std::string client{};
  std::int64_t channel = 0;
  std::int64_t serial = 0;
  std::string body{};
  std::string exchange{};
  std::string routing_key{};
  bool is_persistent = false;
  LOGQUAKE_FIELDS(client, channel, serial, body, exchange, routing_key, is_persistent);
  std::string sentence() const {
    return format("{} publishes {} to \"{}\" with the key \"{}\"", client, body, exchange,
                  routing_key);
  }
};

/// It counts as unroutable there (S-QUE-7).
struct QueueMissed {
  static constexpr std::string_view kind = "queue.missed";
  static constexpr sim::Level level = sim::Level::info;
  std::string queue{};
  std::int64_t serial = 0;
  std::string body{};
  LOGQUAKE_FIELDS(queue, serial, body);
  std::string sentence() const {
    return format("{} does not reach {}, whose node is down", body, queue);
  }
};

struct PublishAnswered {
  static constexpr std::string_view kind = "queue.answered";
  static constexpr sim::Level level = sim::Level::debug;
  std::string client{};
  std::int64_t serial = 0;
  std::string body{};
  std::string answer{};  // "ack", "nack" or "return"
  LOGQUAKE_FIELDS(client, serial, body, answer);
  std::string sentence() const { return format("{} gets {} for {}", client, answer, body); }
};

/// Of quorum queues a new leader may state again what an earlier one has: `index` is the same then.
struct MessageMoved {
  static constexpr std::string_view kind = "queue.moved";
  static constexpr sim::Level level = sim::Level::debug;
  std::string queue{};
  std::int64_t serial = 0;
  std::string body{};
  std::string move{};  // see Move in queue.h
  std::string consumer{};
  std::int64_t index = 0;  // in the Raft log, and zero for a classic queue
  std::int64_t term = 0;
  LOGQUAKE_FIELDS(queue, serial, body, move, consumer, index, term);
  std::string sentence() const {
    return format("{} in {}: {}{}", body, queue, move,
                  consumer.empty() ? "" : " (" + consumer + ")");
  }
};

struct SettlesWritten {
  static constexpr std::string_view kind = "queue.settles-written";
  static constexpr sim::Level level = sim::Level::debug;
  std::string queue{};
  LOGQUAKE_FIELDS(queue);
  std::string sentence() const { return format("{} persists which messages were removed", queue); }
};

struct QueueRecovered {
  static constexpr std::string_view kind = "queue.recovered";
  static constexpr sim::Level level = sim::Level::info;
  std::string queue{};
  std::vector<std::int64_t> serials{};
  LOGQUAKE_FIELDS(queue, serials);
  std::string sentence() const {
    return format("{} recovers {} messages from disk", queue, serials.size());
  }
};

struct MessageReceived {
  static constexpr std::string_view kind = "queue.received";
  static constexpr sim::Level level = sim::Level::debug;
  std::string client{};
  std::string queue{};
  std::int64_t serial = 0;
  std::string body{};
  bool is_redelivered = false;
  LOGQUAKE_FIELDS(client, queue, serial, body, is_redelivered);
  std::string sentence() const {
    return format("{} receives {} from {}{}", client, body, queue,
                  is_redelivered ? ", redelivered" : "");
  }
};

struct ChannelClosed {
  static constexpr std::string_view kind = "queue.channel-closed";
  static constexpr sim::Level level = sim::Level::info;
  std::string client{};
  std::string why{};
  LOGQUAKE_FIELDS(client, why);
  std::string sentence() const { return format("the channel of {} is closed: {}", client, why); }
};

/// All that this file declares.
using QueueFacts =
    sim::FactList<NodeServes, LeaderElected, MessagePublished, QueueMissed, PublishAnswered,
                  MessageMoved, SettlesWritten, QueueRecovered, MessageReceived, ChannelClosed>;

}  // namespace logquake::queue
