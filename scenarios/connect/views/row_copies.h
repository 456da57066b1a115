// Why a row stands in the target more than once: Kafka stored its record again, or the sink
// inserted one record again.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/protocol/ids.h"
#include "scenarios/connect/views/row_tracker.h"
#include "sim/base/cached_map.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class RowCopies {
 public:
  /// Looks at the rows as they are; they must outlive it unchanged.
  explicit RowCopies(const RowTracker& rows);

  /// Records of one row that Kafka has more often than the connector read them.
  struct Stored {
    std::int64_t again = 0;               // beyond the first of each
    std::vector<sim::EventId> appends{};  // of one such record, every time that it was stored
  };
  Stored stored_again(const std::string& key);
  /// The sink's transactions that inserted the row.
  std::vector<sim::EventId> commits(const std::string& key) const;

 private:
  /// By what a batch holds, for equal bytes have an equal digest: where it begins, and its append.
  using Appends = std::map<std::uint32_t, std::map<kafka::Offset, sim::EventId>>;
  /// Where a record stands, and the append that brought it there.
  using Places = std::map<std::pair<kafka::TopicPartition, kafka::Offset>, sim::EventId>;

  const Appends& appends_of(const kafka::TopicPartition& partition);
  void add(const RowTracker::Place& place, Places& places);

  const RowTracker& rows_;
  std::map<kafka::TopicPartition, Appends> appends_;
  CachedMap<std::string, std::set<sim::EventId>> commits_;  // by key
};

}  // namespace logquake::scenario
