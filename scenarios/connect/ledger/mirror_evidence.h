// Which entry of the catalogue allows a difference between a table and its CDC copy (C-INV-64).
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>

#include "scenarios/connect/ledger/connector_flows.h"
#include "scenarios/connect/plan/mirror.h"
#include "scenarios/connect/views/captured_changes.h"

namespace logquake::scenario::ledger {

/// For a source that reads a binary log. A flow names the likeliest cause of a difference; an excuse
/// needs evidence about that very row.
class MirrorEvidence {
 public:
  MirrorEvidence(const Mirror& mirror, const CapturedChanges& changes, const ConnectorFlows& flows,
                 const CopyRoute& route, const ComparedTables& compared);

  /// Those that a transformation, Debezium or a change of their type makes incomparable.
  const std::set<std::string>& excluded_columns() const { return rules_.route.reshaped; }
  /// Whether the target has the source's row, but for columns that ALTER TABLE has changed: the
  /// binary log has no row events for those.
  bool has_arrived(const RowDifference& row) const;
  /// Whether the source ever held each of the target's rows, as far as its history shows.
  bool are_versions(const RowDifference& row) const;
  /// How many different versions of the row the target has.
  std::int64_t count_versions(const RowDifference& row) const;
  /// Whether a snapshot read a version of the row that was committed after its position.
  bool is_in_snapshot_and_log(const RowDifference& row) const;
  /// For a row that has not arrived.
  Grant grant_for(const RowDifference& row) const;

 private:
  bool is_copy(const database::RowImage& version, const database::RowImage& copy) const;
  bool was_overtaken(const RowDifference& row) const;
  Grant why_unlogged(const RowDifference& row, const KeyChange& last) const;
  Grant why_not_delivered(const RowDifference& row, const KeyChange& last) const;
  Grant loss_in_kafka(const RowDifference& row, const KeyChange& last) const;
  std::span<RowRead* const> reads_of(const std::string& key) const;

  const Mirror& mirror_;
  const CapturedChanges& changes_;
  const ConnectorFlows& flows_;
  const CopyRoute& route_;
  const Connector& source_;
  const TableHistory& table_;
  TableComparison rules_;
  std::map<std::string, sim::EventId> added_;  // when each column was first defined
};

}  // namespace logquake::scenario::ledger
