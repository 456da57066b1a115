// What is known of a fault by its kind alone: who draws, spares, undoes or shrinks faults asks
// here.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace logquake::sim {

/// The families of faults, as a scenario's `mix` and its spared nodes name them.
enum class FaultFamily : std::uint8_t {
  network,
  crash,
  disk,
  clock,
  partition,   // cuts through a whole group
  slowness,    // of CPUs, disks and links
  refusal,     // of connects, and answers that get lost
  succession,  // outages in a row: who takes over dies too, who comes back falls again
  moment,      // whoever states a telling fact is struck at that very moment
  hold,        // tasks are kept at yield sites
  damage,      // writes that fail, syncs that break off
  bandwidth,   // narrow wires
  deed,        // what an operator does by the way: `invoke`
  absence,     // longer than anybody waits, of a whole group at once, or until there is a new disk
  client,      // of those who stand outside what is tested
  aimed,       // sequences that test what the system's guarantees depend on
};
std::string_view name_of(FaultFamily family);
constexpr std::array<FaultFamily, 16> every(FaultFamily) {
  using enum FaultFamily;
  return {network, crash, disk,   clock,     partition, slowness, refusal, succession,
          moment,  hold,  damage, bandwidth, deed,      absence,  client,  aimed};
}

struct FaultTraits {
  std::string_view key;  // under which a scenario file has it: "power_loss"
  FaultFamily family;
  FaultFamily nature = family;              // the plain family that it is like: who is spared that
                                            // one is spared the fault too
  std::string_view undone_by = "heal_all";  // the fault that ends it; `heal_all` ends every one
  /// Which one swarms draw it as, of those of its family; 0: they never do. A new one comes last,
  /// or what old seeds draw would change.
  int swarm_place = 0;
  bool loses_synced_data = false;  // or helps others to
  bool is_special = false;         // most models have nothing that it could strike
};

}  // namespace logquake::sim
