// The records of source tasks by the outcome of their transactions. Source: C-EOS-2, C-INV-70.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/client/facts.h"
#include "models/connect/facts.h"
#include "models/protocol/ids.h"
#include "scenarios/kafka/views/clean_history.h"
#include "sim/trace/kind_filter.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

class SourceTransactions {
 public:
  using Transaction = std::shared_ptr<const TransactionLog::Transaction>;
  struct Commit {
    Transaction transaction;
    std::vector<connect::RecordProduced> records;
    std::vector<connect::RecordProduced> without_offset{};  // last of their source partitions
  };

  /// The events of a record that was committed twice.
  struct Repeat {
    sim::EventId read;
    sim::EventId committed;
    sim::EventId read_again;
  };

  void on_fact(const sim::TraceEvent& event);

  /// The transaction of the record that was acknowledged last; null if it has none.
  const Transaction& acknowledged_in() const { return acknowledged_in_; }
  /// What the latest event has shown to be committed.
  const std::vector<Commit>& just_committed() const { return committed_; }
  bool is_transactional(const std::string& connector) const;
  /// Why a transaction of the connector was not atomic; no grant if all were.
  Grant why_torn(const std::string& connector) const;
  /// Why a task may have resumed before the end of what its connector had committed: before
  /// that record, or without one, at any time.
  Grant why_repeated(const std::string& connector, const std::optional<Repeat>& repeat = {}) const;
  /// An operator has changed its offsets or what they mean.
  bool was_rewound(const std::string& connector, sim::EventId since = {}) const;
  bool reads_committed(const std::string& group) const { return committed_groups_.contains(group); }
  bool has_uncommitted_sink(const std::string& topic) const {
    return read_uncommitted_.contains(topic);
  }

 private:
  struct Open {
    std::vector<connect::RecordProduced> records;
    std::map<std::pair<std::int64_t, std::int64_t>, kafka::TopicPartition>
        writes;  // by the digests of key and value
  };
  struct StaleRead {
    sim::EventId at;
    sim::EventId as_of;  // it may have missed the commits after this
    Grant grant;
  };
  struct Source {
    std::vector<Transaction> transactions;
    std::set<kafka::TopicPartition> offset_partitions;
    std::set<std::string> modes;
    std::set<sim::NodeId> uncommitted;  // workers that have read records since their last commit
    std::vector<StaleRead> stale_reads;
    // Of Debezium on PostgreSQL.
    std::int64_t stored_commit = 0;  // lsn_commit at its last start
    bool is_replaying = false;       // it has resumed within a transaction, and read no row since
    std::set<std::string> replayed_offsets;
    sim::EventId rewound{};  // through the REST API, the last time
  };

  void on_rare_fact(const sim::TraceEvent& event);
  void on_task_fact(const sim::TraceEvent& event);
  void note_early_resumes(const sim::TraceEvent& event);
  void note_rewinds(const sim::TraceEvent& event);
  void note_deposed_leaders(sim::EventId fact);
  void commit(const Transaction& transaction);

  sim::KindFilter rare_kinds_;
  sim::KindFilter wal_kinds_;
  std::set<std::int64_t> commit_ends_;  // LSNs
  sim::SharedView<CleanHistory> history_;
  Transaction acknowledged_in_;
  std::map<sim::EventId, Open> open_;
  std::vector<Commit> committed_;
  std::map<std::string, Source> sources_;
  std::string offsets_topic_;
  bool was_administered_ = false;  // that topic
  std::map<kafka::TopicPartition, std::set<std::string>>
      leaders_;  // of each partition, by their own belief
  std::map<kafka::TopicPartition, sim::EventId>
      contested_since_;  // when a partition got a second one
  std::set<std::string> committed_clients_;
  std::set<std::string> committed_groups_;
  std::set<std::string> read_uncommitted_;  // topics
};

}  // namespace logquake::scenario
