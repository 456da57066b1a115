// Names of character sets and collations, and which of them this model has.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "models/database/values/sql_error.h"

namespace logquake::database {

/// The full name of a character set, "utf8mb3" for "utf8". Errors: 1115 for what MariaDB 10.11 does
/// not know either; 1235 for those left out. Source: MariaDB, SHOW CHARACTER SET.
SqlResult<std::string> character_set_named(std::string_view name);

/// The full name of a collation, "utf8mb3_general_ci" for "utf8_general_ci". Errors: 1273 for what
/// MariaDB 10.11 does not know, such as MySQL's utf8mb4_0900_ai_ci; 1235 for those left out.
/// Source: MariaDB, SHOW COLLATION.
SqlResult<std::string> collation_named(std::string_view name);

/// "utf8mb4_general_ci" for "utf8mb4".
std::string default_collation(std::string_view character_set);
/// "utf8mb4" for "utf8mb4_general_ci".
std::string_view character_set_of(std::string_view collation);

/// The most bytes that a character takes.
int bytes_per_character(std::string_view character_set);

struct NumberedCollation {
  std::string_view name;
  int id = 0;  // in the client protocol and in information_schema.COLLATIONS
  int sort_length = 1;
};
/// The default, binary and Unicode collations of the modelled character sets.
std::span<const NumberedCollation> common_collations();

}  // namespace logquake::database
