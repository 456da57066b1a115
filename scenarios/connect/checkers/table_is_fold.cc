#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/grants.h"
#include "models/client/facts.h"
#include "models/connect/facts.h"
#include "models/database/facts.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/connect/views/obstacles.h"
#include "scenarios/connect/views/skip_reasons.h"
#include "scenarios/connect/views/source_transactions.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

class TableIsFold : public Checker {
 public:
  TableIsFold(std::string topic, std::string table)
      : topic_(std::move(topic)), table_(std::move(table)) {}

  void on_fact(const sim::TraceEvent& event, Findings&) override {
    history_.on_fact(event);
    sources_.on_fact(event);
    obstacles_.on_fact(event);
    if (const auto* acknowledged = event.as<kafka::client::RecordAcknowledged>()) {
      if (acknowledged->partition.topic != topic_) return;
      const auto partition = acknowledged->partition;
      const Last record{partition, acknowledged->offset, epoch_of(partition, acknowledged->offset),
                        acknowledged->value_digest == no_value};
      if (sources_->acknowledged_in()) {
        transacted_.emplace_back(acknowledged->key_digest, record);
      } else {
        fold(acknowledged->key_digest, record);
      }
    } else if (const auto* inserted = event.as<database::RowInserted>()) {
      if (inserted->table == table_) set(inserted->key, inserted->commit, true, event.node);
    } else if (const auto* updated = event.as<database::RowUpdated>()) {
      if (updated->table != table_ || updated->key == updated->key_before) return;
      set(updated->key_before, updated->commit, false, event.node);
      set(updated->key, updated->commit, true, event.node);
    } else if (const auto* deleted = event.as<database::RowDeleted>()) {
      if (deleted->table == table_) set(deleted->key, deleted->commit, false, event.node);
    } else if (const auto* emptied = event.as<database::TableEmptied>()) {
      if (emptied->table == table_) rows_.clear();
    } else if (const auto* recovered = event.as<database::Recovered>()) {
      if (event.node == server_) forget_after(recovered->last_commit);
    } else if (const auto* put = event.as<connect::SinkPut>()) {
      begin_put(*put);
    } else if (const auto* completed = event.as<connect::SinkPutCompleted>()) {
      open_puts_[{completed->connector, completed->task}].erase(completed->partition);
      auto& newest = newest_[completed->partition];
      newest = std::max(newest, completed->last);
    } else if (const auto* skipped = event.as<connect::SinkRecordSkipped>()) {
      skipped_.insert_or_assign({skipped->partition, skipped->offset}, excuse_for(*skipped));
    } else if (const auto* cancelled = event.as<connect::TaskCancelled>()) {
      give_up(*cancelled, event.id);
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    for (const auto& [key, record] : transacted_) {
      if (sources_->has_uncommitted_sink(topic_) ||
          history_->transactions().visibility(record.partition, record.offset) ==
              TransactionLog::Visibility::committed ||
          history_->excuse(record.partition, record.offset, record.epoch) != nullptr)
        fold(key, record);
    }
    if (fold_.empty()) {
      return findings.unknown(Phrase(
          "no record of {} was acknowledged: there is nothing to compare with {}", topic_, table_));
    }
    const auto alive = std::count_if(fold_.begin(), fold_.end(),
                                     [](const auto& entry) { return !entry.second.is_tombstone; });
    const auto rows = std::count_if(rows_.begin(), rows_.end(), [](const auto& entry) {
      return !entry.second.empty() && entry.second.back().is_there;
    });
    if (rows != alive) {
      auto difference =
          Phrase("{} has {} rows, but {} keys of {} have a latest record that is not a tombstone",
                 table_, rows, alive, topic_);
      if (!ending.healed)
        return findings.doubt(report::DoubtKind::not_checked,
                              Phrase("{}, and some faults have not healed", std::move(difference)));
      tell(difference, std::abs(rows - alive), findings);
    }
    findings.promise("C-INV-60",
                     Phrase("{} rows of {} for {} keys of {}", rows, table_, fold_.size(), topic_));
  }

 private:
  static constexpr std::int64_t no_value = 0;  // the digest of a tombstone
  /// What was written last of a key.
  struct Last {
    kafka::TopicPartition partition;
    kafka::Offset offset;
    kafka::LeaderEpoch epoch;
    bool is_tombstone = false;
  };
  /// How a commit left a row.
  struct State {
    database::CommitNumber commit;
    bool is_there = false;
  };

  void fold(std::int64_t key, const Last& record) {
    if (auto& last = fold_[key]; last.offset <= record.offset) last = record;
  }

  /// Of the batch that has the record, in whatever log.
  kafka::LeaderEpoch epoch_of(const kafka::TopicPartition& partition, kafka::Offset offset) const {
    kafka::LeaderEpoch epoch;
    const auto logs = history_->logs().partitions().find(partition);
    if (logs == history_->logs().partitions().end()) return epoch;
    for (const auto& [broker, log] : logs->second.replicas) {
      const auto next = log.batches.upper_bound(offset);
      if (next == log.batches.begin()) continue;
      const auto& batch = std::prev(next)->second;
      if (batch.last_offset >= offset) epoch = std::max(epoch, batch.epoch);
    }
    return epoch;
  }

  // A recovery states commits once more, as they were.
  void set(const std::string& key, database::CommitNumber commit, bool is_there,
           sim::NodeId server) {
    server_ = server;
    auto& states = rows_[key];
    while (!states.empty() && states.back().commit >= commit) states.pop_back();
    states.push_back({commit, is_there});
  }
  void forget_after(database::CommitNumber last) {
    for (auto& [key, states] : rows_) {
      while (!states.empty() && states.back().commit > last) states.pop_back();
    }
  }

  void begin_put(const connect::SinkPut& put) {
    if (put.partition.topic != topic_) return;
    open_puts_[{put.connector, put.task}][put.partition] = put.records;
    // Redelivered, or by a task that was given up: newer records may have been put before.
    const auto newest = newest_.find(put.partition);
    if (overlap_ && newest != newest_.end() && put.last < newest->second) belated_ += put.records;
  }
  // What it is about to write may come after what its successor writes.
  void give_up(const connect::TaskCancelled& cancelled, sim::EventId fact) {
    const auto puts = open_puts_.find({cancelled.connector, cancelled.task});
    if (puts == open_puts_.end()) return;
    overlap_ = fact;
    for (const auto& [partition, records] : puts->second) belated_ += records;
  }

  void tell(const Phrase& difference, std::int64_t count, Findings& findings) const {
    std::int64_t lost = 0;
    const CleanHistory::Excuse* excuse = nullptr;
    for (const auto& [key, last] : fold_) {
      const auto* own = history_->excuse(last.partition, last.offset, last.epoch);
      if (const auto skipped = skipped_.find({last.partition, last.offset.value()});
          skipped != skipped_.end())
        own = &skipped->second;
      if (own == nullptr) continue;
      excuse = own;
      ++lost;
    }
    if (count <= lost) {
      findings.breach({"C-INV-60",
                       main_harm_of(*excuse->entry),
                       difference,
                       {report::topic_scope(topic_), report::table_scope(table_)},
                       count},
                      excuse->grant());
    } else if (overlap_ && count <= lost + belated_) {
      findings.breach({"C-INV-60",
                       Harm::staleness,
                       Phrase("{}: a cancelled task kept running alongside its replacement and may "
                              "have overwritten newer records",
                              difference),
                       {report::topic_scope(topic_), report::table_scope(table_)},
                       1,
                       {*overlap_}},
                      {&excuses::zombie_sink});
    } else if (const auto obstacle = obstacles_->of_sink(topic_)) {
      findings.violation("C-INV-60", Phrase("{}: {}", difference, obstacle->why), obstacle->facts);
    } else {
      findings.violation("C-INV-60", difference);
    }
  }

  std::string topic_;
  std::string table_;
  std::vector<std::pair<std::int64_t, Last>> transacted_;  // folded once their outcome is known
  std::map<std::int64_t, Last> fold_;                      // by the key's digest
  std::map<std::string, std::vector<State>> rows_;  // by their keys, what later commits left last
  std::optional<sim::NodeId> server_;               // that has the table
  std::optional<sim::EventId> overlap_;             // of two tasks that put the topic
  // Records that each task has begun to put and not completed, by partition.
  std::map<std::pair<std::string, std::int32_t>, std::map<kafka::TopicPartition, std::int64_t>>
      open_puts_;
  std::map<kafka::TopicPartition, std::int64_t> newest_;  // offset that was put of a partition
  std::int64_t belated_ = 0;  // records that may have been put after newer ones
  std::map<std::pair<kafka::TopicPartition, std::int64_t>, CleanHistory::Excuse>
      skipped_;  // by the sink
  sim::SharedView<CleanHistory> history_;
  sim::SharedView<SourceTransactions> sources_;
  sim::SharedView<Obstacles> obstacles_;
};

}  // namespace

CheckerFactory table_is_fold(std::string topic, std::string table) {
  return {"table-is-the-fold", [topic = std::move(topic), table = std::move(table)] {
            return std::make_unique<TableIsFold>(topic, table);
          }};
}

}  // namespace logquake::scenario
