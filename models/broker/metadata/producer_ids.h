// Producer ids: taken in blocks of a thousand, handed out one by one. Source: K-API-22.
#pragma once

#include <optional>

#include "models/broker/metadata/control_plane.h"
#include "models/protocol/init_producer_id.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

class ProducerIds {
 public:
  ProducerIds(sim::Node& node, ControlPlane& control_plane, BrokerId self);

  /// A fresh id with epoch 0. Blocks when the block is used up. Transactional ids are refused:
  /// they belong to the TransactionCoordinator.
  InitProducerIdResponse handle(const InitProducerIdRequest& request);

 private:
  sim::Node& node_;
  ControlPlane& control_plane_;
  BrokerId self_;
  std::optional<ProducerIdBlock> block_;
  ProducerId next_;
  sim::Mutex reserving_;
};

}  // namespace logquake::kafka
