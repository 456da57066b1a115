// Drawn faults that one step cannot tell: outages in a row, and what strikes at a telling moment.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/kit.h"
#include "sim/fault.h"

namespace logquake::sim {
class Random;
}  // namespace logquake::sim

namespace logquake::scenario {

/// Steps that follow one another: each of them a delay after an earlier one.
struct FaultChain {
  struct Link {
    int after = 0;  // the position in the chain of the step that it follows; 0 is the first
    Duration delay{};
    sim::Fault fault;
  };
  std::optional<sim::OnFact> on;  // else it begins when its window has it
  sim::Fault first;
  std::vector<Link> links;
};

/// What swarms draw of a family, in the order in which they do: the keys of faults, and of
/// succession and moment the names of chains.
std::vector<std::string_view> swarm_kinds(FaultFamily family);
/// The same for the families that a `mix` has to name; empty for the others.
std::vector<std::string_view> chain_kinds(FaultFamily family);

/// One chain of that kind, or nothing where it can strike nobody. Processes may die in any number;
/// power is lost, and disks are damaged, on one machine at a time of each chain.
std::optional<FaultChain> draw_chain(std::string_view kind, const FaultTargets& targets,
                                     sim::Random& random);

}  // namespace logquake::scenario
