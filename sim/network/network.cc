#include "sim/network/network.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "sim/base/format.h"
#include "sim/base/hot.h"
#include "sim/schedule/blocking.h"
#include "sim/schedule/scheduler.h"
#include "sim/simulation.h"

namespace logquake::sim {
namespace {

using detail::Link;
using detail::LinkFaults;
using detail::ListenerState;
using detail::Message;
using detail::Pipe;
using detail::Socket;
using detail::SocketPair;

constexpr std::uint16_t ephemeral_port = 49'152;  // IANA's dynamic range

bool connects(const SocketPair& pair, NodeId one, NodeId other) {
  if (!pair.in_use) return false;
  const NodeId from = pair.ends[0].node->id();
  const NodeId to = pair.ends[1].node->id();
  return (from == one && to == other) || (from == other && to == one);
}

}  // namespace

Network::Network(Simulation& simulation, Scheduler& scheduler, Trace& trace, Random random,
                 NetworkOptions options)
    : simulation_(simulation),
      scheduler_(scheduler),
      trace_(trace),
      links_(simulation, random, options),
      pipes_(links_, scheduler),
      datagrams_(links_, scheduler, trace, random.split("datagrams").next()) {
  scheduler_.set_network(this, &Network::deliver);
}

Network::~Network() = default;

void Network::add_node(Node& node) {
  names_.emplace(node.name(), node.id());
  datagrams_.add_node(node);
}

// ---- those who look ----

void Network::watch_messages(MessageListener listener) {
  datagrams_.watch(listener);
  listener_ = std::move(listener);
}

void Network::tell(const Pipe& pipe, const Message& message, MessageFate fate) const {
  using Kind = MessageEvent::Kind;
  const auto kind = message.kind == Message::Kind::data  ? Kind::data
                    : message.kind == Message::Kind::fin ? Kind::close
                                                         : Kind::reset;
  listener_({.kind = kind,
             .fate = fate,
             .id = EventId(trace_.events()),
             .from = pipe.receiver->peer->node->id(),
             .to = pipe.receiver->node->id(),
             .sent = Instant(Duration(message.sent_at)),
             .at = scheduler_.instant(),
             .connection = pipe.receiver->pair->connection,
             .payload = message.payload});
}

void Network::tell_of_arrival(const Pipe& pipe, const Message& message) const {
  if (pipe.receiver->is_live) {
    tell(pipe, message, message.was_lost ? MessageFate::arrived_late : MessageFate::arrived);
  } else if (message.kind == Message::Kind::data) {  // that both ends close is no news
    tell(pipe, message, MessageFate::unexpected);
  }
}

void Network::tell_what_is_under_way() const {
  if (!listener_) return;
  for (const auto& pair : all_pairs_) {
    if (!pair.in_use) continue;
    for (const Pipe& pipe : pair.pipes) {
      for (const auto* message = pipe.in_flight.first; message != nullptr;
           message = message->next) {
        if (message->kind == Message::Kind::data) tell(pipe, *message, MessageFate::under_way);
      }
    }
  }
}

void Network::drop_in_flight(Pipe& pipe) {
  if (listener_) {
    for (const auto* message = pipe.in_flight.first; message != nullptr; message = message->next) {
      if (message->kind == Message::Kind::data) tell(pipe, *message, MessageFate::lost);
    }
  }
  pipes_.drop_in_flight(pipe);
}

// ---- messages ----

// What keeps messages of this direction back has changed.
void Network::plan_again(Link& link) {
  const std::int64_t now = scheduler_.now();
  // Datagrams have got their instants for good; they do not keep the wire busy that is there now.
  if (link.faults != nullptr) link.faults->clear_wire(now);
  if (link.leaving_until <= now) return;
  link.leaving_until = now;
  for (auto& pair : all_pairs_) {
    if (!pair.in_use) continue;
    for (Pipe& pipe : pair.pipes) {
      if (pipe.link != &link) continue;
      pipes_.plan_again(pipe);
      pipe.receiver->peer->writable.wake_all();
    }
  }
}

Task* Network::deliver(void* network, Event& event) {
  auto& self = *static_cast<Network*>(network);
  if (event.kind == Event::Kind::delivery) return self.deliver_to(static_cast<Pipe&>(event));
  return self.datagrams_.deliver(static_cast<detail::InFlightDatagram&>(event));
}

LOGQUAKE_HOT Task* Network::deliver_to(Pipe& pipe) {
  __builtin_prefetch(pipe.receiver->out->link);  // its answer goes there
  Message* next = pipes_.take(pipe);
  if (next == nullptr) return nullptr;
  Message& message = *next;
  Socket& socket = *pipe.receiver;
  trace_.count_event(scheduler_.instant(), socket.pair->number, EventLog::Kind::delivery);
  if (socket.pair->forgotten_in != 0) [[unlikely]] {
    if (listener_) tell(pipe, message, MessageFate::lost);
    pipes_.free(message);
    free_if_unused(*socket.pair);
    return nullptr;
  }
  if (listener_) [[unlikely]]
    tell_of_arrival(pipe, message);
  if (!socket.is_live) {
    // Nobody knows this connection here any more. A machine that runs says so; one without power
    // does not.
    Socket& sender = *socket.peer;
    const bool was_data = message.kind == Message::Kind::data;
    pipes_.free(message);
    if (was_data && sender.is_live && !sender.was_reset) {
      if (socket.node->powered_) {
        Message& answer = pipes_.make(Message::Kind::rst);
        pipes_.enqueue(*socket.out, answer);
      } else {
        sender.peer_was_off = true;
      }
    }
    free_if_unused(*socket.pair);
    return nullptr;
  }
  if (message.kind == Message::Kind::rst) {
    pipes_.free(message);
    reset(socket);
    return nullptr;
  }
  pipe.inbox.push(message);
  if (socket.readable.empty()) return nullptr;
  return socket.readable.wake_one_into();
}

// ---- connections ----

SocketPair& Network::make_pair(Node& from, Node& to, const Address& address) {
  if (free_pairs_.empty()) {
    SocketPair& fresh = all_pairs_.emplace_back();
    fresh.number = all_pairs_.size();
    free_pairs_.push_back(&fresh);
  }
  SocketPair& pair = *free_pairs_.back();
  free_pairs_.pop_back();
  pair.in_use = true;
  pair.forgotten_in = 0;
  pair.connection = ++connections_made_;
  ++live_pairs_;
  for (int end = 0; end < 2; ++end) {
    Socket& socket = pair.ends[end];
    socket.pair = &pair;
    socket.network = this;
    socket.node = end == 0 ? &from : &to;
    socket.out = &pair.pipes[end];
    socket.in = &pair.pipes[1 - end];
    socket.peer = &pair.ends[1 - end];
    socket.is_live = true;
    socket.has_handle = socket.was_reset = socket.peer_was_off = false;
    socket.has_received = false;
    Pipe& pipe = pair.pipes[end];
    pipe.link =
        end == 0 ? &links_.between(from.id(), to.id()) : &links_.between(to.id(), from.id());
    pipe.receiver = &pair.ends[1 - end];
    pipe.readers = &pipe.receiver->readable;
    pipe.last_arrival = 0;
    pipe.is_held = false;
  }
  pair.ends[0].peer_address = address;
  pair.ends[1].peer_address = {from.name(), ephemeral_port};
  return pair;
}

void Network::free_if_unused(SocketPair& pair) {
  if (!pair.in_use) return;
  for (const Socket& socket : pair.ends) {
    if (socket.has_handle || socket.is_received_from || socket.senders > 0) return;
  }
  for (const Pipe& pipe : pair.pipes) {
    // What is still on its way matters only to an end that lives, and none has a handle any more.
    if (pipe.receiver->is_live) return;
  }
  for (Pipe& pipe : pair.pipes) {
    drop_in_flight(pipe);
    pipes_.drop_inbox(pipe);
  }
  pair.in_use = false;
  --live_pairs_;
  free_pairs_.push_back(&pair);
}

void Network::reset(Socket& socket) {
  socket.was_reset = true;
  socket.readable.wake_all();
  socket.writable.wake_all();
}

// All that a healthy link needs in one piece, as far as the compiler sees it.
[[gnu::flatten]] Status Network::send(Socket& socket, Payload&& message) {
  if (scheduler_.is_current_task_dead()) return ErrorCode::killed;
  if (!socket.is_live) return ErrorCode::closed;
  if (socket.was_reset) return ErrorCode::connection_reset;
  if (carrier_) [[unlikely]]
    message = carrier_(std::move(message));
  Message& sent = pipes_.make(Message::Kind::data);
  sent.cause = scheduler_.cause();
  std::construct_at(&sent.payload, std::move(message));  // in place of an empty one
  if (socket.out->link->faults != nullptr) [[unlikely]]
    return send_through_faults(socket, sent);
  pipes_.enqueue(*socket.out, sent);
  return {};
}

[[gnu::noinline]] Status Network::send_through_faults(Socket& socket, Message& message) {
  Link& link = *socket.out->link;
  const bool is_reply = &socket == &socket.pair->ends[1] && socket.has_received;
  bool is_taken = false;
  if (is_reply) change(link, [&](LinkFaults& faults) { is_taken = faults.take_reply(); });
  if (is_taken) {
    message.sent_at = scheduler_.now();
    if (listener_) tell(*socket.out, message, MessageFate::lost);
    pipes_.free(message);
    break_pair(*socket.pair);
    return {};  // as with TCP: the reset comes later than the send that it concerns
  }
  pipes_.enqueue(*socket.out, message);
  return wait_for_room(socket);
}

// The message is in the stream; as with TCP its sender goes on once all of it fits into the buffer.
Status Network::wait_for_room(Socket& socket) {
  if (scheduler_.current() == nullptr) return {};  // outside all tasks nothing blocks
  struct Sending {
    Network& network;
    Socket& socket;
    Sending(Network& owner, Socket& end) : network(owner), socket(end) { ++socket.senders; }
    ~Sending() {
      --socket.senders;
      network.free_if_unused(*socket.pair);
    }
  } const sending(*this, socket);
  for (;;) {
    if (!socket.is_live) return ErrorCode::closed;
    if (socket.was_reset) return ErrorCode::connection_reset;
    const LinkFaults* faults = socket.out->link->faults.get();
    if (faults == nullptr || !faults->gate().has_wire()) return {};
    const std::int64_t room_at = faults->room_at();
    if (room_at <= scheduler_.now()) return {};
    (void)socket.writable.wait_until(scheduler_, room_at, "room in a send buffer");
  }
}

inline Result<Payload> Network::hand_over(Message& message) {
  Result<Payload> payload(std::in_place, std::move(message.payload));
  pipes_.free(message);
  return payload;
}

LOGQUAKE_HOT Result<Payload> Network::receive(Socket& socket, Duration timeout) {
  if (!scheduler_.may_block()) return ErrorCode::killed;
  const std::int64_t deadline = socket.node->deadline(timeout);
  LOGQUAKE_CHECK(!socket.is_received_from, "two tasks receive from one connection");
  // Another task may close this end while we wait; its socket must not serve a new connection
  // before we know.
  struct Receiving {
    Network& network;
    Socket& socket;
    Receiving(Network& owner, Socket& end) : network(owner), socket(end) {
      socket.is_received_from = true;
    }
    ~Receiving() {
      socket.is_received_from = false;
      if (!socket.has_handle) [[unlikely]]
        network.free_if_unused(*socket.pair);
    }
  } const receiving(*this, socket);
  for (;;) {
    if (!socket.is_live) return ErrorCode::closed;
    // What had arrived before a reset can still be read, as with Linux.
    if (!socket.in->inbox.empty()) {
      Message& message = *socket.in->inbox.first;
      if (message.kind == Message::Kind::fin)
        return ErrorCode::closed;  // stays: every further call says so
      socket.in->inbox.pop();
      socket.has_received = true;
      scheduler_.current()->cause = message.cause;
      return hand_over(message);
    }
    if (socket.was_reset) return ErrorCode::connection_reset;
    if (!socket.readable.wait_until(scheduler_, deadline, "a message")) return ErrorCode::timed_out;
  }
}

void Network::close(Socket& socket) {
  const bool dead = scheduler_.is_current_task_dead();
  if (socket.is_live && !dead && !socket.was_reset) {
    Message& fin = pipes_.make(Message::Kind::fin);
    pipes_.enqueue(*socket.out, fin);
  }
  socket.is_live = false;
  if (socket.has_handle) --socket.node->open_connections_;
  socket.has_handle = false;
  pipes_.drop_inbox(*socket.in);
  socket.readable.wake_all();
  socket.writable.wake_all();
  free_if_unused(*socket.pair);
}

void Network::take_handle(Socket& socket) {
  socket.has_handle = true;
  Node& node = *socket.node;
  if (++node.open_connections_ <= simulation_.options().max_connections) [[likely]]
    return;
  std::map<std::string, int> peers;
  for (const auto& pair : all_pairs_) {
    for (const Socket& end : pair.ends) {
      if (pair.in_use && end.has_handle && end.node == &node) ++peers[end.peer_address.host];
    }
  }
  const auto most = std::max_element(
      peers.begin(), peers.end(),
      [](const auto& one, const auto& other) { return one.second < other.second; });
  scheduler_.stop(Stop::Reason::leak,
                  format("{} has {} connections open, {} of them with {}, and its task \"{}\" has "
                         "opened the last one: it never closes them",
                         node.name(), node.open_connections_, most->second, most->first,
                         scheduler_.current()->name));
}

// ---- the machines' lives ----

void Network::process_died(Node& node, bool power_lost) {
  for (auto at = listeners_.begin(); at != listeners_.end();) {
    if (&at->second->node != &node) {
      ++at;
      continue;
    }
    at->second->is_open = false;
    at->second->backlog.clear();  // its sockets are shut with all the others below
    closed_listeners_.push_back(std::move(at->second));
    at = listeners_.erase(at);
  }
  for (auto& pair : all_pairs_) {
    if (!pair.in_use) continue;
    for (Socket& socket : pair.ends) {
      if (socket.node != &node || !socket.is_live) continue;
      socket.is_live = false;
      pipes_.drop_inbox(*socket.in);
      if (!power_lost && !socket.was_reset && socket.peer->is_live) {
        Message& rst = pipes_.make(Message::Kind::rst);
        pipes_.enqueue(*socket.out, rst);
      }
    }
    free_if_unused(pair);
  }
  datagrams_.process_died(node.id());
}

void Network::machine_came_up(Node& node) {
  for (auto& pair : all_pairs_) {
    if (!pair.in_use) continue;
    for (Socket& socket : pair.ends) {
      // A peer that kept sending to a machine without power learns from its next retransmission.
      if (socket.node == &node && !socket.is_live && socket.peer->is_live &&
          socket.peer->peer_was_off) {
        socket.peer->peer_was_off = false;
        Message& rst = pipes_.make(Message::Kind::rst);
        pipes_.enqueue(*socket.out, rst);
      }
    }
  }
}

// ---- faults ----

template <class Change>
void Network::change(Link& link, Change change_faults) {
  if (link.faults == nullptr) return;
  const LinkFaults::Gate before = link.faults->gate();
  change_faults(*link.faults);
  const bool is_other_gate = !(link.faults->gate() == before);
  if (link.faults->is_empty()) link.faults.reset();
  if (is_other_gate) plan_again(link);
}

Episode Network::afflict(NodeId from, NodeId to, const Affliction& what) {
  LOGQUAKE_CHECK(from != to, "a machine's way to itself has no faults");
  Link& struck = links_.between(from, to);
  links_.note_struck();
  const Episode episode = ++last_affliction_;
  if (struck.faults == nullptr) struck.faults = std::make_unique<LinkFaults>();
  change(struck, [&](LinkFaults& faults) { faults.add(episode, what); });
  return episode;
}

void Network::relieve(NodeId from, NodeId to, Episode episode) {
  change(links_.between(from, to), [episode](LinkFaults& faults) { faults.remove(episode); });
}

void Network::heal(NodeId from, NodeId to) {
  change(links_.between(from, to), [](LinkFaults& faults) { faults.unblock(); });
}

std::vector<std::pair<NodeId, NodeId>> Network::blocked() {
  std::vector<std::pair<NodeId, NodeId>> directions;
  for (const detail::Link& link : links_.all()) {
    if (link.is_blocked()) directions.emplace_back(link.from, link.to);
  }
  return directions;
}

std::vector<std::pair<NodeId, NodeId>> Network::connected() const {
  std::vector<std::pair<NodeId, NodeId>> ends;
  for (const auto& pair : all_pairs_) {
    if (pair.in_use) ends.emplace_back(pair.ends[0].node->id(), pair.ends[1].node->id());
  }
  return ends;
}

void Network::heal_all() {
  ++healings_;
  for (auto& each : links_.all()) change(each, [](LinkFaults& faults) { faults = LinkFaults(); });
  for (auto& pair : all_pairs_) {
    if (pair.in_use && std::exchange(pair.forgotten_in, 0) != 0) break_pair(pair);
  }
}

void Network::break_connections(NodeId one, NodeId other) {
  for (auto& pair : all_pairs_) {
    if (connects(pair, one, other)) break_pair(pair);
  }
}

Episode Network::forget_connections(NodeId one, NodeId other) {
  const Episode episode = ++last_affliction_;
  for (auto& pair : all_pairs_) {
    if (connects(pair, one, other)) pair.forgotten_in = episode;
  }
  return episode;
}

void Network::reset_forgotten(Episode episode) {
  for (auto& pair : all_pairs_) {
    if (!pair.in_use || pair.forgotten_in != episode) continue;
    pair.forgotten_in = 0;
    break_pair(pair);
  }
}

void Network::break_pair(SocketPair& pair) {
  for (Pipe& pipe : pair.pipes) drop_in_flight(pipe);
  for (Socket& socket : pair.ends) {
    if (socket.is_live) reset(socket);
  }
}

}  // namespace logquake::sim
