// Records that a sink never sees: it was handed what it had fetched of a log that was lost since,
// after its position had been validated, and went on behind that in the new log. Source: K-CON-7.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "models/client/facts.h"
#include "models/protocol/ids.h"
#include "scenarios/kafka/views/clean_history.h"

namespace logquake::scenario {

class SkippedRecords {
 public:
  void deliver(const kafka::client::RecordDelivered& fact, const CleanHistory& history);
  /// Where the new log is shorter than its position, a sink is put at that log's end.
  void place(const kafka::client::PositionSet& fact, const CleanHistory& history);
  /// Why the record that stands at the offset now was passed over; nothing where it was not.
  std::optional<CleanHistory::Excuse> excuse(const kafka::TopicPartition& partition,
                                             kafka::Offset offset) const;

 private:
  struct Partition {
    std::map<kafka::Offset, CleanHistory::Excuse> stale;  // lost already when they were delivered
    kafka::Offset fresh{};                                // the last delivered that was not
    std::shared_ptr<const CleanHistory::Excuse> torn;     // the tear that it has read since
  };
  struct Run {
    kafka::Offset from;
    kafka::Offset to;
    kafka::LeaderEpoch epoch;
  };
  void resume_at(const kafka::TopicPartition& name, kafka::Offset position,
                 const CleanHistory& history);
  void go_on_at(const kafka::TopicPartition& name, kafka::Offset position,
                const CleanHistory& history);

  std::map<kafka::TopicPartition, Partition> partitions_;
  std::map<kafka::TopicPartition, std::vector<Run>> delivered_;
  std::map<kafka::TopicPartition, kafka::Offset> reached_;  // behind the last delivered
};

}  // namespace logquake::scenario
