#include "models/broker/kraft/message_title.h"

#include <array>

#include "models/broker/kraft/controller_messages.h"
#include "models/kraft/raft_messages.h"

namespace logquake::kafka::kraft {

std::optional<sim::MessageTitle> title_of(const sim::Payload& message) {
  using Title = sim::MessageTitle;
  if (const auto* request = message.as<RaftRequest>()) {
    constexpr std::array names{"KRaft pre-vote", "KRaft Vote", "BeginQuorumEpoch", "EndQuorumEpoch",
                               "KRaft Fetch"};
    return Title{.name = names.at(static_cast<std::size_t>(request->api)),
                 .text = format("epoch {}", request->epoch)};
  }
  if (const auto* response = message.as<RaftResponse>())
    return Title{.text =
                     format("{}epoch {}", response->is_ok ? "" : "refused in ", response->epoch)};
  if (const auto* reply = message.as<ControllerReply>())
    return Title{.text = std::string(name_of(reply->error))};
  if (message.as<BrokerHeartbeat>() != nullptr) return Title{.name = "BrokerHeartbeat"};
  if (message.as<BrokerRegistration>() != nullptr) return Title{"BrokerRegistration"};
  if (message.as<AlterPartitionRequest>() != nullptr) return Title{"AlterPartition"};
  if (message.as<AllocateIds>() != nullptr) return Title{"AllocateProducerIds"};
  if (message.as<CreateTopic>() != nullptr) return Title{"forwarded CreateTopics"};
  if (message.as<DeleteTopic>() != nullptr) return Title{"forwarded DeleteTopics"};
  if (message.as<GrowTopic>() != nullptr) return Title{"forwarded CreatePartitions"};
  if (message.as<ConfigRecord>() != nullptr) return Title{"forwarded AlterConfigs"};
  if (message.as<ElectLeader>() != nullptr) return Title{"forwarded ElectLeaders"};
  if (message.as<Reassign>() != nullptr) return Title{"forwarded AlterPartitionReassignments"};
  return std::nullopt;
}

}  // namespace logquake::kafka::kraft
