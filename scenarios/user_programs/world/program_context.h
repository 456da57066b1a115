// What the programs of a run share.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "harness/programs/program_host.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/world/address_book.h"
#include "scenarios/user_programs/world/program_network.h"
#include "scenarios/user_programs/world/program_obstacles.h"
#include "scenarios/user_programs/world/start_order.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// The programs' tasks own it, because they outlive the world.
class ProgramContext {
 public:
  ProgramContext(sim::Simulation& simulation, const std::vector<ProgramPlan>& programs,
                 std::vector<Door> doors, Duration patience);

  /// The run cannot be judged, and all programs end.
  void fail(sim::Node& node, const ProgramFailed& failed);
  void fail(sim::Node& node, const std::string& why) { fail(node, ProgramFailed{why}); }
  /// The same after a while, in which the programs go on and may meet further obstacles.
  void add_obstacle(sim::Node& node, const ProgramPlan& program, const ProgramObstacle& obstacle);
  bool shares_start_up(const ProgramPlan& program) const;
  bool has_obstacles() const { return !obstacles_.empty(); }

  std::shared_ptr<ProgramHost> host;
  AddressBook addresses;
  ProgramNetwork network;
  StartOrder start_order;
  std::optional<TlsFiles> tls;
  Duration start_patience;  // how long after healing a program waits for those in its `after`
  Phrase failure;           // why the run cannot be judged; all programs end then
  /// Set where the programs are real servers: what reads a connection that `node` has accepted.
  /// A null result passes the bytes on as they are.
  std::function<std::unique_ptr<Interpreter>(sim::Node& node, std::uint16_t port,
                                             const std::string& peer)>
      server_protocol;
  /// Likewise: whether that `print` frame stays out of the trace. The journal has it.
  std::function<bool(sim::Node& node, const ProgramFrame& frame)> hides_output;

 private:
  ProgramObstacles obstacles_;
};

}  // namespace logquake::scenario
