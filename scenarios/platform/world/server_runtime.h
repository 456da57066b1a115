// How a system replaces the models of brokers or workers with their real code.
#pragma once

#include <memory>
#include <string>

#include "scenarios/common/system.h"
#include "scenarios/kafka/world/platform.h"

namespace logquake::scenario {

/// That system's Part implements it, and enters itself in SharedSetup::server_runtime.
class ServerRuntime {
 public:
  virtual ~ServerRuntime() = default;
  /// False where the scenario runs only models; nothing else is called then.
  virtual bool is_active() const = 0;
  /// Whether the checker works without the models' inner state. The run lists those that do not.
  virtual bool admit_checker(const std::string& name) = 0;
  /// Takes the place of KafkaWorld.
  virtual std::unique_ptr<ServersWorld> build_servers(sim::Simulation& simulation) const = 0;
};

/// Null where the scenario runs only models.
inline ServerRuntime* server_runtime_of(const SharedSetup& setup) {
  auto* runtime = setup.server_runtime;
  return runtime != nullptr && runtime->is_active() ? runtime : nullptr;
}

}  // namespace logquake::scenario
