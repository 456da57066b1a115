// Datagrams on their way and in their machines' inboxes. Internal to sim.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "sim/network/datagram.h"
#include "sim/network/links.h"
#include "sim/network/message_event.h"
#include "sim/node.h"
#include "sim/payload.h"
#include "sim/schedule/sync.h"
#include "sim/schedule/task.h"

namespace logquake::sim {

class Scheduler;
class Trace;

namespace detail {

struct InFlightDatagram;

/// A machine's datagrams that nobody has read yet; a full one drops what comes. And what it sends.
struct alignas(64) Inbox {
  Node* node = nullptr;
  std::uint64_t name_hash = 0;  // the node's: a sender touches this line alone
  WaitQueue readable;
  InFlightDatagram* first = nullptr;
  InFlightDatagram* last = nullptr;
  std::int64_t last_sent_at = -1;
  std::uint32_t sent_at_once = 0;  // at that instant
  std::uint32_t waiting = 0;
};

/// It stays where it is from its sending to its reading. Off the wheel `next` leads through its
/// inbox, or through those that are free.
struct alignas(64) InFlightDatagram : Arrival {
  InFlightDatagram() : Arrival(Kind::datagram) {}
  Inbox* to = nullptr;
  Node* from = nullptr;
  bool is_corrupt = false;
  EventId cause;
  std::int64_t sent_at = 0;
  Payload payload;
};

class Datagrams {
 public:
  /// `key` is what latencies are keyed by.
  Datagrams(Links& links, Scheduler& scheduler, Trace& trace, std::uint64_t key)
      : links_(links), scheduler_(scheduler), trace_(trace), key_(key) {}
  Datagrams(const Datagrams&) = delete;
  Datagrams& operator=(const Datagrams&) = delete;

  void add_node(Node& node);
  void watch(MessageListener listener) { listener_ = std::move(listener); }
  void send(Node& from, NodeId to, Payload&& message);
  Result<Datagram> receive(Node& node, Duration timeout);
  /// What nobody has read is gone with its process.
  void process_died(NodeId node);

  /// The task to run at once, or null.
  Task* deliver(InFlightDatagram& datagram);

 private:
  Inbox& inbox_of(NodeId node) { return *by_node_[static_cast<std::size_t>(node.value())]; }
  InFlightDatagram& put(Node& from, Inbox& to, Payload&& message, std::int64_t arrival);
  InFlightDatagram& make_another();
  InFlightDatagram& take_first(Inbox& inbox);
  Result<Datagram> hand_over(InFlightDatagram& datagram);
  void free(InFlightDatagram& datagram);
  void tell(const Node& from, const Node& to, const Payload& message, std::int64_t sent_at,
            MessageFate fate) const;
  std::int64_t usual_latency(Inbox& from, const Inbox& to);
  void send_through_faults(Link& way, Node& from, Inbox& to, Payload message, std::int64_t usual);

  Links& links_;
  Scheduler& scheduler_;
  Trace& trace_;
  std::uint64_t key_;
  std::deque<InFlightDatagram> all_;
  InFlightDatagram* free_ = nullptr;
  std::deque<Inbox> inboxes_;
  std::vector<Inbox*> by_node_;
  MessageListener listener_;
};

}  // namespace detail
}  // namespace logquake::sim
