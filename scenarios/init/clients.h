// The application's consumer groups and producers in a drafted scenario.
#pragma once

#include "scenarios/init/connectors.h"

namespace logquake::scenario::init {

/// Afterwards each topic has a writer and a reader, so that the ledger follows it end to end.
void add_clients(const Project& project, const DraftedCluster& cluster, ConnectorTopics topics,
                 Draft& draft);

}  // namespace logquake::scenario::init
