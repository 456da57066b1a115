// The table [tls], with which real clients and programs can reach the servers over TLS.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/endpoint/door.h"

namespace logquake::scenario {

inline constexpr std::string_view tls_key = "tls";

/// Makes its paths absolute. The files are not read here, so no stored scenario holds a key.
void resolve_tls_paths(Value& document, const std::string& scenario_file);
void check_tls_table(TableReader& root);

/// Returns nothing if the scenario has neither the table nor a TLS listener.
std::optional<TlsFiles> tls_files_of(const Value& document, const std::vector<Door>& doors);

}  // namespace logquake::scenario
