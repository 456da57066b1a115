// Which transactions of a binary log have a record that Kafka took and a sink never wrote: all that a
// loss in their topic can excuse.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "models/database/binlog/binary_log.h"
#include "models/protocol/ids.h"
#include "scenarios/connect/plan/mirror.h"

namespace logquake::scenario {

class UnwrittenChanges {
 public:
  explicit UnwrittenChanges(const Mirror& mirror)
      : source_(mirror.capture.connector), topic_(mirror.topic), sink_(mirror.sink) {}
  void on_fact(const sim::TraceEvent& event);

  /// Of the transaction that begins there; without a file, of any snapshot.
  bool has_any(const database::BinlogPosition& transaction) const;
  /// The partitions and offsets of those records.
  std::vector<std::pair<kafka::TopicPartition, std::int64_t>> places_of(
      const database::BinlogPosition& transaction) const;
  /// Whether any record was streamed from there.
  bool knows(const database::BinlogPosition& transaction) const {
    return produced_.contains(transaction);
  }

 private:
  using Place = std::pair<kafka::TopicPartition, std::int64_t>;  // partition and offset
  /// With the digests of key and value: a log that has lost its end gives offsets out again.
  using Record = std::tuple<Place, std::int64_t, std::int64_t>;

  std::string source_;
  std::string topic_;
  std::string sink_;
  std::map<Place, Record> acknowledged_;                    // the last at each place
  std::map<sim::NodeId, std::map<Place, Record>> fetched_;  // by worker, likewise
  std::map<database::BinlogPosition, std::set<Record>> produced_;
  std::set<Record> written_;
};

}  // namespace logquake::scenario
