// A node's connections to clients and to the other nodes, as one stream of events: one task does all
// the work.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/queue/rules/queue.h"
#include "models/queue/rules/raft.h"
#include "sim/base/describe.h"
#include "sim/network/connection.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::queue {

/// From node to node. With nothing but `from` it is a sign of life.
struct PeerMessage {
  std::string from{};
  std::optional<RaftMessage> raft{};
  std::string proposal{};  // a packed command, for the leader
  std::string queue{};     // the classic queue that `order` is for
  std::optional<Order> order{};
  std::optional<Effect> effect{};
  LOGQUAKE_FIELDS(from, raft, proposal, queue, order, effect);
};

struct Link {
  sim::Connection connection;
  bool is_peer = false;
  std::string name{};  // of the other node, or of the channel
};

struct LinkEvent {
  std::shared_ptr<Link> link{};
  sim::Payload message{};  // empty: the link has ended
  sim::EventId cause{};
};

class Links {
 public:
  /// Listens for the other nodes, and keeps calling those whose names come after its own. A peer that
  /// is silent for `patience` is down.
  Links(sim::Node& node, const std::vector<std::string>& nodes, Duration patience);

  void let_clients_in();
  /// Blocks. Errors: timed_out.
  Result<LinkEvent> next(Duration timeout) { return events_.pop(timeout); }

 private:
  void accept(std::uint16_t port);
  void read(const std::shared_ptr<Link>& link);

  sim::Node& node_;
  Duration patience_;
  sim::Channel<LinkEvent> events_;
};

}  // namespace logquake::queue
