// What the controller sends: LeaderAndIsr, StopReplica, UpdateMetadata, with the fencing that all
// of them share. Source: K-CTL-9 to 12.
#pragma once

#include <functional>
#include <utility>
#include <vector>

#include "models/broker/metadata/local_controller.h"
#include "models/broker/replication/replica_manager.h"
#include "models/protocol/control.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

class ControlHandler {
 public:
  /// `metadata_changed` is notified after every UpdateMetadata.
  ControlHandler(sim::Node& node, ReplicaManager& replicas, MetadataImage& metadata,
                 const LocalController& controller, sim::Signal& metadata_changed);

  /// Hears of partitions whose topics are being deleted; must not block.
  using DeletionListener = std::function<void(const std::vector<TopicPartition>&)>;
  void listen_to_deletions(DeletionListener listener) { on_deleted_ = std::move(listener); }

  LeaderAndIsrResponse handle(const LeaderAndIsrRequest& request);
  StopReplicaResponse handle(const StopReplicaRequest& request);
  UpdateMetadataResponse handle(const UpdateMetadataRequest& request);

 private:
  /// Defects; right as they stand.
  struct Mistakes {
    bool obeys_old_orders = false;
  };
  /// STALE_BROKER_EPOCH, STALE_CONTROLLER_EPOCH or NONE.
  ErrorCode fence(BrokerEpoch broker_epoch, ControllerEpoch controller_epoch) const;

  sim::Node& node_;
  ReplicaManager& replicas_;
  MetadataImage& metadata_;
  const LocalController& controller_;
  sim::Signal& metadata_changed_;
  DeletionListener on_deleted_;
  const Mistakes mistakes_;
};

}  // namespace logquake::kafka
