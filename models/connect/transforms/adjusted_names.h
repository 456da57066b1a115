// Debezium's adjustment mode `avro`: an underscore replaces each character that Avro forbids in names.
#pragma once

#include <string>
#include <string_view>

namespace logquake::connect {

/// Keeps dots, which separate the namespace.
std::string adjusted_schema_name(std::string_view name);
std::string adjusted_field_name(std::string_view name);

}  // namespace logquake::connect
