// What all nodes agree on by Raft: the definitions, and the quorum queues. Source: S-QUE-6,
// S-QUE-10, S-QUE-12, S-QUE-40, S-QUE-41.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/queue/rules/definitions.h"
#include "models/queue/rules/queue.h"
#include "sim/base/describe.h"

namespace logquake::queue {

struct Command {
  enum class Kind : std::uint8_t {
    start,  // the first of a node's life
    suspect,
    trust,
    declare_exchange,
    declare_queue,
    bind,
    delete_queue,
    order,
  };
  Kind kind{};
  std::string name{};  // of the queue, or of the node that is suspected
  Order order{};       // all others have only its channel
  std::optional<ExchangeSpec> exchange{};
  std::optional<QueueSpec> queue{};
  std::optional<Binding> binding{};
  // A node sends a command until it has seen it applied: these make that once.
  std::string origin{};
  std::int64_t life = 0;
  std::int64_t sequence = 0;
  std::int64_t now = 0;
  LOGQUAKE_FIELDS(kind, name, order, exchange, queue, binding, origin, life, sequence, now);
};

class SharedState {
 public:
  /// `definitions` are those that every node loads at its start.
  SharedState(Definitions definitions, QueueMistakes mistakes);

  std::vector<Effect> apply(const Command& command, std::int64_t index);

  const Definitions& definitions() const { return definitions_; }
  /// The last command that was applied of that life of the node.
  std::int64_t applied(const std::string& node, std::int64_t life) const;
  bool is_suspected(const std::string& node) const { return suspected_.contains(node); }
  /// The quorum queues that a tick would change.
  std::vector<std::string> due(std::int64_t now) const;

 private:
  /// What the channel is closed with; empty where it is done.
  std::string define(const Command& command, std::int64_t index);
  std::string declare(const Command& command, std::int64_t index);
  void delete_queue(const std::string& name);
  void order_all(Order::Kind kind, const std::string& node);
  void add(std::vector<Effect> effects);

  Definitions definitions_;
  QueueMistakes mistakes_;
  std::map<std::string, Queue> queues_;
  std::map<std::string, std::pair<std::int64_t, std::int64_t>> applied_;  // life and sequence
  std::set<std::string> suspected_;
  std::int64_t now_ = 0;
  std::vector<Effect> effects_;
};

/// "404 NOT_FOUND - no queue 'q' in vhost '/'".
std::string not_found(std::string_view what, std::string_view name);

}  // namespace logquake::queue
