// A server's whole messages, as checkers see them at the moment when it handles them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "models/zookeeper/service/client_connection.h"
#include "models/zookeeper/tree/znode_tree.h"
#include "models/zookeeper/zab/election.h"
#include "models/zookeeper/zab/quorum_packet.h"
#include "sim/trace/step.h"

namespace logquake::zookeeper::steps {

/// The election has started, handled a notification, or timed out.
struct Voted : sim::CheckedStep {
  static constexpr std::string_view kind = "step.zookeeper-voted";
  const Notification* received;
  const ElectionEffects& effects;
  Instant deadline;
};

struct PacketReceived : sim::CheckedStep {
  static constexpr std::string_view kind = "step.zookeeper-packet-received";
  ServerId from;
  const QuorumPacket& packet;
};
struct PacketSent : sim::CheckedStep {
  static constexpr std::string_view kind = "step.zookeeper-packet-sent";
  ServerId to;
  const QuorumPacket& packet;
};
struct LinkClosed : sim::CheckedStep {
  static constexpr std::string_view kind = "step.zookeeper-link-closed";
  ServerId learner;
  bool by_leader;
};
/// A leader or learner has finished with one packet, request or timeout.
struct TurnEnded : sim::CheckedStep {
  static constexpr std::string_view kind = "step.zookeeper-turn-ended";
  bool was_timeout;
  bool gives_up;
  Instant deadline;
};

/// `tree` is the served state for as long as the process lives.
struct ServiceOpened : sim::CheckedStep {
  static constexpr std::string_view kind = "step.zookeeper-service-opened";
  const ZnodeTree& tree;
};
struct FromClient : sim::CheckedStep {
  static constexpr std::string_view kind = "step.zookeeper-from-client";
  ConnectionId connection;
  const std::string& host;
  const sim::Payload& message;
};
struct ToClient : sim::CheckedStep {
  static constexpr std::string_view kind = "step.zookeeper-to-client";
  ConnectionId connection;
  const sim::Payload& message;
};
struct ClientClosed : sim::CheckedStep {
  static constexpr std::string_view kind = "step.zookeeper-client-closed";
  ConnectionId connection;
  std::string_view why;
};
struct Revalidated : sim::CheckedStep {
  static constexpr std::string_view kind = "step.zookeeper-revalidated";
  ConnectionId connection;
  bool is_valid;
};
struct Prepared : sim::CheckedStep {
  static constexpr std::string_view kind = "step.zookeeper-prepared";
  const Work& work;
  ServerId origin;
  std::int64_t wall_clock_ms;
  const Transaction& transaction;
};
struct Applied : sim::CheckedStep {
  static constexpr std::string_view kind = "step.zookeeper-applied";
  const Transaction& transaction;
};
struct SessionsChecked : sim::CheckedStep {
  static constexpr std::string_view kind = "step.zookeeper-sessions-checked";
};
struct ContainersChecked : sim::CheckedStep {
  static constexpr std::string_view kind = "step.zookeeper-containers-checked";
  std::int64_t wall_clock_ms;
  const std::vector<std::string>& chosen;
};

}  // namespace logquake::zookeeper::steps
