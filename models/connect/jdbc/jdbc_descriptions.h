// What Confluent's JDBC connectors read and write.
#pragma once

#include "models/connect/api/connector_description.h"

namespace logquake::connect {

ConnectorDescription describe_jdbc_source();
ConnectorDescription describe_jdbc_sink();

}  // namespace logquake::connect
