// From a table to its copy: the two tables as they are at the end, compared row by row.
#pragma once

#include "scenarios/connect/ledger/capture_flow.h"

namespace logquake::scenario::ledger {

struct CopyRoute {
  const Capture& capture;
  const Connector& sink;
  const TopicReader& reader;  // the sink's, of the capture's topic
  std::string table;          // that the sink writes
  /// Other sources, or clients, write that table too.
  bool has_other_writers = false;
};

/// Each row that the source has or had is one item. The flow is `not_checked` where a
/// transformation or a missing key keeps the rows from being compared.
report::Flow copy_flow(const CopyRoute& route, const EndState& end);

}  // namespace logquake::scenario::ledger
