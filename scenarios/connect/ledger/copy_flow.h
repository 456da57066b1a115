// From a table to its copy: the two tables as they are at the end, compared row by row.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "scenarios/connect/ledger/capture_flow.h"
#include "scenarios/connect/ledger/table_comparison.h"

namespace logquake::scenario::ledger {

struct CopyRoute {
  const Capture& capture;
  const Connector& sink;
  const ReaderView& reader;              // the sink's, of the capture's topic
  std::string table;                     // that the sink writes
  const TopicReader* fetches = nullptr;  // the same reader; null if only its commits are seen
  bool has_other_sources = false;        // sinks write other records to that table too
  bool has_clients = false;              // which may write to it with SQL
  bool is_abandoned = false;  // the sink was declared so, but now reads or writes elsewhere
};

/// A key of which the target does not have exactly the source's row.
struct RowDifference {
  std::string key;
  const KeyHistory* history = nullptr;      // null if the source never had the key
  const database::RowImage* row = nullptr;  // null if the source does not have it now
  std::vector<const database::RowImage*> copies{};
  const KeyHistory* copy_history = nullptr;  // of the target's row; null if it never had one
  Outcome outcome{};                         // as the flow counts it
};

/// Points into itself and into the route's capture.
struct ComparedTables {
  report::Flow flow;
  TableComparison rules;
  std::unique_ptr<const TableContents> target{};
  std::vector<RowDifference> differences{};
};

/// Each row that the source has or had is one item. The flow is `not_checked` where a
/// transformation or a missing key keeps the rows from being compared.
ComparedTables compare_tables(const CopyRoute& route, const EndState& end);

}  // namespace logquake::scenario::ledger
