// The positions that groups have committed: taken in, told, expired. Source: K-API-8, K-API-9,
// K-OFS-5, K-OFS-7, K-OFS-9.
#pragma once

#include <functional>
#include <vector>

#include "models/broker/config.h"
#include "models/broker/coordinator/group_store.h"
#include "models/protocol/group_deletion.h"
#include "models/protocol/group_offsets.h"
#include "sim/node.h"

namespace logquake::kafka {

/// What a committer is told when the record could not be written. Source: K-API-8.
ErrorCode offset_commit_error(ErrorCode error);

class GroupOffsets {
 public:
  /// `exists` tells whether a partition is in the broker's metadata; it does not block.
  GroupOffsets(sim::Node& node, const BrokerConfig& config, GroupStore& groups,
               std::function<bool(const TopicPartition&)> exists);

  /// Spawns the expiry.
  void start();
  /// Blocks until the positions are replicated.
  /// Before version 9 a request has no member epoch (K-GRP-52).
  OffsetCommitResponse commit(const OffsetCommitRequest& request, bool has_member_epoch = true);
  OffsetFetchResponse fetch(const OffsetFetchRequest& request) const;
  // ---- transactional_offsets.cc ----
  /// Appends records in the transaction without waiting for replication; their base offset.
  using TransactionalAppend = std::function<Outcome<Offset>(std::vector<Record>)>;
  OffsetCommitResponse commit_in_transaction(const OffsetCommitRequest& request,
                                             ProducerId producer,
                                             const TransactionalAppend& append);
  /// The marker at `marker` of that partition of __consumer_offsets is replicated.
  void on_marker(std::int32_t partition, ProducerId producer, Offset marker, bool commits);

  // ---- group_deletion.cc: both block until the tombstones are replicated ----
  DeleteGroupsResponse remove(const DeleteGroupsRequest& request);
  OffsetDeleteResponse remove(const OffsetDeleteRequest& request);
  /// These partitions are being deleted: no group keeps an offset of them (K-OFS-9). Does not
  /// block.
  void on_deleted(const std::vector<TopicPartition>& partitions);

 private:
  using Place = GroupStore::Place;
  struct Commit {
    TopicPartition partition;
    CommittedOffset value;
    OffsetCommitPartitionResult* result = nullptr;
  };
  /// Defects; right as they stand.
  struct Mistakes {
    bool acknowledges_before_append = false;
    bool accepts_stale_generations = false;
    bool expires_when_unstable = false;
    bool expires_with_pending = false;
  };
  std::vector<Commit> admit(const OffsetCommitRequest& request,
                            OffsetCommitResponse& response) const;
  void write_commits(const Place& place, std::vector<Commit>& commits);
  void state_commit(const Place& place, const Commit& commit);
  ErrorCode check_consumer(const ConsumerGroup& group, const OffsetCommitRequest& request,
                           bool has_member_epoch);
  ErrorCode check_transactional(const OffsetCommitRequest& request);
  void expire();
  std::vector<TopicPartition> expired_in(const GroupEntry& entry) const;
  void forget(const Place& place, GroupEntry& entry, const std::vector<TopicPartition>& partitions);
  ErrorCode delete_group(const std::string& group);
  /// Those of the partitions that the group has an offset of; what is on its way is not taken in
  /// any more.
  std::vector<TopicPartition> state_deleted(const Place& place, GroupEntry& entry,
                                            const std::vector<TopicPartition>& partitions);
  void delete_now(const Place& place, GroupEntry& entry,
                  const std::vector<TopicPartition>& partitions);
  std::vector<Record> take_out(const Place& place, GroupEntry& entry,
                               const std::vector<TopicPartition>& partitions);
  Timestamp wall_clock() const { return unix_milliseconds(node_.wall_clock()); }

  sim::Node& node_;
  const BrokerConfig& config_;
  GroupStore& groups_;
  const std::function<bool(const TopicPartition&)> exists_;
  const Mistakes mistakes_;
};

}  // namespace logquake::kafka
