// What Debezium's MySQL and MariaDB connectors read and write.
#pragma once

#include "models/connect/api/connector_description.h"

namespace logquake::connect {

ConnectorDescription describe_cdc_source();

}  // namespace logquake::connect
