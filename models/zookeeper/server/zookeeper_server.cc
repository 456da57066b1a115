#include "models/zookeeper/server/zookeeper_server.h"

#include "models/zookeeper/server/ensemble_member.h"
#include "models/zookeeper/server/standalone_server.h"

namespace logquake::zookeeper {

void run_zookeeper(sim::Node& node, const ServerSettings& settings) {
  if (!settings.servers.empty()) run_ensemble_member(node, settings);
  run_standalone(node, settings);
}

}  // namespace logquake::zookeeper
