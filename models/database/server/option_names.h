// Which servers know an option of my.cnf, and what MariaDB calls it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace logquake::database {

enum class OptionDialect : std::uint8_t { unknown, mariadb, mysql_only };

/// `name` is in lower case, with underscores, and without a prefix such as "loose_".
OptionDialect dialect_of_option(std::string_view name);

/// "log_slave_updates" for MySQL's "log_replica_updates"; other names are returned unchanged.
std::string mariadb_option_name(std::string name);

/// Candidates for a spelling suggestion.
std::vector<std::string> all_option_names();

}  // namespace logquake::database
