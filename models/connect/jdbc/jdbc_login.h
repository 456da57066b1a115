// Whom a connector's driver logs in as. Source: C-JSO-3; MariaDB Connector/J 2.7.6.
#pragma once

#include <optional>
#include <string>

#include "models/connect/api/connector_description.h"
#include "models/connect/data/config_definition.h"

namespace logquake::connect {

/// Nothing where the URL cannot be read.
std::optional<ConnectorLogin> connector_login(const Properties& written);

}  // namespace logquake::connect
