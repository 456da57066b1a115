#include <algorithm>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "models/broker/facts.h"
#include "models/client/facts.h"
#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "models/database/storage/engine.h"
#include "scenarios/connect/checkers/checkers.h"
#include "sim/base/cached_map.h"
#include "sim/base/check.h"
#include "sim/base/hash.h"
#include "sim/base/hot.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

/// What a worker has read of one source partition since its stored offset. That can be a whole
/// snapshot, with one offset for all rows, so the unacknowledged records are indexed.
class UncommittedReads {
 public:
  struct Read {
    std::string offset;
    std::uint64_t value = 0;  // its hash
    bool is_acknowledged = false;
    sim::EventId fact;
  };

  UncommittedReads() = default;
  UncommittedReads(const UncommittedReads&) = delete;  // the indexes point into reads_
  UncommittedReads& operator=(const UncommittedReads&) = delete;

  void add(Read read) {
    const std::size_t number = dropped_ + reads_.size();
    const Read& kept = reads_.emplace_back(std::move(read));
    if (kept.is_acknowledged) return;
    by_offset_.emplace_hint(by_offset_.end(), kept.offset, number);
    by_value_.emplace_hint(by_value_.end(), kept.offset, kept.value, number);
  }

  const Read* oldest_unacknowledged(std::string_view offset) const {
    const auto found = by_offset_.lower_bound({offset, dropped_});
    return found != by_offset_.end() && found->first == offset ? &reads_[found->second - dropped_]
                                                               : nullptr;
  }

  LOGQUAKE_HOT void acknowledge(std::string_view offset, std::uint64_t value) {
    for (auto each = by_value_.lower_bound({offset, value, dropped_}); each != by_value_.end();
         each = by_value_.erase(each)) {
      const auto& [its_offset, its_value, number] = *each;
      if (its_offset != offset || its_value != value) return;
      reads_[number - dropped_].is_acknowledged = true;
      const auto erased = by_offset_.erase({offset, number});
      LOGQUAKE_CHECK(erased == 1, "both indexes have the same unacknowledged reads");
    }
  }

  /// Drops the first read with this offset, if there is one, and all before it. Returns the oldest
  /// of them that was not acknowledged.
  std::optional<Read> drop_through(const std::string& offset) {
    std::optional<Read> open;
    const auto last = std::ranges::find(reads_, offset, &Read::offset);
    if (last == reads_.end()) return open;
    for (auto left = last - reads_.begin(); left >= 0; --left, ++dropped_) {
      if (const Read& read = reads_.front(); !read.is_acknowledged) {
        if (!open) open = read;
        by_offset_.erase({read.offset, dropped_});
        by_value_.erase({read.offset, read.value, dropped_});
      }
      reads_.pop_front();
    }
    return open;
  }

 private:
  std::deque<Read> reads_;
  std::size_t dropped_ = 0;  // also the number of the first read
  std::set<std::pair<std::string_view, std::size_t>> by_offset_;
  std::set<std::tuple<std::string_view, std::uint64_t, std::size_t>> by_value_;
};

class SourceOffsetsAreCovered : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<connect::TaskStarted, connect::RecordRead, connect::RecordProduced,
                       connect::SourceRecordSkipped, connect::SourceOffsetsCommitted>();
    if (const auto* started = event.as<connect::TaskStarted>()) {
      // A new life of the task reads again from the stored offset.
      erase_if(reads_[event.node],
               [&](const auto& entry) { return entry.first.first == started->connector; });
    } else if (const auto* read = event.as<connect::RecordRead>()) {
      // Who reads a record again, a cancelled task for one, does not take it out of Kafka.

      const auto value = hash64(read->value);
      const bool is_stored = stored_.of(read->connector, read->source_partition)
                                 .contains({hash64(read->source_offset), value});
      reads_[event.node]
          .of(read->connector, read->source_partition)
          .add({read->source_offset, value, is_stored, event.id});
    } else if (const auto* produced = event.as<connect::RecordProduced>()) {
      auto& reads = reads_[event.node].of(produced->connector, produced->source_partition);
      const auto* record = reads.oldest_unacknowledged(produced->source_offset);
      if (record == nullptr) return;
      stored_.of(produced->connector, produced->source_partition)
          .emplace(hash64(record->offset), record->value);
      // Whoever else has read it, a cancelled task for one, finds it in Kafka, too.
      reads.acknowledge(record->offset, record->value);
    } else if (const auto* skipped = event.as<connect::SourceRecordSkipped>()) {
      // Whether it may is for no-silent-drop to say.
      reads_[event.node][{skipped->connector, skipped->source_partition}].acknowledge(
          skipped->source_offset, hash64(skipped->value));
    } else if (const auto* committed = event.as<connect::SourceOffsetsCommitted>()) {
      commit(*committed, event.node, findings);
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise(
        "C-INV-20",
        Phrase("{} source offsets stored, each after its records were acknowledged", commits_));
  }

 private:
  using Source = std::pair<std::string, std::string>;  // connector, partition

  void commit(const connect::SourceOffsetsCommitted& fact, sim::NodeId worker, Findings& findings) {
    ++commits_;
    auto& reads = reads_[worker][{fact.connector, fact.source_partition}];
    // Of rows with one offset, those of one instant (C-JSO-55) or of a table that is read whole, the
    // first one alone is covered: whoever begins there reads the others again.
    if (const auto open = reads.drop_through(fact.source_offset)) {
      findings.violation(
          "C-INV-20",
          Phrase("{}: the stored offset {} of {} covers the record {}, which Kafka has not "
                 "acknowledged",
                 fact.connector, fact.source_offset, fact.source_partition, open->offset),
          {open->fact});
    }
  }

  std::map<sim::NodeId, CachedMap<Source, UncommittedReads>> reads_;  // by worker
  // Hashes of offset and value.
  CachedMap<Source, std::set<std::pair<std::uint64_t, std::uint64_t>>> stored_;
  std::int64_t commits_ = 0;
};

class SinkOffsetsAreCovered : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<connect::SinkPartitionsAssigned, database::ServerStarted, connect::SinkPut,
                       connect::SinkRowsWritten, connect::SinkPutCompleted,
                       kafka::client::PositionSet, kafka::OffsetCommitted>();
    if (const auto* assigned = event.as<connect::SinkPartitionsAssigned>()) {
      completed_.try_emplace("connect-" + assigned->connector);  // nothing is covered before a put
    } else if (const auto* started = event.as<database::ServerStarted>()) {
      servers_[std::string(event.node_name)] = {started->engine, event.id};
    } else if (const auto* put = event.as<connect::SinkPut>()) {
      puts_[{event.node, put->connector, put->task}] = event.id;
    } else if (const auto* written = event.as<connect::SinkRowsWritten>()) {
      check_committed(*written, event.node, findings);
    } else if (const auto* completed = event.as<connect::SinkPutCompleted>()) {
      auto& end = completed_["connect-" + completed->connector][completed->partition];
      end = std::max(end, completed->last + 1);
    } else if (const auto* set = event.as<kafka::client::PositionSet>()) {
      // Where it begins by its settings, what lies before is none of its business.
      const auto group = completed_.find(set->group);
      if (group == completed_.end() || set->why == "committed") return;
      auto& end = group->second[set->partition];
      end = std::max(end, set->offset.value());
    } else if (const auto* committed = event.as<kafka::OffsetCommitted>()) {
      const auto group = completed_.find(committed->group);
      if (group == completed_.end()) return;
      ++commits_;
      const auto partition = group->second.find(committed->partition);
      const auto end = partition == group->second.end() ? 0 : partition->second;
      if (committed->offset.value() > end) {
        findings.violation("C-INV-21",
                           Phrase("group {} commits offset {} of {}, but the sink has written only "
                                  "the records below offset {}",
                                  committed->group, committed->offset, committed->partition, end));
      }
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise(
        "C-INV-21",
        Phrase("{} sink offsets committed, each after its records were written", commits_));
  }

 private:
  void check_committed(const connect::SinkRowsWritten& fact, sim::NodeId worker,
                       Findings& findings) {
    const auto& [server, started] = servers_[fact.server];
    const auto engine = server.lock();
    // A server that has restarted since the put began may have given the session's number to another client.
    if (!engine || started > puts_[{worker, fact.connector, fact.task}] ||
        !engine->has_uncommitted_changes(fact.connection))
      return;
    findings.violation(
        "C-INV-21",
        Phrase("task {}-{} completes a put to {} while its transaction on {} is still open",
               fact.connector, fact.task, fact.table, fact.server));
  }

  std::map<std::string, std::pair<std::weak_ptr<const database::Engine>, sim::EventId>> servers_;
  std::map<std::tuple<sim::NodeId, std::string, std::int32_t>, sim::EventId> puts_;  // the latest
  std::map<std::string, std::map<kafka::TopicPartition, std::int64_t>>
      completed_;  // group -> partition -> end
  std::int64_t commits_ = 0;
};

}  // namespace

CheckerFactory source_offsets_are_covered() {
  return {"source-offsets-are-covered", [] { return std::make_unique<SourceOffsetsAreCovered>(); }};
}
CheckerFactory sink_offsets_are_covered() {
  return {"sink-offsets-are-covered", [] { return std::make_unique<SinkOffsetsAreCovered>(); }};
}

}  // namespace logquake::scenario
