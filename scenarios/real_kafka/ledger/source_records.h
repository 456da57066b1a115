// Tells from the content of a source connector's record which version of which row it carries.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/connect/ledger/connectors.h"
#include "scenarios/platform/ledger/item_parts.h"
#include "scenarios/real_kafka/ledger/commit_positions.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::real {

/// Of one table. Borrows all that it is given.
class SourceRecords {
 public:
  struct Row {
    std::string key;
    ledger::RowRead read;
  };

  SourceRecords(const ledger::Connector& source, const std::string& table,
                const CommitPositions& positions, sim::Simulation& simulation);

  /// Call it in the order of each partition. Nothing for a record that has no row of the table.
  std::optional<Row> row_of(const kafka::Record& stored, sim::EventId appended);
  /// Why the records so far do not name their changes; empty if they do.
  const Phrase& why_inexact() const { return why_inexact_; }

 private:
  struct Content;

  std::optional<std::string> key_of(const Content& record);
  void place_by_envelope(Row& row, const Content& record);
  void place_by_content(Row& row, const Content& record);
  bool is_outdated(const std::string& key, const Content& record);

  const ledger::Connector& source_;
  const std::string& table_;
  const CommitPositions& positions_;
  ledger::ItemParts parts_;
  const ledger::TableHistory& history_;
  ledger::TableContents contents_;
  std::vector<std::string> key_columns_;
  std::map<std::string, ledger::RowRead> deletes_;  // whose tombstones are yet to come, by key
  /// By key and commit: the place in the log, and the row within that event.
  std::map<std::pair<std::string, std::int64_t>, std::pair<std::int64_t, std::int64_t>>
      first_events_;
  Phrase why_inexact_;
};

}  // namespace logquake::scenario::real
