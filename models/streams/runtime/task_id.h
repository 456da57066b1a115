// Which sub-topology on which partition. Source: S-APP-4.
#pragma once

#include <cstdint>
#include <string>

#include "sim/base/describe.h"

namespace logquake::streams {

struct TaskId {
  std::int32_t sub_topology = 0;
  std::int32_t partition = 0;
  auto operator<=>(const TaskId&) const = default;
  LOGQUAKE_FIELDS(sub_topology, partition);
};

inline std::string to_string(const TaskId& id) {
  return std::to_string(id.sub_topology) + '_' + std::to_string(id.partition);
}

}  // namespace logquake::streams
