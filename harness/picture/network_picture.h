// Draws the nodes of any simulation, and the links between them.
#pragma once

#include <set>
#include <string>
#include <utility>

#include "harness/picture/picture_source.h"
#include "sim/simulation.h"

namespace logquake::scenario {

class NetworkPicture {
 public:
  explicit NetworkPicture(sim::Simulation& simulation) : simulation_(simulation) {}

  void on_event(const sim::TraceEvent& event);
  /// Adds the nodes and wires.
  void begin(picture::Picture& picture);
  /// Adds what follows from the sources' changes: the wires between servers, and the sides.
  static void complete(picture::Picture& picture);

 private:
  sim::Simulation& simulation_;
  std::set<std::string, std::less<>> powerless_;
  std::set<std::pair<sim::NodeId, sim::NodeId>> connections_;  // all that a frame has seen
  std::size_t most_nodes_ = SIZE_MAX;  // The nodes that start after healing only check the run.
};

/// Returns the nodes in groups that reach each other, perhaps indirectly. The largest comes first.
std::vector<std::vector<std::string>> sides_of(const picture::Picture& picture,
                                               std::vector<std::string> nodes);

}  // namespace logquake::scenario
