#include "harness/endpoint/visitors.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "harness/endpoint/facts.h"
#include "sim/schedule/sync.h"

namespace logquake::scenario {

struct Visitors::Visit {
  std::int64_t number = 0;
  const Door* door = nullptr;
  std::unique_ptr<Interpreter> interpreter;
  sim::Connection connection;
  Bytes heard;
  std::size_t taken = 0;  // of `heard`
  std::deque<sim::Payload> outbox;
  std::int64_t credit = window;
  sim::Signal* reader_came = nullptr;  // while that is waited for
  bool is_connected = false;
  bool is_pumped_soon = false;
  bool is_sending = false;  // a narrow wire blocks
  bool has_said_all = false;
  bool is_over = false;

  ByteView unread() const { return ByteView(heard).subspan(taken); }
};

Visitors::Visitors(sim::Simulation& simulation, std::vector<Door> doors)
    : simulation_(simulation), doors_(std::move(doors)) {}

void Visitors::place() {
  const auto program = [self = shared_from_this()](sim::Node& node) {
    struct Death {
      Visitors& visitors;
      ~Death() { visitors.end_all(); }
    };
    const Death death{*self};
    sim::Signal(node, "clients").wait();
  };
  node_ = &simulation_.add_node(outside_node, program, {.group = std::string(outside_node)});
}

void Visitors::enter(const JournalEntry& entry) {
  using Kind = JournalEntry::Kind;
  if (entry.kind == Kind::opens) return open(entry);
  const auto found = visits_.find(entry.connection);
  if (found == visits_.end()) return;
  Visit& visit = *found->second;
  if (entry.kind == Kind::sends) {
    const auto bytes = view_of(entry.text);
    visit.heard.erase(
        visit.heard.begin(),
        visit.heard.begin() + static_cast<std::ptrdiff_t>(std::exchange(visit.taken, 0)));
    visit.heard.insert(visit.heard.end(), bytes.begin(), bytes.end());
    were_heard_ = true;
  } else if (entry.kind == Kind::reads) {
    visit.credit = window;
    if (visit.reader_came != nullptr) visit.reader_came->notify_all();
  } else if (std::exchange(visit.has_said_all, true)) {
    return end(visit);  // for the second time: nobody waits for an answer any more
  }
  pump_soon(found->second);
}

void Visitors::open(const JournalEntry& entry) {
  if (visits_.contains(entry.connection)) return;
  const Door* door = find_door(doors_, entry.door);
  if (door == nullptr || visits_.size() >= most ||
      simulation_.state_of(node_->id()) == sim::Simulation::NodeState::down) {
    if (listener_.on_end) listener_.on_end(entry.connection);
    return;
  }
  const auto visit = visits_[entry.connection] = std::make_shared<Visit>();
  visit->number = entry.connection;
  visit->door = door;
  visit->interpreter = door->interpreter([this, host = entry.text](const sim::Address& inside) {
    const Door* other = find_door(doors_, inside.host);
    if (other == nullptr) return inside;
    return sim::Address{host, listener_.port_of ? listener_.port_of(*other) : inside.port};
  });
  node_->spawn("visit", [self = shared_from_this(), visit] {
    self->attend(*visit);
    self->end(*visit);
  });
}

void Visitors::attend(Visit& visit) {
  constexpr Duration patience = 127s;  // Linux: six retransmissions of a SYN
  node_->record(VisitorCame{visit.number, visit.door->inside.host});
  auto connection = node_->connect(visit.door->inside, patience);
  if (!connection || visit.is_over) return;
  visit.connection = std::move(*connection);
  visit.is_connected = true;
  Passage first;
  visit.interpreter->on_connected(first);
  pass(visit, std::move(first));
  for (pump(visit); !visit.is_over; pump(visit)) {
    if (visit.credit <= 0) {
      sim::Signal signal(*node_, "a client to read");
      struct Waiting {
        Visit& visit;
        ~Waiting() { visit.reader_came = nullptr; }
      };
      const Waiting waiting{visit};
      visit.reader_came = &signal;
      signal.wait();
      continue;
    }
    const auto message = visit.connection.receive(sim::forever);
    if (!message || visit.is_over) return;
    Passage passage;
    visit.interpreter->on_message(*message, passage);
    pass(visit, std::move(passage));
  }
}

// A task of its own, and only while there is something to take: the first one waits for the server.
void Visitors::pump_soon(const std::shared_ptr<Visit>& visit) {
  if (!visit->is_connected || std::exchange(visit->is_pumped_soon, true)) return;
  node_->spawn("hearing", [self = shared_from_this(), visit] {
    visit->is_pumped_soon = false;
    self->pump(*visit);
  });
}

void Visitors::pump(Visit& visit) {
  while (!visit.is_over && !visit.is_sending && visit.credit > 0 && !visit.unread().empty()) {
    Passage passage;
    const std::size_t taken = visit.interpreter->on_bytes(visit.unread(), passage);
    visit.taken += taken;
    pass(visit, std::move(passage));
    if (taken == 0) break;
  }
  if (visit.is_over) return;
  if (visit.unread().empty()) {
    visit.heard = Bytes();
    visit.taken = 0;
  }
  if (visit.has_said_all && !visit.is_sending && visit.credit > 0 &&
      !visit.interpreter->awaits_answer())
    end(visit);
}

std::vector<std::string> Visitors::refusals() const {
  std::vector<std::string> lines;
  for (const auto& [kind, refused] : refusals_) {
    for (const auto& [reason, count] : refused)
      lines.push_back(
          format("{}{}: {}", kind, count > 1 ? format(" ({} times)", count) : "", reason));
  }
  return lines;
}

void Visitors::pass(Visit& visit, Passage passage) {
  for (const auto& state : passage.facts) state(*node_);
  if (listener_.on_deadline) std::ranges::for_each(passage.deadlines, listener_.on_deadline);
  if (passage.hang_up && !passage.hang_up->empty())
    passage.refusals.emplace_back("closed the connection", *passage.hang_up);
  for (auto& [kind, example] : passage.refusals) {
    // Chosen. A reason can quote a value, as that of a duplicate key does.
    constexpr std::size_t most_reasons = 16;
    auto& reasons = refusals_[format("{} {}", visit.door->inside.host, kind)];
    const bool fits = reasons.size() < most_reasons || reasons.contains(example);
    ++reasons[fits ? std::move(example) : "other reasons"];
  }
  visit.credit -= std::ssize(passage.outward);
  if (!passage.outward.empty() && listener_.on_bytes)
    listener_.on_bytes(visit.number, std::move(passage.outward));
  for (auto& message : passage.inward) visit.outbox.push_back(std::move(message));
  if (!std::exchange(visit.is_sending, true)) {
    while (!visit.outbox.empty() && !visit.is_over) {
      auto message = std::move(visit.outbox.front());
      visit.outbox.pop_front();
      (void)visit.connection.send(std::move(message));  // who receives hears of its end
    }
    visit.is_sending = false;
  }
  if (!passage.hang_up) return;
  if (!passage.hang_up->empty())
    node_->record(VisitorTurnedAway{visit.number, visit.door->inside.host, *passage.hang_up});
  end(visit);
}

void Visitors::end(Visit& visit) {
  if (std::exchange(visit.is_over, true)) return;
  visit.connection.close();
  Passage last;
  visit.interpreter->on_end(last);
  if (listener_.on_deadline) std::ranges::for_each(last.deadlines, listener_.on_deadline);
  if (visit.reader_came != nullptr) visit.reader_came->notify_all();
  const auto number = visit.number;
  visits_.erase(number);
  if (listener_.on_end) listener_.on_end(number);
}

void Visitors::end_all() {
  while (!visits_.empty()) end(*visits_.begin()->second);
}

const Visitors::Visit* Visitors::find(std::int64_t connection) const {
  const auto found = visits_.find(connection);
  return found == visits_.end() ? nullptr : found->second.get();
}

std::size_t Visitors::unread(std::int64_t connection) const {
  const Visit* visit = find(connection);
  return visit == nullptr ? 0 : visit->unread().size();
}

bool Visitors::is_hungry(std::int64_t connection) const {
  const Visit* visit = find(connection);
  return visit != nullptr && visit->is_connected && !visit->is_sending && visit->credit > 0 &&
         !visit->interpreter->awaits_answer();
}

bool Visitors::has_unknown_deadline() const {
  return std::ranges::any_of(visits_, [](const auto& each) {
    const auto& interpreter = *each.second->interpreter;
    return interpreter.awaits_answer() && !interpreter.names_deadlines();
  });
}

bool Visitors::awaits_reader(std::int64_t connection) const {
  const Visit* visit = find(connection);
  return visit != nullptr && visit->credit <= 0;
}

}  // namespace logquake::scenario
