// Asks the controller for the ISR changes of the partitions this broker leads: AlterPartition, one
// request at a time. Source: K-ISR-4, K-ISR-5, K-ISR-7.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>

#include "models/broker/config.h"
#include "models/broker/metadata/metadata_image.h"
#include "models/broker/replication/partition.h"
#include "models/protocol/alter_partition.h"
#include "models/protocol/channel.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

/// Owned by the broker's main task, which outlives the task that start() spawns.
class IsrRequests {
 public:
  /// `broker_epoch` tells that of the latest registration.
  IsrRequests(sim::Node& node, const BrokerConfig& config, const MetadataImage& metadata,
              std::function<BrokerEpoch()> broker_epoch);
  IsrRequests(const IsrRequests&) = delete;
  IsrRequests& operator=(const IsrRequests&) = delete;

  void start();
  /// KRaft: how the controller is reached. It returns nothing where none has answered.
  using Transport =
      std::function<std::optional<AlterPartitionResponse>(const AlterPartitionRequest&)>;
  void send_by(Transport transport) { transport_ = std::move(transport); }
  /// Queues a change; the partition hears what became of it. Does not block. `partition` outlives
  /// the process.
  void submit(Partition& partition, const IsrProposal& proposal);

 private:
  struct Change {
    Partition* partition = nullptr;
    IsrProposal proposal;
    sim::EventId cause;
    std::vector<IsrMember> members;  // with the broker epochs of that moment (KIP-903)
  };
  using Changes = std::map<TopicPartition, Change>;

  void run();
  AlterPartitionRequest request_for(const Changes& changes) const;
  /// Nothing where no controller has answered.
  std::optional<AlterPartitionResponse> ask(AlterPartitionRequest request);
  /// Leaves in `changes` what is to be asked again.
  void take(const AlterPartitionResponse& response, Changes& changes);
  /// Whether that settles it.
  bool take(const AlterPartitionPartitionResult& result, const Change& change);

  sim::Node& node_;
  const BrokerConfig& config_;
  const MetadataImage& metadata_;
  std::function<BrokerEpoch()> broker_epoch_;
  Transport transport_;
  Changes unsent_;
  sim::Signal submitted_;
  std::unique_ptr<Channel> controller_;  // kept until it fails, or says that it is none
};

}  // namespace logquake::kafka
