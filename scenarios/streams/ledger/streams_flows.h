// Records in the ledger what Streams applications do with the records that they fetch.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/protocol/ids.h"
#include "models/streams/facts.h"
#include "models/streams/topology/topology.h"
#include "scenarios/kafka/ledger/readers.h"
#include "scenarios/streams/ledger/windowed_join.h"
#include "scenarios/streams/views/committed_work.h"

namespace logquake::scenario::ledger {

class StreamsFlows {
 public:
  explicit StreamsFlows(Readers& readers) : readers_(readers) {}
  /// The application runs this topology from now on, which must outlive the run.
  void set_topology(const std::string& application, const streams::Topology& topology,
                    bool is_exactly_once);
  void on_fact(const sim::TraceEvent& event);

 private:
  struct Task {
    std::string application;
    kafka::TopicPartition
        partition{};  // of the record that it is processing; empty once that is dropped
    std::int64_t offset = 0;
    kafka::TopicPartition last_partition{};  // also after a drop
  };

  void apply(const sim::TraceEvent& event);
  void apply(const CommittedWork::Commit& commit);
  void follow_joins(const sim::TraceEvent& event);
  std::optional<Outcome> why_unmatched(const streams::RecordUnmatched& fact, const Task& task,
                                       const PartitionRecords& records, sim::EventId id);
  /// A topic of the join that has the key only in partitions with another number; empty if none has.
  std::string topic_with_key_elsewhere(const Task& task, const std::string& join,
                                       const PartitionRecords& own, std::int64_t key);

  Readers& readers_;
  sim::SharedView<CommittedWork> work_;
  std::map<std::int64_t, Task> tasks_;                          // by life
  std::map<std::string, const streams::Topology*> topologies_;  // by application
  struct JoinSide {
    streams::Role role;
    std::set<std::string> own_topics{};  // whose records go nowhere else
  };
  using Operator = std::pair<std::string, std::string>;  // application and name
  std::map<Operator, JoinSide> join_sides_;
  std::map<Operator, WindowedJoin> joins_;
  struct Keys {
    RecordNumber indexed = 0;
    std::set<std::int64_t> live;
  };
  std::map<std::size_t, Keys> keys_;  // by partition id; only of joined tables
};

}  // namespace logquake::scenario::ledger
