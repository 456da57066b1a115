// Faults that models define themselves, and the end of all faults.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/fields.h"
#include "sim/base/phrase.h"
#include "sim/base/time.h"
#include "sim/faults/fault_traits.h"
#include "sim/faults/field.h"
#include "sim/faults/target.h"
#include "sim/trace/fact_match.h"

namespace logquake::sim {

class FaultContext;

/// Calls an action that a model registered ("restart-connector").
struct Invoke {
  static constexpr std::string_view key = "invoke";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::deed, .swarm_place = 1, .is_special = true};
  std::string action;
  std::string argument;
  template <class Io>
  void io(Io& io) {
    io(field::Action("action"), action);
    io(field::Argument("argument"), argument);
  }
  Phrase sentence() const;
  void strike(const FaultContext& context) const;
};

/// Keeps tasks that come to a yield site there, until a fact or for a while; zero `duration` and no
/// fact: until healed.
struct Hold {
  static constexpr std::string_view key = "hold";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::hold, .nature = FaultFamily::crash, .swarm_place = 1};
  std::string site;
  Target node = "*";
  std::string task;  // only tasks of this name; empty: all
  FactMatch until;   // without a kind: no fact ends it
  Duration duration{};
  template <class Io>
  void io(Io& io) {
    io(field::Site("site"), site);
    io(field::Victim("node"), node);
    io("task", task);
    io("until", until);
    io(field::Lasts("for"), duration);
  }
  Phrase sentence() const;
  void strike(const FaultContext& context) const;
};

/// Everything heals: network, disks, clocks; what is down or paused comes back.
struct HealAll {
  static constexpr std::string_view key = "heal_all";
  static constexpr FaultTraits traits{.key = key, .family = FaultFamily::network};
  template <class Io>
  void io(Io&) {}
  std::string sentence() const;
  void strike(const FaultContext& context) const;
};

}  // namespace logquake::sim
