// What all nodes of a KRaft cluster are formatted and configured with.
#pragma once

#include <string>

#include "models/broker/kraft/metadata_trace.h"
#include "models/kraft/controller_link.h"
#include "models/kraft/raft_messages.h"

namespace logquake::kafka::kraft {

struct KraftCluster {
  std::string cluster_id;
  Voters voters;
  MetadataTrace trace{};
  bool has_dynamic_voters = false;
  bool joins_automatically = false;
  std::map<BrokerId, std::int32_t> formats{};  // how often each node has started on an empty disk
  /// Every node applies each batch, and again after a restart, but a run decodes it only once.
  std::map<Bytes, MetadataBatch> decoded_batches{};
};

/// Asks the controllers in turn, for up to 30 s, until the active one answers. Blocks.
ErrorCode request_voter_change(sim::Node& node, const std::vector<std::string>& hosts,
                               const ChangeVoter& change);

/// Runs a node with process.roles=controller. Never returns.
[[noreturn]] void run_controller(sim::Node& node, const BrokerConfig& config,
                                 KraftCluster& cluster);

}  // namespace logquake::kafka::kraft
