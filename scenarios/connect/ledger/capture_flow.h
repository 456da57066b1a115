// From a table to its topic: what a source connector made of each committed row change.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/common/cause.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/connect/ledger/connectors.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
struct WalChange;
}

namespace logquake::scenario::ledger {

/// What the flows of connectors are worked out from, when the run is over.
struct EndState {
  const std::vector<RecordFates>& fates;  // by partition id
  bool has_settled = false;
  std::function<std::string(const Connector&)> obstacle_of;  // why it does not get on; or empty
};

/// One table that a source reads, or the answer of its `query`.
class Capture {
 public:
  Capture(const Connector& source, std::string table, const EndState& end);

  const Connector& source() const { return *source_; }
  const std::string& table() const { return table_; }
  /// As flows and scenario keys call it.
  std::string name() const { return source_->placed.with_server(table_); }
  /// Nothing where transformations route each record by its content.
  const std::optional<std::string>& topic() const { return topic_; }
  /// The topic before the source's transformations.
  const std::string& first_topic() const { return first_topic_; }
  /// Why the rows cannot be followed; empty where they can.
  const Phrase& trouble() const { return trouble_; }
  /// Why only the last version of each row can be followed; empty if every change can.
  Phrase why_inexact() const;
  const TableContents& contents() const { return contents_; }
  const std::vector<std::string>& key_columns() const { return key_columns_; }
  /// Every key that the table has or had.
  const CachedMap<std::string, KeyHistory>& keys() const;

  struct Trace {
    Outcome outcome;
    std::vector<const RowRead*> reads{};  // that Kafka acknowledged
  };
  /// One for each of the key's changes.
  std::vector<Trace> traces_of(const std::string& key) const;
  /// `is_compared`: a copy flow reports the end state of every row, and nobody else reads the topic.
  report::Flow flow(bool is_compared) const;
  /// Whether a record of the row got no acknowledgement. Kafka may have stored it nevertheless.
  bool has_unacknowledged_read(const std::string& key) const;
  /// The row's records in aborted transactions, which traces_of() leaves out.
  std::vector<const RowRead*> aborted_reads(const std::string& key) const;

 private:
  bool is_aborted(const RowRead& read) const;
  bool awaits_another_read(const std::string& key, const KeyChange& change) const;
  void answer_query();
  Outcome outcome_of_reads(const KeyChange& change, const std::vector<const RowRead*>& reads) const;
  Outcome why_stored_twice(const std::vector<const RowRead*>& reads) const;
  Outcome why_not_polled(const std::string& key, const KeyHistory& row, bool was_read) const;
  bool is_behind_queries(const std::string& key) const;
  Outcome why_not_streamed(const std::string& key, std::size_t at, bool was_read) const;
  bool had_passed(const KeyChange& change, sim::EventId event) const;
  bool had_passed_on_former_server(const std::string& key, std::size_t at) const;
  bool was_excluded_before(const KeyChange& change) const;
  Outcome why_unsent(const RowRead& read) const;
  Outcome waiting() const;
  std::pair<AllowedBy, Phrase> why_passed(const KeyChange& change) const;
  static Outcome replaced();

  // In wal_outcomes.cc.
  struct WalIndex {
    std::map<std::pair<std::int64_t, std::string_view>, const WalChange*>
        rows;  // by commit and key
    std::map<sim::EventId, const WalChange*> truncates;
    bool is_logged;
  };
  const WalChange* undelivered(const std::string& key, const KeyChange& change) const;
  bool is_partly_missed(const std::string& key, const KeyChange& change) const;
  Outcome why_not_decoded(const std::string& key, const KeyHistory& row, std::size_t at,
                          bool was_read) const;

  const Connector* source_;
  std::string table_;
  const EndState* end_;
  mutable std::optional<std::int64_t> last_committed_;  // the newest commit with a visible record
  mutable std::optional<WalIndex> wal_index_;
  const TableReads* reads_ = nullptr;
  std::optional<std::string> topic_;
  std::string first_topic_;
  Phrase trouble_;
  TableContents contents_;
  std::vector<std::string> key_columns_;
  CachedMap<std::string, KeyHistory> query_keys_;
};

inline Outcome unseen_delete(sim::EventId fact) {
  return {Column::stale, causes::polling_source, Phrase("a polling query cannot see deletes"),
          fact};
}

/// The `mode` of a polling source as a cause.
AllowedBy polling_mode_of(const Connector& source);

/// The table's topic before the source's transformations.
std::string first_topic_of(const Connector& source, const std::string& table);
/// The tables that the source's settings select.
std::set<std::string> tables_of(const Connector& source);
/// One for each of them.
std::vector<Capture> captures_by(const Connector& source, const EndState& end);

}  // namespace logquake::scenario::ledger
