// Which offsets a coordinator may acknowledge and return for a group, given its log.
// Source: K-OFS-5, K-OFS-6, K-OFS-8, K-TXN-58.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "models/broker/coordinator/group_records.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/ids.h"
#include "scenarios/kafka/checkers/precondition.h"
#include "sim/payload.h"

namespace logquake::scenario {

class ExpectedOffsets {
 public:
  /// `producer` is that of a transactional batch.
  void on_record(const kafka::OffsetEntry& entry, kafka::Offset at, kafka::ProducerId producer,
                 bool is_loaded);
  void on_marker(kafka::ProducerId producer, bool commits);
  /// The marker is loaded or acknowledged. It ends at least the records below `end`.
  void apply_marker(kafka::ProducerId producer, kafka::Offset end);
  /// It has expired or was deleted.
  void remove(const kafka::TopicPartition& partition);
  /// An offset expires while `commit` is being written.
  void check_expiry(const kafka::TopicPartition& partition,
                    const kafka::OffsetCommitRequest& commit, const Preconditions& step) const;
  /// A deletion also cancels the commits that are being written, which still succeed.
  void allow_cancelled_commits() { may_cancel_ = true; }
  /// The log ended at `log_end` when the request came.
  void on_response(const sim::Payload& request, const sim::Payload& response, kafka::Offset log_end,
                   kafka::Offset high_watermark, const Preconditions& step);
  /// Drops the replaced records below `end`, which no open request can have written.
  void prune(kafka::Offset end);

 private:
  struct Commit {
    kafka::Offset at;
    kafka::CommittedOffset value;
    kafka::ProducerId producer;  // until its marker is applied
    bool is_confirmed = false;   // loaded or acknowledged
    bool has_commit_marker = false;
    bool has_abort_marker = false;
  };
  struct Partition {
    std::vector<Commit> commits;
    kafka::Offset floor = kafka::no_offset;  // the newest record that certainly counts
    bool may_be_absent = true;
  };

  void raise_floor(Partition& partition, kafka::Offset at) const;
  template <class Request>
  void check_commit(const Request& request,
                    const std::vector<kafka::OffsetCommitTopicResult>& results, kafka::Offset from,
                    kafka::Offset to, const Preconditions& step);
  void check_fetched(const kafka::TopicPartition& name,
                     const kafka::OffsetFetchPartitionResult& result, bool is_stable,
                     kafka::Offset high_watermark, const Preconditions& step);

  std::map<kafka::TopicPartition, Partition> partitions_;
  bool may_cancel_ = false;
};

}  // namespace logquake::scenario
