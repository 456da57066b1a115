// A server's option file. Source: MariaDB, "Configuring MariaDB with Option Files".
#pragma once

#include <string_view>

#include "models/database/server/server.h"
#include "sim/base/setting_table.h"

namespace logquake::database {

/// Puts what the groups [mysqld], [server], [mariadb] and [mariadbd] say into `settings`; lines
/// before any group count as theirs. Every option is obeyed, refused or told to be without effect.
SettingsReport read_my_cnf(std::string_view text, ServerSettings& settings);

}  // namespace logquake::database
