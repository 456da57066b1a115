#include "sim/network/datagrams.h"

#include <memory>
#include <utility>

#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/random.h"
#include "sim/schedule/blocking.h"
#include "sim/schedule/scheduler.h"
#include "sim/simulation.h"

namespace logquake::sim::detail {
namespace {

constexpr std::size_t inbox_bound = 65'536;  // chosen: a socket buffer's worth of small datagrams

InFlightDatagram* behind(const InFlightDatagram& datagram) {
  return static_cast<InFlightDatagram*>(datagram.next);
}

}  // namespace

void Datagrams::add_node(Node& node) {
  Inbox& inbox = inboxes_.emplace_back();
  inbox.node = &node;
  inbox.name_hash = node.name_hash_;
  by_node_.push_back(&inbox);
}

// A function of the two machines, the instant, and how many this one has sent at the instant
// before: unlike a stream for each direction it needs no memory, which for machines that talk to
// everybody would be most of what a datagram costs.
[[gnu::always_inline]] inline std::int64_t Datagrams::usual_latency(Inbox& from, const Inbox& to) {
  if (&from == &to) return Links::loopback;
  const std::int64_t now = scheduler_.now();
  from.sent_at_once = from.last_sent_at == now ? from.sent_at_once + 1 : 0;
  from.last_sent_at = now;
  const auto instant = static_cast<std::uint64_t>(now);
  Random own(
      keyed_value(key_ ^ mix64(instant), mix64(from.name_hash) ^ to.name_hash, from.sent_at_once));
  const NetworkOptions& options = links_.options();
  return own.between(options.latency_low, options.latency_high).count();
}

[[gnu::always_inline]] inline InFlightDatagram& Datagrams::put(Node& from, Inbox& to,
                                                               Payload&& message,
                                                               std::int64_t arrival) {
  auto& datagram = free_ != nullptr ? *std::exchange(free_, behind(*free_)) : make_another();
  datagram.readers = &to.readable;
  datagram.from = &from;
  datagram.to = &to;
  datagram.cause = scheduler_.cause();
  std::construct_at(&datagram.payload, std::move(message));  // in place of an empty one
  datagram.sent_at = scheduler_.now();
  datagram.is_corrupt = false;
  scheduler_.push(datagram, arrival);
  return datagram;
}

[[gnu::noinline]] InFlightDatagram& Datagrams::make_another() { return all_.emplace_back(); }

void Datagrams::free(InFlightDatagram& datagram) {
  datagram.payload.clear();
  datagram.next = std::exchange(free_, &datagram);
}

[[gnu::flatten]] void Datagrams::send(Node& from, NodeId to, Payload&& message) {
  if (scheduler_.is_current_task_dead()) return;
  LOGQUAKE_CHECK(static_cast<std::size_t>(to.value()) < by_node_.size(),
                 format("there is no node {}", to));
  Inbox& receiver = inbox_of(to);
  std::int64_t latency = usual_latency(inbox_of(from.id()), receiver);
  if (!links_.are_all_alike()) [[unlikely]] {
    Link& way = links_.between(from.id(), to);
    latency += way.distance.count();
    if (way.faults != nullptr) {
      send_through_faults(way, from, receiver, std::move(message), latency);
      return;
    }
  }
  put(from, receiver, std::move(message), scheduler_.now() + latency);
}

[[gnu::noinline]] void Datagrams::send_through_faults(Link& way, Node& from, Inbox& to,
                                                      Payload message, std::int64_t usual) {
  using affliction::Mishap;
  LinkFaults& faults = *way.faults;
  const std::uint64_t seed = from.simulation().options().seed;
  const std::uint64_t number = way.odd_datagrams++;
  const auto suffers = [&](Mishap mishap) {
    return faults.mishap(mishap, seed, way.label, number);
  };
  const auto lose = [&] {
    if (listener_) tell(from, *to.node, message, scheduler_.now(), MessageFate::lost);
  };
  if (faults.gate().is_blocked() || suffers(Mishap::loss) != nullptr) return lose();
  std::int64_t leaves = scheduler_.now();
  if (faults.gate().has_wire()) {
    const auto bytes = wire_bytes(message);
    if (!faults.has_room(leaves, bytes)) return lose();
    leaves = faults.put_on_wire(leaves, leaves, bytes);
  }
  std::int64_t arrival = leaves + links_.odd_latency(way, usual);
  // What else is to be drawn for this datagram comes from a stream of its own.
  Random own(keyed_value(seed ^ hash64("datagram"), way.label, number));
  if (const auto* late = suffers(Mishap::reordering))
    arrival += own.between(Duration(1), late->by).count();
  const bool is_corrupt = suffers(Mishap::corruption) != nullptr;
  Payload copy = message;
  put(from, to, is_corrupt ? Payload{} : std::move(message), arrival).is_corrupt = is_corrupt;
  if (suffers(Mishap::duplication) != nullptr) {
    const auto copy_later = own.between(Duration::zero(), way.high).count();
    put(from, to, std::move(copy), arrival + copy_later);
  }
}

void Datagrams::tell(const Node& from, const Node& to, const Payload& message, std::int64_t sent_at,
                     MessageFate fate) const {
  listener_({.kind = MessageEvent::Kind::datagram,
             .fate = fate,
             .id = EventId(trace_.events()),
             .from = from.id(),
             .to = to.id(),
             .sent = Instant(Duration(sent_at)),
             .at = scheduler_.instant(),
             .payload = message});
}

Task* Datagrams::deliver(InFlightDatagram& datagram) {
  Inbox& inbox = *datagram.to;
  const Node& to = *inbox.node;
  trace_.count_event(scheduler_.instant(), inbox.name_hash, EventLog::Kind::datagram);
  const bool has_room = inbox.waiting < inbox_bound;
  if (listener_) [[unlikely]] {
    tell(*datagram.from, to, datagram.payload, datagram.sent_at,
         !to.alive_  ? MessageFate::unexpected
         : !has_room ? MessageFate::lost
                     : MessageFate::arrived);
  }
  if (to.alive_ && has_room) {
    datagram.next = nullptr;
    if (inbox.waiting++ == 0) {
      inbox.first = &datagram;
    } else {
      inbox.last->next = &datagram;
    }
    inbox.last = &datagram;
    __builtin_prefetch(&datagram.from->name());  // its reader is told
  } else {
    free(datagram);
  }
  if (!to.alive_ || inbox.readable.empty()) return nullptr;
  return inbox.readable.wake_one_into();
}

InFlightDatagram& Datagrams::take_first(Inbox& inbox) {
  --inbox.waiting;
  return *std::exchange(inbox.first, behind(*inbox.first));
}

inline Result<Datagram> Datagrams::hand_over(InFlightDatagram& datagram) {
  scheduler_.current()->cause = datagram.cause;
  Result<Datagram> received(std::in_place);
  received->from = datagram.from->name();
  std::construct_at(&received->message, std::move(datagram.payload));  // in place of an empty one
  received->is_corrupt = datagram.is_corrupt;
  free(datagram);
  return received;
}

Result<Datagram> Datagrams::receive(Node& node, Duration timeout) {
  if (!scheduler_.may_block()) return ErrorCode::killed;
  Inbox& inbox = inbox_of(node.id());
  const std::int64_t deadline = node.deadline(timeout);
  while (inbox.waiting == 0) {
    if (!inbox.readable.wait_until(scheduler_, deadline, "a datagram")) return ErrorCode::timed_out;
  }
  return hand_over(take_first(inbox));
}

void Datagrams::process_died(NodeId node) {
  for (Inbox& inbox = inbox_of(node); inbox.waiting > 0;) free(take_first(inbox));
}

}  // namespace logquake::sim::detail
