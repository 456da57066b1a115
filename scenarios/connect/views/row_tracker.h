// Which rows of one table have reached another: what the checker rows-converge judges, and what a
// world that still waits can name.
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "models/database/facts.h"
#include "models/protocol/ids.h"
#include "scenarios/connect/plan/row_route.h"
#include "scenarios/connect/views/carried_value.h"
#include "scenarios/connect/views/query_rows.h"
#include "scenarios/connect/views/skipped_records.h"
#include "scenarios/connect/views/source_transactions.h"
#include "scenarios/kafka/views/clean_history.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"
#include "sim/trace/fact.h"
#include "sim/trace/kind_filter.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

class RowTracker {
 public:
  /// A row image as text, for people: columns in name order.
  using Image = std::string;

  /// Where Kafka stored a row.
  struct Place {
    kafka::TopicPartition partition;
    kafka::Offset offset;
    kafka::LeaderEpoch epoch;
    sim::EventId fact;         // that told of it
    std::int64_t reading = 0;  // two places of one number have one record, stored twice
  };
  struct SourceRow {
    std::vector<Image> versions;           // committed, oldest first; the last is the row now
    std::vector<database::RowImage> rows;  // the same, to be compared
    bool is_deleted = false;
    /// Its id, or its time stamp, was not above what a query had seen already when it was
    /// committed: the connector may never read it (C-JSO-72, C-JSO-73).
    bool may_be_missed = false;
    bool is_read = false;                 // by the source connector
    std::vector<Place> places;            // where Kafka acknowledged it
    std::vector<Place> earlier_places{};  // likewise, of versions before the last
    bool is_missed() const { return may_be_missed && places.empty(); }
    /// The last version was in the target, and an earlier one took its place: their records lie in
    /// several partitions, between which there is no order (C-JSO-85), or one whose worker had died
    /// came late.
    bool is_overtaken() const { return has_arrived && (partitions.size() > 1 || unanswered > 0); }
    std::int64_t unanswered = 0;  // records of any version that Kafka has not acknowledged
    bool has_arrived = false;     // the last version, in the target
    std::set<kafka::TopicPartition> partitions;  // that have a record of any version
    database::CommitNumber commit{};
    sim::EventId fact;
    std::optional<CleanHistory::Excuse> skipped{};  // the source went on without its last version
    std::vector<Place> transacted{};  // of any version, whatever became of the transaction
    /// The state before each update, for a recovery that undoes it.
    struct Earlier {
      database::CommitNumber commit{};
      sim::EventId fact;
      bool may_be_missed = false;
      bool is_read = false;
      std::size_t earlier_places = 0;
    };
    std::vector<Earlier> before_updates{};
  };
  struct TargetRow {
    std::string key;
    Image image;
    sim::EventId fact;
    database::RowImage row{};
    database::CommitNumber commit{};
    bool is_exact_copy = false;  // of a version of its source row, when it arrived
  };
  /// Where a row of the target comes from.
  struct Origin {
    bool is_known = false;      // it is a committed version of the source's row of that key
    std::vector<Limit> limits;  // what of it could not be carried
  };
  /// An upserted row changed another one, for a unique key of the target has the value of both:
  /// its own key never appears (C-JSI-21).
  struct Conflict {
    std::string changed;  // the key of the row that was there
    std::string shared;   // "email=a@example.org"
    sim::EventId fact;
  };
  /// How far a row has come that the target has not got.
  enum class Stage : std::uint8_t { committed, read, stored, written };

  explicit RowTracker(RowRoute route) : route_(std::move(route)) {}
  void on_fact(const sim::TraceEvent& event);

  const RowRoute& route() const { return route_; }
  const std::map<std::string, SourceRow>& source() const {
    return source_.entries();
  }  // by the key column's text
  /// The rows that came, by the server's own row key; not those that the table had from the start.
  const std::map<std::string, TargetRow>& target() const { return target_.entries(); }
  const TargetRow* find_target(const std::string& row_key) const {
    const auto found = target_.find(row_key);
    return found == target_.end() ? nullptr : &found->second;
  }
  /// How often each key is in the target.
  const std::map<std::string, std::int64_t>& copies() const { return copies_.entries(); }
  /// The keys that must reach the target and have not; in order, at most `most`, with the count of
  /// all.
  std::vector<std::string> missing(std::size_t most, std::int64_t& count) const;
  /// Whether there are any.
  bool lacks_rows() const;
  /// The excuse of one such row; nothing for any other key.
  std::optional<CleanHistory::Excuse> loss_of(const std::string& key) const;
  /// Whether missing() lists the key.
  bool awaits(const std::string& key) const { return unread_.contains(key) && is_missing(key); }

  /// The commit of the transaction that brought the row.
  sim::EventId commit_of(const TargetRow& row) const;
  const ReplicaLogs& logs() const { return history_->logs(); }

  Origin origin_of(const TargetRow& row) const;
  /// Whether one version of a row became the other on its way.
  bool is_carried(const database::RowImage& sent, const database::RowImage& found) const;
  Stage stage_of(const std::string& key) const;
  /// How many aborted records of the row a sink with isolation.level=read_uncommitted has put.
  std::int64_t aborted_copies(const SourceRow& row) const;
  /// Whether the source must commit each version only once (C-INV-70).
  bool is_exactly_once() const;
  /// The upsert that changed another row instead of adding this one; null where there was none.
  const Conflict* conflict_of(const std::string& key) const;
  /// Whether the row in the target of that key was changed by another one's upsert.
  bool is_overwritten(const std::string& key) const;
  /// The last of them, or null.
  const Conflict* latest_conflict() const { return conflict_of(latest_conflict_); }
  /// Whether the route's key is a column of both tables, as far as rows have told.
  bool is_keyed() const { return !lacks_key_; }
  /// Why the answer of the route's query is not known; empty where it is, or there is none.
  Phrase query_trouble() const { return query_rows_ ? query_rows_->trouble() : Phrase(); }
  /// "incrementing", "bulk", as the connector's last query of the table had it.
  const std::string& mode() const { return mode_; }
  /// Where the source connector sends them; empty until it has read one.
  const std::string& topic() const { return topic_; }
  /// Whether that mode reads a row again when it has changed.
  bool reads_updates() const { return mode_ == "bulk" || mode_.starts_with("timestamp"); }

 private:
  void note_commits();
  using Excuse = CleanHistory::Excuse;
  void on_connect_fact(const sim::TraceEvent& event);
  void on_row_fact(const sim::TraceEvent& event);
  void follow_query(const sim::TraceEvent& event);
  void delete_source(const std::string& key, sim::EventId fact);
  bool is_missing(const std::string& key) const;
  /// Why the row's records may all be gone; nothing where one must still be there.
  std::optional<Excuse> excused(const SourceRow& row) const;
  std::optional<Excuse> excuse_of(const Place& place) const;
  std::string key_of(const database::RowImage& row, bool is_target);
  /// Whether a query that saw the commit returned the row as it is now.
  bool is_latest(const SourceRow& row, std::int64_t seen_commit) const;
  void note_query(const connect::QueryStarted& query);
  void note_read(const connect::RecordRead& read, sim::EventId fact);
  void note_produced(const connect::RecordProduced& produced, sim::EventId fact);
  void note_resumed(const connect::SourceOffsetLoaded& loaded);
  void note_skipped(const connect::SourceRecordSkipped& skipped);
  bool is_carrier(const std::string& connector) const;
  void note_put(const connect::SinkPutCompleted& put);
  bool was_put(const Place& place) const;
  bool is_aborted(const Place& place) const;
  void commit_source(const database::RowImage& row, database::CommitNumber commit,
                     sim::EventId fact);
  void insert_target(const std::string& row_key, const database::RowImage& row,
                     database::CommitNumber commit, sim::EventId fact);
  /// Whether the target had the row from the start: an upsert of it then changes nothing.
  bool was_there(const std::string& key, const SourceRow& row) const;
  /// Whether queries have read beyond where the row would stand.
  bool is_passed(const std::string& key, const database::RowImage& row) const;
  void note_conflict(const TargetRow& row);
  void erase_target(const std::string& row_key);
  void undo_unread_updates(const std::string& key, database::CommitNumber last);
  void forget_unsaved(std::string_view server, database::CommitNumber last);

  RowRoute route_;
  std::shared_ptr<QueryRows> query_rows_;  // made with the first fact: not before the last copy
  CachedMap<std::string, SourceRow> source_;
  CachedMap<std::string, TargetRow> target_;
  /// What the target's server put there itself, by its initial SQL, by key and row key.
  std::map<std::pair<std::string, std::string>, database::RowImage> initial_;
  std::map<std::string, std::string> initial_keys_;  // the first part of those keys, by the second
  database::CommitNumber initial_end_{-1};  // the last such commit; a recovery may restate it
  std::set<std::string> filling_;           // machines that begin with an empty disk
  CachedMap<std::string, std::int64_t> copies_;
  std::map<database::CommitNumber, sim::EventId> commits_;  // that brought rows to the target
  std::set<std::string> unread_;  // keys whose row, as the source has it, has yet to arrive
  std::map<std::string, Conflict> conflicts_;
  std::string latest_conflict_;    // whose row it is
  std::set<std::string> unsaved_;  // keys that the target's server had and lost by its settings
  std::int64_t seen_by_queries_ = -1;
  std::string seen_stamp_;                   // likewise, of the time stamps
  std::int64_t seen_commit_ = 0;             // by the last query; 0 where the server does not say
  database::CommitNumber highest_commit_{};  // of any row of the source
  std::string mode_;
  std::string topic_;
  std::map<sim::NodeId, std::vector<std::string>> databases_;  // of each server
  std::string source_server_;
  std::string target_server_;
  bool lacks_key_ = false;
  sim::SharedView<CleanHistory> history_;
  sim::SharedView<SourceTransactions> sources_;
  sim::KindFilter connect_kinds_;
  sim::KindFilter row_kinds_;
  SkippedRecords skipped_;
  std::map<std::pair<kafka::TopicPartition, std::int64_t>, Excuse>
      unwritten_;  // that sinks went on without
  /// What was read at one source partition and offset: one row or, where the mode has no offsets of
  /// its own, rows in the order of their reading.
  struct Reading {
    struct Row {
      std::string key;
      std::int64_t seen_commit = 0;  // the last that the query saw
      sim::EventId read{};
    };
    std::int64_t number = 0;
    std::list<Row> rows{};  // mostly one, for which a deque allocates 576 bytes
  };
  void store(const Reading::Row& read, Place place);
  CachedMap<std::string, CachedMap<std::string, Reading>> reads_;
  std::int64_t readings_ = 0;
  std::optional<std::string> own_partition_;  // the last source partition that named the table

  std::map<sim::EventId, std::pair<Reading::Row, Place>> uncommitted_;  // by RecordRead
  std::string connector_;                                               // the source
  CachedMap<kafka::TopicPartition, std::map<kafka::Offset, kafka::LeaderEpoch>>
      epochs_;  // as acknowledged
  std::map<kafka::TopicPartition, std::map<std::int64_t, std::int64_t>>
      puts_;  // partition: first, end
  std::map<std::string, sim::EventId> deleted_topics_;
};

/// One tracker for all who follow the same route in a run.
sim::SharedView<RowTracker> shared_rows(RowRoute route);

}  // namespace logquake::scenario
