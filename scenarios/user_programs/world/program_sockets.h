// The TCP sockets of one process, on the simulated network.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "harness/programs/program_host.h"
#include "scenarios/user_programs/plan/program_obstacle.h"
#include "scenarios/user_programs/world/program_network.h"
#include "sim/node.h"

namespace logquake::scenario {

class ProgramSockets {
 public:
  struct Callbacks {
    std::function<void(ProgramFrame)> deliver;
    std::function<void(const ProgramObstacle&)> unsupported;
    /// See ProgramContext::server_protocol.
    std::function<std::unique_ptr<Interpreter>(std::uint16_t port, const std::string& peer)>
        accept{};
    /// The program stands for another team's service, so only its responses show what it executes.
    bool is_spared = false;
  };

  ProgramSockets(sim::Node& node, ProgramNetwork& network, Callbacks callbacks)
      : node_(node), network_(network), callbacks_(std::move(callbacks)) {}
  ProgramSockets(const ProgramSockets&) = delete;
  ProgramSockets& operator=(const ProgramSockets&) = delete;
  ~ProgramSockets() { network_.open_ports(node_.name()).clear(); }

  void connect(std::int32_t id, const AddressBook::Destination& to);
  /// Blocks only under a `bandwidth` fault.
  void send(std::int32_t id, std::string_view bytes);
  /// `options` are the bytes of a `keepalive` frame.
  void set_keepalive(std::int32_t id, std::string_view options);
  /// A reset reaches only programs. The simulated servers treat both alike.
  void close(std::int32_t id, bool is_reset = false);
  void listen(std::uint16_t port);
  void unlisten(std::uint16_t port);
  void close_all();
  /// The last error that a server has sent, with its name; empty if there is none.
  const std::string& last_rejection() const { return last_rejection_; }

 private:
  struct Link;
  std::shared_ptr<Link> add_link(std::int32_t id, std::string peer, const Door* door);
  void accept_bytes(Link& link, std::string_view bytes);
  void receive(Link& link);
  void interpret(Link& link);
  void pass(Link& link, Passage passage);
  void forward(Link& link, Passage passage);
  void transmit(Link& link);
  void end(Link& link, int error);
  void arm_timer(Link& link);
  void on_timer(Link& link);

  sim::Node& node_;
  ProgramNetwork& network_;
  Callbacks callbacks_;
  std::map<std::int32_t, std::shared_ptr<Link>> links_;
  std::map<std::uint16_t, std::shared_ptr<sim::Listener>> listeners_;
  std::int32_t last_incoming_ = 0;
  std::string last_rejection_;
};

}  // namespace logquake::scenario
