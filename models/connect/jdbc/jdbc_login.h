// Whom a connector's driver logs in as. Source: C-JSO-3; MariaDB Connector/J 2.7.6.
#pragma once

#include <optional>
#include <string>

#include "models/connect/data/config_definition.h"

namespace logquake::connect {

/// Where a connector's driver will log in, and as whom: what the URL says counts first.
struct ConnectorLogin {
  std::string host_and_port;
  std::string database;
  std::string user;
  std::string password;
};
/// Nothing where the URL cannot be read.
std::optional<ConnectorLogin> connector_login(const Properties& written);

}  // namespace logquake::connect
