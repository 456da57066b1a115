// The steps of a Raft node that only checkers see.
#pragma once

#include <vector>

#include "models/kraft/quorum.h"
#include "sim/trace/step.h"

namespace logquake::kafka::kraft {

/// The input of the next RaftStateSaved.
struct RaftRequestTaken : sim::CheckedStep {
  static constexpr std::string_view kind = "step.raft-request-taken";
  const RaftRequest& request;  // lives until then
};

/// Likewise.
struct RaftResponseTaken : sim::CheckedStep {
  static constexpr std::string_view kind = "step.raft-response-taken";
  BrokerId from;
  const RaftRequest& request;
  const RaftResponse& response;
};

/// A step is over, and the node is about to act on its result.
struct RaftStateSaved : sim::CheckedStep {
  static constexpr std::string_view kind = "step.raft-state-saved";
  const QuorumRules& rules;
  Role role{};
  Election election{};
  const RaftLog& log;  // lives as long as the process
  std::int64_t high_watermark = 0;
  const std::vector<Voter>& voters;
};

struct RaftRequestSent : sim::CheckedStep {
  static constexpr std::string_view kind = "step.raft-request-sent";
  const RaftRequest& request;
};

struct RaftResponseSent : sim::CheckedStep {
  static constexpr std::string_view kind = "step.raft-response-sent";
  const RaftRequest& request;
  const RaftResponse& response;
};

}  // namespace logquake::kafka::kraft
