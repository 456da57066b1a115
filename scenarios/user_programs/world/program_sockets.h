// The TCP sockets of one process, on the simulated network.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "harness/programs/program_host.h"
#include "scenarios/user_programs/world/address_book.h"
#include "sim/node.h"

namespace logquake::scenario {

class ProgramSockets {
 public:
  struct Callbacks {
    std::function<void(ProgramFrame)> deliver;
    std::function<void(const std::string&)> unsupported;
  };

  ProgramSockets(sim::Node& node, Callbacks callbacks)
      : node_(node), callbacks_(std::move(callbacks)) {}

  void connect(std::int32_t id, const AddressBook::Destination& to);
  /// Blocks only under a `bandwidth` fault.
  void send(std::int32_t id, std::string_view bytes);
  void close(std::int32_t id);
  void listen(std::uint16_t port);
  void unlisten(std::uint16_t port);
  void close_all();

 private:
  struct Link;
  std::shared_ptr<Link> add_link(std::int32_t id, std::string peer, const Door* door);
  void receive(Link& link);
  void interpret(Link& link);
  void pass(Link& link, Passage passage);
  void end(Link& link, int error);

  sim::Node& node_;
  Callbacks callbacks_;
  std::map<std::int32_t, std::shared_ptr<Link>> links_;
  std::map<std::uint16_t, std::shared_ptr<sim::Listener>> listeners_;
  std::int32_t last_incoming_ = 0;
};

}  // namespace logquake::scenario
