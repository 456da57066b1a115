// Debezium's connectors for MariaDB and MySQL, as a worker knows them.
#pragma once

#include "models/connect/api/connector_class.h"

namespace logquake::connect {

ConnectorClass mariadb_cdc_class();
ConnectorClass mysql_cdc_class();

}  // namespace logquake::connect
