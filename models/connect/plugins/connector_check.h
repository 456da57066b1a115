// check_connector() for a worker that has a version of Debezium.
#pragma once

#include "models/connect/plugins/connector_text.h"

namespace logquake::connect {

std::vector<ConnectorProblem> check_connector_on(const Properties& worker,
                                                 const ConnectorText& connector,
                                                 const Resolver& resolve,
                                                 std::string_view worker_group);

}  // namespace logquake::connect
