// What all nodes of a KRaft cluster are formatted and configured with.
#pragma once

#include <string>

#include "models/broker/kraft/metadata_trace.h"
#include "models/kraft/controller_link.h"

namespace logquake::kafka::kraft {

struct KraftCluster {
  std::string cluster_id;
  Voters voters;
  MetadataTrace trace{};
};

/// Runs a node with process.roles=controller. Never returns.
[[noreturn]] void run_controller(sim::Node& node, const BrokerConfig& config,
                                 KraftCluster& cluster);

}  // namespace logquake::kafka::kraft
