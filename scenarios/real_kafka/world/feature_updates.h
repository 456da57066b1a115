// Raises the feature levels of real KRaft controllers, as `kafka-features.sh upgrade` does.
#pragma once

#include "models/broker/release.h"
#include "models/cluster.h"
#include "sim/node.h"

namespace logquake::scenario::real {

/// Sets the levels of a new cluster of that release. It blocks a task of the node.
/// Errors: unreachable (no voter is the active controller), invalid_argument (it has refused).
Status raise_features(sim::Node& node, const ClusterSettings& cluster,
                      const kafka::Release& release);

}  // namespace logquake::scenario::real
