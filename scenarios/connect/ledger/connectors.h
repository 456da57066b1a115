// The connectors that workers really run, wherever they were posted from, and what they read.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "models/cluster.h"
#include "models/connect/cdc/cdc_settings.h"
#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "models/protocol/ids.h"
#include "scenarios/connect/ledger/stored_offsets.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/connect/views/source_transactions.h"
#include "scenarios/connect/views/wal_captures.h"
#include "scenarios/database/ledger/databases.h"
#include "scenarios/kafka/ledger/readers.h"
#include "sim/base/cached_map.h"
#include "sim/base/index.h"
#include "sim/base/phrase.h"
#include "sim/trace/kind_filter.h"

namespace logquake::scenario::ledger {

/// One record that a source connector made of a row.
struct RowRead {
  const Server* server = nullptr;
  std::int64_t commit = 0;   // it shows the row as of this commit
  bool is_streamed = false;  // from the binary log; otherwise from a query or a snapshot
  bool is_tombstone = false;
  bool is_in_incremental_snapshot = false;  // such a read has the position of the stream
  bool is_void = false;                     // the server has lost that commit since
  std::int64_t life = 0;
  sim::EventId fact{};
  const PartitionRecords* partition = nullptr;  // where Kafka acknowledged it
  RecordNumber record = no_record;
  std::optional<Outcome> skipped{};
  Instant acknowledged{};
  // A change of the key is three records with one offset: delete, tombstone and create.
  bool is_continued = false;
  const RowRead* continuation = nullptr;  // null if the task stopped before it
};

struct TableReads {
  CachedMap<std::string, std::vector<RowRead*>> keys;
  std::vector<std::string> key_columns;  // of a JDBC source
  std::int64_t seen_commit = 0;          // by its last query
  std::int64_t reached = -1;             // the largest incrementing value that a query returned
  std::string reached_timestamp;
  std::int64_t unread = 0;  // rows of the last answer
  std::int64_t life = 0;    // Connector::lives at the last query
  RowRead* last_streamed = nullptr;
  std::string last_offset;  // of that record
};

/// Of a connector of which only the records and the committed offsets can be seen, as on real servers.
struct OutsideView {
  const ReaderView* commits = nullptr;  // of a sink
  /// Of a sink: whether a fault can have made it write the record again.
  std::function<bool(const RowRead&)> may_have_put_again{};
  /// Tables whose records do not name their changes, with the reason. Their reads only tell the last
  /// version of a row from older ones.
  std::map<std::string, Phrase> inexact_tables{};
};

struct Connector {
  PlacedConnector placed;
  std::string title;  // of its link
  const connect::ConnectorDescription* description = nullptr;
  std::optional<connect::CdcSettings> cdc;
  const WalCapture* wal = nullptr;  // of Debezium on PostgreSQL
  const Server* server = nullptr;   // that it logs in to; null where that is unknown
  std::optional<OutsideView> outside;
  std::int64_t lives = 0;  // starts of its tasks, and reconnections to the binary log
  const SourceTransactions* transactions = nullptr;  // null unless it has written in one
  sim::EventId reconfigured{};                       // the last time; zero if it never was
  sim::EventId signalled{};  // likewise, the end of a snapshot that a signal asked for
  sim::EventId moved{};      // likewise, to another server
  bool may_overlap = false;  // a task has gone on reading after another worker started one
  sim::NodeId started_on{};
  bool has_moved() const { return moved != sim::EventId(); }
  bool is_removed = false;
  bool is_at_rest = false;  // paused or stopped

  // Of a source.
  std::map<std::string, TableReads> tables;
  std::vector<std::int64_t> snapshots;  // the last commit that each of them holds
  std::int64_t reached = 0;             // the commit that it has got to in the binary log
  std::int64_t signalled_commit = -1;   // the last that a signalled snapshot has seen
  std::set<std::string> signalled_tables;
  std::map<sim::EventId, connect::CdcSettings> former_settings;  // by the event that replaced them
  const Server* former_server = nullptr;
  std::int64_t reached_on_former = 0;
  bool has_committed = false;  // a transaction
  bool was_purged = false;     // by the error of the refusal
  Phrase refusal;              // of its request for the binary log
  bool is_refused = false;     // and no later request has succeeded
  sim::EventId first_refused{};
  sim::EventId refused{};  // the last time
  StoredOffsets offsets;
  bool has_late_writes = false;  // a commit timed out, or a cancelled task may still commit
  bool has_ignored_offset =
      false;  // a task started before its stored offset, and nothing explains it
  // Of a sink.
  std::optional<PlacedConnector> declared;  // its first settings, once they have changed
  std::optional<Instant> first_put;
  std::set<std::string> tables_with_other_keys;  // in which an upsert changed another row
  /// The offsets of puts that were retried, by partition. The first attempt may have been committed.
  std::map<kafka::TopicPartition, std::set<std::int64_t>> put_again;

  /// The setting's value in lower case, or `otherwise` where it is not set.
  std::string setting(const std::string& key, std::string_view otherwise = {}) const;
  std::string group() const;
};

class Connectors {
 public:
  Connectors(const ClusterSettings& cluster, Topics& topics, Readers& readers,
             const Databases& databases);

  void on_fact(const sim::TraceEvent& event);
  /// Adds a connector that records no trace events. The caller fills in what it observes.
  Connector& add_observed(const PlacedConnector& placed);
  /// Only workers write to that topic. Without this call, source offsets may go back at any time.
  void rely_on_offsets_in(std::string topic) { offsets_topic_ = std::move(topic); }
  /// For a cluster whose settings are unknown: the servers of all sources and of all sinks.
  void assume_servers(const Server* of_sources, const Server* of_sinks);
  const std::map<std::string, Connector>& all() const { return connectors_; }
  TopicReader& reader_of(const Connector& sink, const std::string& topic);
  /// Whether a row's record is in that topic, so that its records must not be forgotten.
  bool has_rows_in(const std::string& topic) const { return row_topics_.contains(topic); }

 private:
  using Handler = void (Connectors::*)(const sim::TraceEvent&);
  using Letter =
      std::tuple<std::string, kafka::TopicPartition, std::int64_t>;  // connector, partition, offset
  struct OpenLetter {
    sim::NodeId worker;
    Outcome outcome;  // if the write fails
  };

  static Handler handler_of(const sim::TraceEvent& event);
  void configure(const connect::ConnectorConfigured& fact, sim::EventId id);
  void on_source_fact(const sim::TraceEvent& event);
  void on_sink_fact(const sim::TraceEvent& event);
  void on_other_fact(const sim::TraceEvent& event);
  void on_offset_fact(const sim::TraceEvent& event);
  bool may_have_lost_offsets() const;
  void lose_letter(const Letter& letter, Outcome why);
  void lose_letters_of(sim::NodeId worker);
  void read(const connect::RecordRead& fact, sim::EventId id);
  RowRead* read_by_query(Connector& source, const connect::RecordRead& fact);
  RowRead* read_from_log(Connector& source, const connect::RecordRead& fact);
  RowRead* read_from_wal(Connector& source, const connect::RecordRead& fact);
  void query(const connect::QueryStarted& fact);
  RowRead* take_open(sim::EventId read);
  Connector* find(const std::string& name);

  Cluster cluster_;
  sim::SharedView<SourceTransactions> transactions_;
  std::optional<sim::SharedView<WalCaptures>> wal_;  // if a server is PostgreSQL
  Topics& topics_;
  Readers& readers_;
  const Databases& databases_;
  const Server* source_server_ = nullptr;  // see assume_servers()
  const Server* sink_server_ = nullptr;
  std::map<std::string, Connector> connectors_;
  Index<Handler> handlers_;  // by the type of a fact
  sim::KindFilter kinds_;
  std::deque<RowRead> reads_;
  std::map<sim::EventId, RowRead*> open_;  // that Kafka has not answered
  std::set<std::string> row_topics_;
  std::string offsets_topic_;
  std::map<Letter, OpenLetter> open_letters_;  // dead letters that Kafka has not answered
  /// Records that a sink went on without, by connector and partition: its put() does not hold them.
  std::map<std::pair<std::string, kafka::TopicPartition>, std::set<std::int64_t>> skipped_;
};

/// The key of a JDBC source's `query`, or of a table without a primary key; may be empty.
std::string incrementing_column(const Connector& source);

}  // namespace logquake::scenario::ledger
