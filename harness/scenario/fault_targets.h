// The nodes, roles and admin operations of a scenario at which faults can be aimed.
#pragma once

#include <array>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/time.h"
#include "sim/faults/fault_traits.h"

namespace logquake::scenario {

using sim::FaultFamily;
using sim::name_of;

/// These families inject single faults. They are the default `mix` of a setup without attacks.
inline constexpr std::array<FaultFamily, 7> fault_families{
    FaultFamily::network,   FaultFamily::crash,    FaultFamily::disk,   FaultFamily::clock,
    FaultFamily::partition, FaultFamily::slowness, FaultFamily::refusal};
/// These families are drawn only if `mix` names them.
inline constexpr std::array<FaultFamily, 8> asked_fault_families{
    FaultFamily::succession, FaultFamily::moment, FaultFamily::hold,    FaultFamily::damage,
    FaultFamily::bandwidth,  FaultFamily::deed,   FaultFamily::absence, FaultFamily::client};

/// A node into which faults may be injected.
struct FaultTarget {
  std::string node;   // "broker-1"
  std::string group;  // "broker"
  /// Random faults of these families or with these keys spare the node: "disk", "power_loss".
  std::vector<std::string> spared;

  bool is_spared(std::string_view respect) const;
  /// Whether `spared` has the fault's key, its family, or the key of the plain fault that it resembles.
  bool is_spared(const sim::FaultTraits& fault) const;
};

/// A trace event at which a random fault may hit the node that records it.
struct CriticalMoment {
  std::string fact;   // "broker.became-leader"
  std::string group;  // of the nodes that record it
  /// The event must have these fields, as in `on = { fact = "...", where = { path = "/controller" } }`.
  std::map<std::string, std::string> where{};
};

/// An `invoke` that an operator may apply to a running system.
struct AdminOperation {
  std::string action;
  std::string argument;
};

struct AttackScript;

/// One kind of fault sequence of the family `aimed`: see attack.h.
struct Attack {
  /// Adds the steps, and returns how long the system needs until the next attack may start.
  std::function<Duration(AttackScript&)> write;
  int weight = 4;              // the higher, the more likely it comes early in a run; at least 1
  bool is_only_first = false;  // it needs a system that no other attack has weakened
  /// Earlier attacks that still wait for an event on a node of this group give up in time.
  std::string exclusive_group{};
};

struct FaultTargets {
  std::vector<FaultTarget> nodes;
  /// The model resolves these names when a fault is injected: "controller". A name that ends in a
  /// colon takes an argument: "leader-of:".
  std::vector<std::string> roles;
  /// The actions that `invoke` may call.
  std::vector<std::string> actions;
  /// Random faults take down so many nodes of a group at once. The default is a minority, and at least one.
  std::map<std::string, int> max_down;
  /// The yield sites at which `hold` may keep a task. The engine fills them in from the kit.
  std::vector<std::string> sites;
  /// The family `succession` kills the holders of these roles one after another: "leader-of:orders-0".
  std::vector<std::string> leader_roles{};
  std::vector<CriticalMoment> moments{};
  std::vector<AdminOperation> admin_operations{};
  /// These nodes are not under test, but their servers have to survive their crashes and pauses.
  std::vector<std::string> clients{};
  /// The engine clears this if the number of nodes could not be read. Any name may then be a node's.
  bool are_all_known = true;
  std::vector<Attack> attacks{};
  /// Returns what is wrong with the argument of an action, or an empty text. It may be null.
  std::function<std::string(std::string_view action, std::string_view argument)> argument_problem{};
  /// These make requests of users' programs fail. They destroy no data, so they may overlap `attacks`.
  std::vector<Attack> errors{};
  /// The nodes of each zone. Faults name them as "all ZONE" or "any ZONE".
  std::map<std::string, std::vector<std::string>> zones{};
};

}  // namespace logquake::scenario
