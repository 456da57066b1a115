// How a system replaces the models of databases with the real servers.
#pragma once

#include <memory>

#include "scenarios/common/system.h"

namespace logquake::scenario {

/// That system's Part implements it, and enters itself in SharedSetup::database_runtime.
class DatabaseRuntime {
 public:
  virtual ~DatabaseRuntime() = default;
  /// Called before the other servers' world is built. Null where they are models.
  virtual std::unique_ptr<World> build_databases(sim::Simulation& simulation) const = 0;
};

}  // namespace logquake::scenario
