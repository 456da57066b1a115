// The parts of a broker that serve share groups. Only wiring.
#pragma once

#include "models/broker/server/offsets_handler.h"
#include "models/broker/server/request_dispatcher.h"
#include "models/broker/share/share_coordinator.h"
#include "models/broker/share/share_fetch_handler.h"
#include "models/broker/share/share_groups.h"

namespace logquake::kafka {

/// None of them starts a task before a share group is used.
class ShareRequests {
 public:
  struct Wiring {
    const CurrentConfig& config;
    const MetadataImage& metadata;
    ReplicaManager& replicas;
    GroupStore& groups;
    TopicCreation& creation;
    OffsetsHandler& offsets;
  };
  ShareRequests(sim::Node& node, const Wiring& wiring);

  void serve(RequestDispatcher& dispatcher);
  void on_leadership(const TopicPartition& partition, LeaderEpoch epoch, bool leads);
  void on_disconnect(std::int64_t connection) { fetches_.on_disconnect(connection); }

 private:
  ShareStateClient client_;
  ShareCoordinator coordinator_;
  ShareGroups groups_;
  ShareFetchHandler fetches_;
};

}  // namespace logquake::kafka
