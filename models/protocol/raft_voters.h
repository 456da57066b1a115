// AddRaftVoter and RemoveRaftVoter (KIP-853). Source: K-KR-52, K-KR-53.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/protocol/describe_quorum.h"

namespace logquake::kafka {

struct RaftVoterResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  bool operator==(const RaftVoterResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, error_code, error_message);
};

struct AddRaftVoterRequest {
  static constexpr ApiKey api_key = ApiKey::add_raft_voter;
  using Response = RaftVoterResponse;
  std::optional<std::string> cluster_id{};
  std::int32_t timeout_ms = 0;
  BrokerId voter_id{};
  Uuid voter_directory_id{};
  std::vector<QuorumListener> listeners{};
  bool ack_when_committed = true;
  bool operator==(const AddRaftVoterRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("cluster_id", cluster_id);
    io("timeout_ms", timeout_ms);
    io("voter_id", voter_id);
    io("voter_directory_id", voter_directory_id);
    io("listeners", listeners);
    since(io, 1, "ack_when_committed", ack_when_committed);
  }
};

struct RemoveRaftVoterRequest {
  static constexpr ApiKey api_key = ApiKey::remove_raft_voter;
  using Response = RaftVoterResponse;
  std::optional<std::string> cluster_id{};
  BrokerId voter_id{};
  Uuid voter_directory_id{};
  bool operator==(const RemoveRaftVoterRequest&) const = default;
  LOGQUAKE_FIELDS(cluster_id, voter_id, voter_directory_id);
};

}  // namespace logquake::kafka
