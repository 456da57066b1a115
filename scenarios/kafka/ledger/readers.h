// All who read topics in a run, fed with what their consumers and coordinators state.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>

#include "models/protocol/ids.h"
#include "scenarios/kafka/ledger/share_readers.h"
#include "scenarios/kafka/ledger/topic_reader.h"
#include "sim/base/cached_map.h"
#include "sim/trace/kind_filter.h"

namespace logquake::scenario::ledger {

class Readers {
 public:
  explicit Readers(Topics& topics) : topics_(topics), shares_(topics) {}

  /// The reader with that target, group and topic; made where there is none.
  TopicReader& add(const TopicReader::Options& options);
  /// A machine of a `consume` workload that has no work to do for a record: to fetch is to process.
  void add_instant_consumer(std::string node) { instant_.insert(std::move(node)); }
  void on_fact(const sim::TraceEvent& event);
  void end_transaction(const TransactionLog::Transaction& transaction, bool is_committed);
  Topics& topics() { return topics_; }
  ShareReaders& shares() { return shares_; }

  /// Calls `visit(reader, records)` for the group's readers of the partition.
  template <class Visit>
  void visit(const std::string& group, const kafka::TopicPartition& partition, Visit visit) {
    const auto readers = by_group_.find(group);
    const auto* records = readers == by_group_.end() ? nullptr : topics_.partition(partition);
    if (records == nullptr) return;
    for (auto* reader : readers->second) {
      if (same_text(reader->options().topic, records->topic)) visit(*reader, *records);
    }
  }

  /// Puts the readers back as they were when it was made. Counting the flows adds readers for sinks
  /// and sets their flags, which a provisional count must not leave behind.
  class Checkpoint {
   public:
    explicit Checkpoint(Readers& readers);
    Checkpoint(const Checkpoint&) = delete;
    Checkpoint& operator=(const Checkpoint&) = delete;
    ~Checkpoint();

   private:
    struct Flags {
      bool is_hidden;
      bool is_idempotent;
      bool deduplicates_offsets;
    };
    Readers& readers_;
    std::vector<Flags> flags_;
  };

  std::deque<TopicReader>& all() { return readers_; }
  /// Of groups that have no reader here, as those of real clients: by group and partition id.
  const std::map<std::string, std::map<std::size_t, std::int64_t>>& other_commits() const {
    return other_commits_;
  }

 private:
  void note_commits();
  void read_fact(const sim::TraceEvent& event);
  void read_member_fact(const sim::TraceEvent& event);
  void read_eviction(const sim::TraceEvent& event);
  Topics& topics_;
  ShareReaders shares_;
  std::deque<TopicReader> readers_;
  CachedMap<std::string, std::vector<TopicReader*>> by_group_;
  std::set<std::string, std::less<>> instant_;
  std::map<std::string, std::map<std::size_t, std::int64_t>> other_commits_;
  sim::KindFilter kinds_;
  sim::KindFilter share_kinds_;
};

}  // namespace logquake::scenario::ledger
