// How a platform stands at one instant, as tables of plain text.
#pragma once

#include <string>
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

using Sight = std::vector<SightTable>;

}  // namespace logquake::scenario
