// A primary and its replicas call a table alike: who follows its rows says on which server.
#pragma once

#include <string>
#include <string_view>

#include "harness/scenario/checker.h"

namespace logquake::scenario {

/// Whether the fact tells of that table's rows on another server. Without a server none does.
bool is_elsewhere(const sim::TraceEvent& event, std::string_view table, std::string_view server);

/// The checker, which hears of the table from that server alone.
CheckerFactory on_server(CheckerFactory checker, std::string table, std::string server);

}  // namespace logquake::scenario
