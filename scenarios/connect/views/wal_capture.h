// Which committed changes one PostgreSQL connector has brought to Kafka, and why it never will bring
// others. The world, the checkers and the ledger all read this. Source: PG-INV-9 to 12.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/connect/cdc/cdc_settings.h"
#include "models/connect/cdc_postgres/wal_facts.h"
#include "models/connect/cdc_postgres/wal_offset.h"
#include "models/connect/facts.h"
#include "scenarios/connect/views/wal_history.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// A committed change of one key. An update of the primary key is a delete and an insert.
struct WalChange {
  enum class State : std::uint8_t {
    unwanted,  // by the connector's settings
    initial,   // before its first snapshot, or without one before its slot
    awaited,
    missed,
    delivered
  };
  const WalHistory::Commit* commit = nullptr;
  const postgres::LoggedChange* logged = nullptr;
  char op = 'c';
  State state = State::unwanted;
  bool was_read = false;
  bool has_event = false;  // in Kafka
  bool has_tombstone = false;
  bool is_in_snapshot = false;  // a later snapshot has seen its effect
  const Grant* why_missed = nullptr;

  const std::string& key() const {
    return op == 'd' && logged->op == 'u' ? logged->key_before : logged->key;
  }
  /// "the update of row 7 in shop.users at 0/1517630".
  Phrase text() const;
};

class WalCapture {
 public:
  /// What a record shows of its row.
  struct Read {
    const WalChange* change = nullptr;  // null if a query has read the row
    std::int64_t commit = 0;
    bool is_snapshot = false;
    bool is_first = false;             // of that change
    bool is_also_in_snapshot = false;  // that was taken with a new slot
  };
  /// The TOASTed columns that updates of one row have not sent.
  struct Unchanged {
    std::set<std::string> columns;
    const WalChange* last = nullptr;
  };

  WalCapture(std::string connector, const WalHistory& history)
      : connector_(std::move(connector)), history_(history) {}
  WalCapture(const WalCapture&) = delete;  // its members point into each other
  WalCapture& operator=(const WalCapture&) = delete;

  void configure(connect::CdcSettings settings, bool wants_only_inserts);
  void on_fact(const sim::TraceEvent& event);
  /// The record is in Kafka, or was dropped as the settings say.
  void acknowledge(sim::EventId read);
  void take_commits();
  /// After the server has lost WAL or a slot.
  void review();
  /// Another connector with the same slot has confirmed `lsn`; 0 if it only holds the slot.
  void share_slot(const std::string& other, postgres::Lsn lsn, sim::EventId fact);

  const std::string& connector() const { return connector_; }
  const connect::CdcSettings& settings() const { return settings_; }
  const WalHistory& history() const { return history_; }
  const WalHistory::Slot& slot() const { return history_.slot(settings_.postgres.slot); }
  /// All changes in its database, in commit order.
  const std::deque<WalChange>& changes() const { return changes_; }
  const WalChange* first_awaited() const {
    return awaited_.empty() ? nullptr : &changes_[*awaited_.begin()];
  }
  const Read& last_read() const { return last_read_; }
  const Unchanged* unchanged(const std::string& table, const std::string& key) const;
  bool has_misses() const { return !grants_.empty(); }
  bool has_passed(const WalChange& change) const;
  bool is_published(const postgres::LoggedChange& change) const;
  bool takes_snapshots() const;
  bool is_streaming() const;
  /// An operator may have changed its offsets then.
  bool was_stopped() const { return was_stopped_; }
  bool has_started() const { return !starts_.empty(); }

  /// What has yet to happen; nothing if all is in Kafka, or cannot get there.
  std::optional<Phrase> lack() const;
  /// Why it cannot stream until an operator acts.
  Grant why_blocked() const;

 private:
  struct Scan {
    std::int64_t seen_commit = 0;
    std::set<std::int64_t> invisible{};
    std::map<std::string, std::int64_t> older_rows{};  // the commit that it saw of their keys
  };
  /// From one SlotChosen to the end of the task, or to its next start.
  struct Start {
    sim::EventId fact;
    std::optional<connect::WalOffset> offset{};
    bool has_new_slot = false;
    bool resumes = false;  // it streams from `offset`
    bool is_streaming = false;
    std::map<std::string, Scan> scans{};
    postgres::Lsn snapshot = 0;
    postgres::Lsn furthest = 0;  // of its offsets
    postgres::Lsn passed = 0;    // it sends no more commits below this
    std::size_t next = 0;        // the change after the one that it read last
    std::int64_t unread_rows = 0;
    std::int64_t unanswered = 0;
  };
  struct Record {
    Start* start;
    std::optional<std::size_t> change;
    bool is_tombstone;
  };

  void on_task_fact(const sim::TraceEvent& event, Start& start);
  void begin(const connect::SlotChosen& chosen, const sim::TraceEvent& event);
  void add_change(const WalHistory::Commit& commit, const postgres::LoggedChange& logged, char op);
  void scan(const connect::TableScanned& fact, Start& start);
  void read(const connect::RecordRead& fact, sim::EventId id, Start& start);
  std::optional<std::size_t> find(const connect::RecordRead& fact, const connect::WalOffset& offset,
                                  const Start& start) const;

  // In wal_misses.cc.
  void start_at(postgres::Lsn lsn);
  void complete_snapshot(const Start& start, sim::EventId fact);
  void judge(std::size_t change);
  void miss(std::size_t change, Grant why);
  Grant why_publication_is_lost(sim::EventId before) const;
  Grant why_unsent(const WalChange& change) const;
  Grant why_skipped(const WalChange& change, const Start& start) const;
  Grant why_below_offset(const WalChange& change, const Start& start) const;

  std::string connector_;
  const WalHistory& history_;
  connect::CdcSettings settings_;
  bool wants_only_inserts_ = false;
  std::map<std::string, bool> captures_;  // by table
  std::size_t commits_taken_ = 0;
  std::size_t forks_taken_ = 0;
  std::deque<WalChange> changes_;
  std::multimap<postgres::Lsn, std::size_t> first_at_;  // several only after a fork
  std::set<std::size_t> awaited_;
  std::deque<Grant> grants_;
  std::map<std::pair<std::string, std::string>, Unchanged> unchanged_;
  std::optional<postgres::Lsn> origin_;  // commits below it are initial
  std::deque<Start> starts_;
  std::map<sim::NodeId, Start*> tasks_;  // the last start on each worker
  std::map<sim::EventId, Record> unanswered_;
  Read last_read_;
  Grant sharing_;
  postgres::Lsn confirmed_by_other_ = 0;
  bool waits_for_slot_ = false;
  bool lacks_offset_ = false;       // its last attempt to start found it unavailable
  bool lacks_publication_ = false;  // its last stream ended for that reason
  bool has_failed_ = false;
  bool has_snapshot_ = false;
  bool is_at_rest_ = false;
  bool was_stopped_ = false;
  bool has_struck_ = false;
  bool is_misconfigured_ = false;  // it failed before any fault and any start
};

}  // namespace logquake::scenario
