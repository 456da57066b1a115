// How a platform stands at one instant, as tables of plain text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace logquake::scenario {

struct SightTable {
  std::string title;  // "Partitions"
  /// The first one names the row. People say "isr of orders-0" for a cell.
  std::vector<std::string> columns;
  struct Row {
    std::vector<std::string> cells;  // several names in one are separated by ", "
    bool is_troubled = false;
  };
  std::vector<Row> rows{};
};

/// The title of a table of running nodes that do not work properly: the node, and what is wrong.
/// It is shown as the column `health` of the table of all nodes.
inline constexpr std::string_view unhealthy_nodes_title = "Unhealthy nodes";

using Sight = std::vector<SightTable>;

}  // namespace logquake::scenario
