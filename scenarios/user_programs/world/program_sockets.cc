#include "scenarios/user_programs/world/program_sockets.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <deque>
#include <optional>
#include <utility>

#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/workloads/call_observer.h"
#include "scenarios/user_programs/workloads/start_up_facts.h"
#include "scenarios/user_programs/workloads/stream_bytes.h"
#include "sim/base/hash.h"
#include "sim/schedule/sync.h"

namespace logquake::scenario {

namespace {

class RawStream : public Interpreter {
 public:
  std::size_t on_bytes(ByteView bytes, Passage& passage) override {
    passage.inward.emplace_back(StreamBytes{std::string(logquake::text_of(bytes))});
    return bytes.size();
  }
  void on_message(const sim::Payload& message, Passage& passage) override {
    if (const auto* stream = message.as<StreamBytes>()) passage.tell(view_of(stream->content));
  }
  bool awaits_answer() const override { return false; }
};

ProgramObstacle::Reason obstacle_reason(Passage::Mismatch mismatch) {
  if (mismatch == Passage::Mismatch::tls) return ProgramObstacle::Reason::tls;
  return mismatch == Passage::Mismatch::other_service ? ProgramObstacle::Reason::other_service
                                                      : ProgramObstacle::Reason::unknown;
}

}  // namespace

struct ProgramSockets::Link : std::enable_shared_from_this<Link> {
  std::int32_t id = 0;
  std::string peer;
  std::unique_ptr<Interpreter> interpreter;
  sim::Connection connection;
  std::string unread;                  // by the interpreter
  std::optional<std::string> delayed;  // what the program has sent under `delay-request`
  std::deque<Passage> waiting;         // for the delay of the first
  std::deque<sim::Payload> outbox;
  bool is_closed = false;  // by the program; what it sent before is still passed on
  bool is_over = false;
  bool is_raw = false;
  bool owes_answer = false;  // to an HTTP request

  std::optional<ProgramNetwork::Peer> other_end;  // once it is established
  KeepaliveTimer timer;
  std::optional<Instant> timer_armed;
  int timer_error = 0;
};

std::shared_ptr<ProgramSockets::Link> ProgramSockets::add_link(std::int32_t id, std::string peer,
                                                               const Door* door) {
  auto link = links_[id] = std::make_shared<Link>();
  link->id = id;
  link->peer = std::move(peer);
  link->is_raw = door == nullptr;
  link->interpreter = door == nullptr
                          ? std::make_unique<RawStream>()
                          : door->interpreter([](const sim::Address& inside) { return inside; });
  return link;
}

void ProgramSockets::connect(std::int32_t id, const AddressBook::Destination& to) {
  node_.spawn("connection", [this, to, link = add_link(id, to.address.host, to.door)] {
    constexpr Duration timeout = 127s;  // Linux: six retransmissions of a SYN
    const auto address = network_.route(node_, to);
    link->peer = address.host;
    auto connection = node_.connect(address, timeout);
    if (link->is_over) return;
    if (!connection)
      return end(*link, connection.is(ErrorCode::timed_out) ? ETIMEDOUT : ECONNREFUSED);
    link->connection = std::move(*connection);
    callbacks_.deliver({loader::FrameKind::connected, link->id});
    receive(*link);
  });
}

void ProgramSockets::listen(std::uint16_t port) {
  auto opened = node_.listen(port);
  if (!opened) return;  // a second socket of the process on that port
  listeners_[port] = std::make_shared<sim::Listener>(std::move(*opened));
  network_.open_ports(node_.name()).insert(port);
  record_start_up(node_, ProgramListening{node_.group(), port});
  node_.spawn("listener", [this, port, listener = listeners_[port]] {
    while (auto connection = listener->accept()) {
      const auto link = add_link(--last_incoming_, connection->peer().host, nullptr);
      if (!callbacks_.accept) {
        link->interpreter =
            call_observer(std::move(link->interpreter), link->peer, link->owes_answer);
      } else if (auto protocol = callbacks_.accept(port, link->peer)) {
        link->interpreter = std::move(protocol);
        link->is_raw = false;
      }
      link->connection = std::move(*connection);
      callbacks_.deliver({.kind = loader::FrameKind::incoming, .id = link->id, .value = port});
      node_.spawn("connection", [this, link] { receive(*link); });
    }
  });
}

void ProgramSockets::unlisten(std::uint16_t port) {
  network_.open_ports(node_.name()).erase(port);
  if (const auto listener = listeners_.extract(port)) listener.mapped()->close();
}

void ProgramSockets::send(std::int32_t id, std::string_view bytes) {
  if (!links_.contains(id)) return;
  const auto link = links_.at(id);
  if (const auto delay =
          link->delayed ? std::nullopt : network_.take_delay(node_.name(), link->peer)) {
    link->delayed.emplace();
    node_.spawn("delay", [this, link, delay] {
      node_.sleep_for(*delay);
      const auto late = *std::exchange(link->delayed, std::nullopt);
      if (!link->is_over) accept_bytes(*link, late);
    });
  }
  if (link->delayed) {
    link->delayed->append(bytes);
  } else {
    accept_bytes(*link, bytes);
  }
}

void ProgramSockets::accept_bytes(Link& link, std::string_view bytes) {
  node_.record(ProgramBytesSent{link.peer, std::ssize(bytes), hash64(bytes), bytes});
  link.unread += bytes;
  interpret(link);
}

void ProgramSockets::set_keepalive(std::int32_t id, std::string_view options) {
  loader::KeepaliveOptions parsed{};
  if (!links_.contains(id) || options.size() != sizeof parsed) return;
  std::memcpy(&parsed, options.data(), sizeof parsed);
  const auto link = links_.at(id);
  link->timer.set_options(parsed);
  transmit(*link);
  arm_timer(*link);
}

void ProgramSockets::close(std::int32_t id, bool is_reset) {
  const auto entry = links_.extract(id);
  if (!entry) return;
  auto& link = *entry.mapped();
  link.is_closed = true;
  if (is_reset && link.is_raw)
    link.outbox.emplace_back(StreamBytes{.content = {}, .is_reset = true});
  if (link.timer.is_enabled() || is_reset) transmit(link);
  interpret(link);
}

void ProgramSockets::close_all() {
  while (!listeners_.empty()) unlisten(listeners_.begin()->first);
  while (!links_.empty()) close(links_.begin()->first);
}

void ProgramSockets::receive(Link& link) {
  link.other_end = network_.peer_at(link.peer);
  link.timer.received(node_.simulation().now());
  arm_timer(link);
  Passage greeting;
  link.interpreter->on_connected(greeting);
  pass(link, std::move(greeting));
  while (!link.is_over) {
    const auto message = link.connection.receive(sim::forever);
    if (link.is_over) return;
    if (link.timer_error != 0) {
      node_.record(ProgramConnectionLost{
          link.peer, link.timer_error == ETIMEDOUT ? "ETIMEDOUT" : "ECONNRESET"});
      return end(link, link.timer_error);
    }
    if (const auto* stream = message ? message->as<StreamBytes>() : nullptr;
        !message || (stream != nullptr && stream->is_reset)) {
      // A request that is held is executed even if its client has gone.
      while (!link.waiting.empty() && !link.is_over) node_.sleep_for(100ms);
      // As behind a proxy, the response is still written after the caller has gone.
      for (int waited = 0; callbacks_.is_spared && link.owes_answer && !link.is_over && waited < 30;
           ++waited)
        node_.sleep_for(1s);
      return end(link, message.is(ErrorCode::closed) ? 0 : ECONNRESET);
    }
    link.timer.received(node_.simulation().now());
    arm_timer(link);
    Passage passage;
    link.interpreter->on_message(*message, passage);
    pass(link, std::move(passage));
    interpret(link);
  }
}

void ProgramSockets::interpret(Link& link) {
  while (!link.is_over && !link.unread.empty()) {
    Passage passage;
    const auto taken = link.interpreter->on_bytes(view_of(link.unread), passage);
    link.unread.erase(0, taken);
    pass(link, std::move(passage));
    if (taken == 0) break;
  }
  if (link.is_closed && !link.delayed &&
      (link.unread.empty() || !link.interpreter->awaits_answer()))
    end(link, 0);
}

void ProgramSockets::pass(Link& link, Passage passage) {
  for (const auto& record : passage.facts) record(node_);
  for (const auto& [kind, example] : passage.refusals) {
    node_.record(ProgramRejected{link.peer, format("{}: {}", kind, example)});
    last_rejection_ = format("{} {}: {}", link.peer, kind, example);
    // Unknown syntax, variable, feature or function: a real server may accept the statement.
    for (const auto* error : {"ERROR 1064", "ERROR 1193", "ERROR 1235", "ERROR 1305", "ERROR 0A000",
                              "ERROR 42601", "ERROR 42883"}) {
      if (kind.ends_with(error))
        callbacks_.unsupported(
            {.kind = ProgramObstacle::Kind::sql, .subject = error, .detail = example});
    }
  }
  if (!passage.delay && link.waiting.empty()) return forward(link, std::move(passage));
  link.waiting.push_back(std::move(passage));
  if (link.waiting.size() > 1) return;
  node_.spawn("delay", [this, link = link.shared_from_this()] {
    for (auto& all = link->waiting; !all.empty(); all.pop_front()) {
      if (all.front().delay) all.front().delay(node_);
      if (!link->is_over) forward(*link, std::move(all.front()));
    }
  });
}

void ProgramSockets::forward(Link& link, Passage passage) {
  if (!passage.outward.empty() && !link.is_closed)
    callbacks_.deliver({.kind = loader::FrameKind::data,
                        .id = link.id,
                        .bytes = std::string(logquake::text_of(passage.outward))});
  // The queue keeps the order when send() blocks and the link's other task comes here.
  for (auto& message : passage.inward) link.outbox.push_back(std::move(message));
  transmit(link);
  if (!passage.hang_up) return;
  if (!passage.hang_up->empty())
    callbacks_.unsupported({.kind = ProgramObstacle::Kind::protocol,
                            .reason = obstacle_reason(passage.mismatch),
                            .host = link.peer,
                            .detail = *passage.hang_up});
  end(link, 0);
}

void ProgramSockets::transmit(Link& link) {
  if (link.outbox.empty()) return;
  if (link.timer.is_enabled() && link.other_end && !link.is_closed) {
    link.timer.sent(node_.simulation().now(), network_.reply_of(*link.other_end, node_.id()));
    arm_timer(link);
    // The network would deliver it after the partition, even if the user timeout has discarded it.
    if (link.timer.has_user_timeout() && network_.is_blocked(node_.id(), link.other_end->node))
      return;
  }
  while (!link.outbox.empty() && !link.is_over) {
    auto message = std::move(link.outbox.front());
    link.outbox.pop_front();
    (void)link.connection.send(std::move(message));  // receive() reports a broken connection
  }
}

// The timer runs outside the node's tasks, because the kernel of a paused process keeps probing.
void ProgramSockets::arm_timer(Link& link) {
  const auto due = link.timer.due();
  if (!due || !link.other_end || (link.timer_armed && *link.timer_armed <= *due)) return;
  auto& simulation = node_.simulation();
  const auto at = std::max(*due, simulation.now());
  link.timer_armed = at;
  // A link dies with its process, and so before this object.
  simulation.after(at - simulation.now(), [this, at, weak = link.weak_from_this()] {
    if (const auto alive = weak.lock(); alive && alive->timer_armed == at) on_timer(*alive);
  });
}

void ProgramSockets::on_timer(Link& link) {
  link.timer_armed.reset();
  const auto due = link.timer.due();
  if (!due || !link.other_end || !link.connection.is_open()) return;
  if (const auto now = node_.simulation().now(); now >= *due) {
    link.timer_error = link.timer.expire(now, network_.reply_of(*link.other_end, node_.id()));
    if (link.timer_error != 0) {
      if (link.is_raw) (void)link.connection.send(StreamBytes{.content = {}, .is_reset = true});
      return link.connection.close();  // wakes receive()
    }
    transmit(link);
  }
  arm_timer(link);
}

void ProgramSockets::end(Link& link, int error) {
  if (std::exchange(link.is_over, true)) return;
  link.connection.close();
  if (!link.is_closed)
    callbacks_.deliver({.kind = loader::FrameKind::end, .id = link.id, .value = error});
  links_.erase(link.id);
}

}  // namespace logquake::scenario
