// The typed settings of ZooKeeper servers, in an ensemble of their own or under a Kafka cluster.
#pragma once

#include <vector>

#include "models/zookeeper/server_settings.h"
#include "scenarios/common/typed_setting.h"

namespace logquake::scenario {

std::vector<TypedSetting> typed_zoo_cfg(const zookeeper::ServerSettings& server);

}  // namespace logquake::scenario
