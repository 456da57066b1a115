// Connectors that wait behind a transaction which will never end, because Kafka has lost records.
#pragma once

#include <vector>

#include "scenarios/connect/world/connect_world.h"

namespace logquake::scenario {

/// Explains the lines of `pending` that wait for such a transaction (K-INV-91).
std::vector<DeadEnd> blocked_connectors(const ConnectWorld& world, const KafkaPlan& plan,
                                        const CleanHistory& history,
                                        const std::vector<Pending>& pending);

}  // namespace logquake::scenario
