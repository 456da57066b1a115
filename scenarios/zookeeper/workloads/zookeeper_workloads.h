// What the clients of a ZooKeeper scenario may do. One table has it all; see zookeeper_workloads.cc
// to add a type.
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>
#include <vector>

#include "harness/scenario/choice.h"
#include "scenarios/zookeeper/plan/zookeeper_plan.h"
#include "scenarios/zookeeper/workloads/recipe_workloads.h"

namespace logquake::scenario {

struct ClientsType {
  /// The key that a [[workload]] of the type has beside those that all have.
  enum class Key : std::uint8_t { none, keys, hold, sync };

  std::string_view name;   // as `type = "..."` has it
  std::string_view about;  // one sentence
  Key key = Key::none;
  /// Makes the state of one life of a client; `resource` is what all clients of the workload share.
  ClientStep (*step)(const ClientsPlan& plan, const std::shared_ptr<FencedResource>& resource);
  /// Whether its clients try whatever comes to mind, so that a refusal proves as much as a success.
  bool is_drawn = false;
};

/// For lists and suggestions.
std::vector<Choice> zookeeper_workloads();

/// Of a name that is listed.
const ClientsType& clients_type(std::string_view name);

}  // namespace logquake::scenario
