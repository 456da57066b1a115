// The followers that leaders have sent a consumer to, each for a while. Pure. Source: K-REP-52.
#pragma once

#include <map>
#include <optional>

#include "models/client/metadata_cache.h"
#include "models/protocol/ids.h"
#include "sim/base/time.h"

namespace logquake::kafka {

class ReadReplicas {
 public:
  /// The leader of `epoch` has said so.
  void prefer(const TopicPartition& partition, BrokerId replica, LeaderEpoch epoch, Instant until) {
    leases_[partition] = {replica, epoch, until};
  }
  /// Nothing where the leader is to be asked.
  std::optional<BrokerId> of(const TopicPartition& partition) const {
    const auto found = leases_.find(partition);
    return found == leases_.end() ? std::nullopt : std::optional(found->second.replica);
  }

  // Each tells whether a partition goes back to its leader.
  /// The replica could not serve it.
  bool drop(const TopicPartition& partition) { return leases_.erase(partition) > 0; }
  /// The replica does not answer.
  bool drop(BrokerId replica) {
    return std::erase_if(leases_,
                         [&](const auto& entry) { return entry.second.replica == replica; }) > 0;
  }
  /// Those whose time is over, whose leader has changed, or whose replica is gone.
  bool drop_stale(const MetadataCache& metadata, Instant now) {
    return std::erase_if(leases_, [&](const auto& entry) {
             const Lease& lease = entry.second;
             return now > lease.until || metadata.leader_epoch(entry.first) != lease.epoch ||
                    !metadata.address(lease.replica);
           }) > 0;
  }

 private:
  struct Lease {
    BrokerId replica;
    LeaderEpoch epoch;
    Instant until{};
  };
  std::map<TopicPartition, Lease> leases_;
};

}  // namespace logquake::kafka
