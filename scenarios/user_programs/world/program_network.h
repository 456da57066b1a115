// What the programs of a run know together about the network: who listens, and who is reachable.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/user_programs/plan/request_delay.h"
#include "scenarios/user_programs/world/address_book.h"
#include "scenarios/user_programs/world/keepalive_timer.h"
#include "sim/simulation.h"

namespace logquake::scenario {

class ProgramNetwork {
 public:
  /// The other end of a connection.
  struct Peer {
    sim::NodeId node;
    std::int64_t deaths = 0;  // of that node, before the connection
  };

  explicit ProgramNetwork(sim::Simulation& simulation);

  std::set<std::uint16_t>& open_ports(const std::string& machine) { return open_ports_[machine]; }

  /// Picks a copy that listens, as a Kubernetes Service does. Blocks while the schema registry
  /// starts for its first client.
  sim::Address route(sim::Node& from, const AddressBook::Destination& to);

  /// For a connection that has just been established with `host`.
  Peer peer_at(const std::string& host) const;
  /// What a segment that is sent now draws. The kernel of a paused process still answers.
  PeerReply reply_of(const Peer& peer, sim::NodeId from) const;
  bool is_blocked(sim::NodeId from, sim::NodeId to) const;

  void delay_request(RequestDelay delay) { delays_.push_back(std::move(delay)); }
  /// For what that machine is about to send. Each delay is taken once.
  std::optional<Duration> take_delay(const std::string& machine, const std::string& peer);

 private:
  struct Machine {
    std::int64_t deaths = 0;  // each makes its kernel forget all connections
    bool has_power = true;
  };

  sim::Simulation& simulation_;
  std::shared_ptr<std::map<sim::NodeId, Machine>> machines_;  // shared with a listener of the trace
  std::map<std::string, std::set<std::uint16_t>> open_ports_;
  std::optional<Instant> registry_ready_;
  std::vector<RequestDelay> delays_;
};

}  // namespace logquake::scenario
