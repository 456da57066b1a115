// What the JDBC connectors and their driver make of a configuration, beyond single values. Pure.
// Source: C-JSO-1, C-JSI-1, C-RST-5; kafka-connect-jdbc 10.6.4, whose answers
// testdata/creations.txt has.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "models/connect/api/connector.h"
#include "models/connect/api/connector_plugin.h"
#include "models/connect/data/config_definition.h"
#include "models/connect/data/error.h"

namespace logquake::connect {

/// What a task fails with that is to find the incrementing column of a query by itself.
inline constexpr std::string_view no_table_to_ask =
    R"x(Cannot invoke "io.confluent.connect.jdbc.util.TableId.catalogName()" because "this.tableId" is null)x";
inline constexpr std::string_view query_beside_tables =
    "query may not be combined with whole-table copying settings.";  // C-JSO-2

std::vector<ConfigProblem> jdbc_source_problems(const Properties& config);
std::vector<ConfigProblem> jdbc_sink_problems(const Properties& config);

/// JdbcSourceConnector.validate() reads its settings as a whole and throws at the first that is
/// wrong.
std::optional<Error> jdbc_source_refusal(const std::vector<ConfigProblem>& problems);

std::vector<IdleSetting> jdbc_source_idle_settings(const Properties& config);
std::vector<IdleSetting> jdbc_sink_idle_settings(const Properties& config);

/// A URL that the driver cannot read, or one that leads nowhere.
std::optional<ConfigProblem> unreachable_database(const Properties& config,
                                                  const Resolver& resolve);

}  // namespace logquake::connect
