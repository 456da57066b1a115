// The newest records of each topic, as a card.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/picture/picture_source.h"
#include "scenarios/kafka/ledger/record_fates.h"

namespace logquake::scenario::ledger {

class TopicCards {
 public:
  /// The row of a table that a record holds.
  struct Row {
    const std::string* key;
    bool is_duplicate;
  };
  using Rows = std::map<std::pair<std::size_t, RecordNumber>, Row>;  // by partition id and record

  void on_event(const sim::TraceEvent& event);
  /// Shows only records that the topic still has. The copies of the first duplicate stay in view.
  picture::Card card_of(const std::string& topic, const std::vector<RecordFates>& fates,
                        const Rows& rows = {});

 private:
  struct Batch {
    sim::EventId fact;
    Bytes bytes;
    std::map<std::int64_t, picture::Item> items{};  // by offset
  };
  struct Batches {
    std::deque<Batch> newest;
    std::size_t bytes = 0;
  };
  const picture::Item* item_of(const PartitionRecords& records, const StoredRecord& record);

  std::map<kafka::TopicPartition, Batches> batches_;
};

}  // namespace logquake::scenario::ledger
