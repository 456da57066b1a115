// The connections of real clients, within the simulation: they end on a machine of their own, whose
// links can be cut like any other.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "harness/endpoint/door.h"
#include "harness/endpoint/journal.h"
#include "sim/simulation.h"

namespace logquake::scenario {

/// Made by std::make_shared: its tasks keep it alive. Nothing here blocks; all is called from
/// outside all tasks.
class Visitors : public std::enable_shared_from_this<Visitors> {
 public:
  /// Who stands at the other end, if anybody does. Called within tasks; it must not change the run.
  struct Listener {
    std::function<void(std::int64_t connection, Bytes bytes)> on_bytes{};
    std::function<void(std::int64_t connection)> on_end{};
    std::function<std::uint16_t(const Door&)> port_of{};
    std::function<void(const ClientDeadline&)> on_deadline{};
  };
  /// After so many bytes of answers a connection stands still until its client `reads`.
  static constexpr std::int64_t window = 4 << 20;  // chosen: the buffers of two sockets
  /// Chosen: below what the kernel takes for a leak.
  static constexpr std::size_t most = 16'000;

  Visitors(sim::Simulation& simulation, std::vector<Door> doors);
  /// Adds the machine.
  void place();
  void listen(Listener listener) { listener_ = std::move(listener); }
  const std::vector<Door>& doors() const { return doors_; }

  /// An entry that is about a connection. One that is over, or never was, is passed over.
  void enter(const JournalEntry& entry);
  void end_all();

  /// The client's bytes that its interpreter has not taken yet.
  std::size_t unread(std::int64_t connection) const;
  /// Whether more of them would help it.
  bool is_hungry(std::int64_t connection) const;
  bool awaits_reader(std::int64_t connection) const;
  /// Whether a client waits for an answer whose deadline is unknown, as that of a lock is.
  bool has_unknown_deadline() const;
  bool were_heard() const { return were_heard_; }
  /// What clients were refused: a line for each door and kind, with a count and the first example.
  std::vector<std::string> refusals() const;

 private:
  struct Visit;

  void open(const JournalEntry& entry);
  void attend(Visit& visit);
  void pump_soon(const std::shared_ptr<Visit>& visit);
  void pump(Visit& visit);
  void pass(Visit& visit, Passage passage);
  void end(Visit& visit);
  const Visit* find(std::int64_t connection) const;

  sim::Simulation& simulation_;
  sim::Node* node_ = nullptr;
  std::vector<Door> doors_;
  Listener listener_;
  std::map<std::int64_t, std::shared_ptr<Visit>> visits_;
  bool were_heard_ = false;
  std::map<std::string, std::map<std::string, std::int64_t>> refusals_;  // by kind and reason
};

}  // namespace logquake::scenario
