// Which row changes of a binary log a log-based connector has brought to Kafka: what the checker
// changes-are-captured judges, and what a world that still waits can name. Source: C-INV-15.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/cdc/cdc_settings.h"
#include "models/database/binlog/binary_log.h"
#include "models/database/facts.h"
#include "scenarios/connect/plan/mirror.h"
#include "scenarios/connect/views/source_transactions.h"
#include "scenarios/database/views/logged_changes.h"
#include "scenarios/kafka/views/clean_history.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

class CapturedChanges {
 public:
  using Excuse = CleanHistory::Excuse;

  explicit CapturedChanges(PlannedCapture capture) : capture_(std::move(capture)) {}
  void on_fact(const sim::TraceEvent& event);

  const PlannedCapture& capture() const { return capture_; }
  /// What has yet to reach Kafka; nothing where all is there, or is not asked for.
  std::optional<Phrase> lack() const;
  /// Whether Kafka has every change that the connector had to stream.
  bool has_all_changes() const { return open_.empty(); }
  /// The GTID of a transaction that Kafka lacks, and that a restart from this offset would skip.
  std::optional<std::string> skipped_by(const std::string& source_offset) const;
  /// Its task failed before any fault and never started: failures-are-explained reports why.
  bool never_ran() const { return never_ran_ && life_ == 0; }
  /// Row changes that are in Kafka, or were dropped as the settings say.
  std::int64_t captured() const { return captured_; }
  /// Why the connector cannot get all: the log lacks its position, or its history a table.
  const std::optional<Excuse>& excuse() const { return excuse_; }
  /// Whether Kafka had acknowledged all changes of the transaction before excuse() applied.
  bool was_captured_in_time(const database::BinlogPosition& transaction) const;
  /// The tables of which the log had changes for it, and their topics.
  std::vector<std::string> scopes() const { return {scopes_.begin(), scopes_.end()}; }
  /// Row changes of whose several records Kafka has not all (C-DBZ-93).
  std::int64_t half_told() const;
  /// Whether the transaction that begins there has one.
  bool is_half_told(const database::BinlogPosition& transaction) const;
  /// Whether the log still has, or had until it was purged, the transaction that began there.
  bool is_logged(const database::BinlogPosition& transaction) const {
    return groups_.contains(transaction);
  }
  /// Whether changes between two snapshots were never streamed (C-INV-17).
  bool has_gap() const { return snapshots_.size() > 1; }
  /// A life of the task ended with records on their way, which may arrive behind newer ones.
  bool may_overlap() const { return may_overlap_; }

 private:
  struct Records {
    std::int64_t life = 0;  // of the task, in which it was read last
    std::int64_t read = 0;
    bool is_continued = false;  // a transaction boundary may come before its next record
    std::int64_t stored = 0;
  };
  struct Group {
    std::string gtid;
    std::int64_t rows = 0;
    std::int64_t stored = 0;
    std::map<std::pair<std::int64_t, std::int64_t>, Records> changes{};  // by event and row
    bool is_safe = false;  // see was_captured_in_time()
    std::int64_t half_told() const;
  };
  /// The task on one worker. There are two where a worker that was cut off still runs its own.
  struct Task {
    sim::NodeId worker{};
    std::int64_t unanswered = 0;  // records
    bool is_streaming = false;
    bool has_ended = false;
    sim::EventId started{};
  };

  void on_task_fact(const sim::TraceEvent& event, Task& task);
  const Task& task_that_counts() const;
  void on_server_fact(const sim::TraceEvent& event);
  void on_connector_fact(const sim::TraceEvent& event);
  void take_up(const database::LogOpened& opened);
  void excuse_lost_end();
  std::optional<Excuse> why_structures_lack() const;
  void note_snapshot(const connect::SnapshotTaken& snapshot);
  void note(const std::string& source_offset, bool is_done, bool is_continued = false);
  void note_commit(const SourceTransactions::Commit& commit);

  PlannedCapture capture_;
  std::map<database::BinlogPosition, Group> groups_;
  std::set<database::BinlogPosition> open_;  // of them: those with rows that Kafka lacks
  std::set<database::BinlogPosition>
      lost_;                            // with the power; they may be on their way all the same
  database::BinlogPosition reached_{};  // by the connector
  std::optional<Excuse> excuse_;
  sim::SharedView<CleanHistory> history_;
  sim::SharedView<SourceTransactions> sources_;
  std::vector<Task> tasks_{Task{.has_ended = true}};  // as they were started; never empty
  std::int64_t life_ = 0;
  std::set<database::BinlogPosition> snapshots_;
  std::set<std::string> scopes_;
  std::int64_t captured_ = 0;
  bool is_at_rest_ = false;  // paused or stopped
  bool may_overlap_ = false;
  bool has_struck_ = false;
  int history_leaders_ = 0;  // each election and each restart counts
  bool is_history_deleted_ = false;
  bool never_ran_ = false;
  bool has_unlogged_ = false;
};

/// One view for all who follow the same connector in a run.
sim::SharedView<CapturedChanges> shared_changes(PlannedCapture capture);

}  // namespace logquake::scenario
