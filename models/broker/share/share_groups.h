// The group coordinator's part of share groups: their members, and the requests of an operator.
// A group lives in the GroupStore, beside those of the other types. Source: K-SHR-1, K-SHR-12.
#pragma once

#include <functional>
#include <string>

#include "models/broker/coordinator/group_coordinator.h"
#include "models/broker/current_config.h"
#include "models/broker/share/state_client.h"
#include "models/groups/share_group.h"

namespace logquake::kafka {

/// Each request blocks until what it answers is replicated.
class ShareGroups {
 public:
  ShareGroups(sim::Node& node, const CurrentConfig& config, const MetadataImage& metadata,
              GroupStore& groups, ShareStateClient& coordinator);

  ShareGroupHeartbeatResponse handle(const ShareGroupHeartbeatRequest& request,
                                     const GroupClient& client);
  ShareGroupDescribeResponse handle(const ShareGroupDescribeRequest& request);

  // ---- share_offsets.cc ----
  DescribeShareGroupOffsetsResponse handle(const DescribeShareGroupOffsetsRequest& request);
  AlterShareGroupOffsetsResponse handle(const AlterShareGroupOffsetsRequest& request);
  DeleteShareGroupOffsetsResponse handle(const DeleteShareGroupOffsetsRequest& request);

 private:
  using Place = GroupStore::Place;

  /// Errors: those of GroupStore::check(), and GROUP_ID_NOT_FOUND.
  Outcome<ShareGroup*> find(const std::string& id, bool creates = false);
  ShareGroup::Context context_of(const std::string& id, const GroupClient& client = {}) const;
  /// Gives the group one input unless it is gone, and starts to store the change. It does not block.
  void apply(const Place& place, const std::function<void(ShareGroup&)>& input);
  /// Blocks.
  ErrorCode initialize(const Place& place, const TopicIdPartition& id,
                       const InitializeState& request);

  // ---- share_offsets.cc ----
  Outcome<ShareGroup*> find_empty(const std::string& id, bool creates = false);
  DescribedShareOffset describe(const std::string& group, const TopicPartition& partition,
                                const Uuid& topic);
  /// Blocks.
  ErrorCode delete_state(const Place& place, const HeartbeatTopic& topic);
  ErrorCode delete_all_state(const Place& place);

  sim::Node& node_;
  const CurrentConfig& config_;
  const MetadataImage& metadata_;
  GroupStore& groups_;
  ShareStateClient& coordinator_;
};

}  // namespace logquake::kafka
