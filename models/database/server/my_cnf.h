// A server's option file. Source: MariaDB, "Configuring MariaDB with Option Files".
#pragma once

#include <string_view>

#include "models/database/server/server.h"
#include "sim/base/setting_table.h"

namespace logquake::database {

/// Puts what the groups [mysqld], [server], [mariadb] and [mariadbd] say into `settings`; lines
/// before any group count as theirs. The last line for an option wins, and MySQL's names are understood. Every option is obeyed, refused, reported as without effect, or listed in one notice of differences.
/// Database filters and lower_case_table_names are accepted only if they leave `settings.databases` as they are.
SettingsReport read_my_cnf(std::string_view text, ServerSettings& settings);

}  // namespace logquake::database
