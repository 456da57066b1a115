// From where to where rows are carried, and what the connectors between do to them by their
// settings.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/common/plan/connect_plan.h"

namespace logquake::scenario {

/// What the source's facts call that which it reads.
std::string_view table_read(const RowRoute& route);

struct PlacedConnector;
/// Adds what the connector does to the records of that topic.
void shape(RowRoute& route, const PlacedConnector& connector, const std::string& topic);

/// The route as the connectors' settings shape it. Of `connectors`, those count
/// that bring `from` to `to`; where no two are seen to, those that read the one's database or write
/// into the other's.
RowRoute shaped_by(RowRoute route, const std::vector<PlacedConnector>& connectors);

/// Whether the answer may change by itself: the query asks for the time, or for chance.
bool is_volatile(const std::string& query);

/// Whether the JDBC source leaves out columns of this PostgreSQL type. Source: PG-JDBC-2.
bool is_dropped_by_jdbc(std::string_view type);

}  // namespace logquake::scenario
