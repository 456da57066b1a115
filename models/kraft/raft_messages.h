// What the nodes of a KRaft quorum send each other. An offset counts batches. Source: K-KR-5 to 15.
#pragma once

#include <optional>
#include <vector>

#include "models/protocol/ids.h"
#include "sim/base/bytes.h"
#include "sim/base/fields.h"

namespace logquake::kafka::kraft {

/// K-KR-50. With static voters every directory is 0.
struct Voter {
  BrokerId id{};
  std::int32_t directory =
      0;  // stands for the directory id: how often the node was formatted again
  bool operator==(const Voter&) const = default;
  LOGQUAKE_FIELDS(id, directory);
};

/// AddRaftVoter or RemoveRaftVoter.
struct ChangeVoter {
  BrokerId id{};
  bool adds = false;
  std::int32_t directory = -1;  // -1: any
  bool operator==(const ChangeVoter&) const = default;
  LOGQUAKE_FIELDS(id, adds, directory);
};

struct Entry {
  std::int32_t epoch = 0;
  Bytes data{};                 // empty: LeaderChange or NoOp
  std::vector<Voter> voters{};  // of a VotersRecord
  bool operator==(const Entry&) const = default;
  LOGQUAKE_FIELDS(epoch, data, voters);
};

struct LogPosition {
  std::int32_t epoch = 0;  // of the last entry
  std::int64_t end = 0;
  bool operator==(const LogPosition&) const = default;
  LOGQUAKE_FIELDS(epoch, end);
  auto operator<=>(const LogPosition&) const = default;
};

struct Snapshot {
  LogPosition position{};
  Bytes data{};
  std::vector<Voter> voters{};  // empty: the initial ones
  bool operator==(const Snapshot&) const = default;
  LOGQUAKE_FIELDS(position, data, voters);
};

/// The file quorum-state (K-KR-2).
struct Election {
  std::int32_t epoch = 0;
  BrokerId leader = no_broker;
  BrokerId voted = no_broker;
  bool operator==(const Election&) const = default;
  LOGQUAKE_FIELDS(epoch, leader, voted);
};

enum class RaftApi : std::uint8_t { pre_vote, vote, begin_epoch, end_epoch, fetch };

struct RaftRequest {
  RaftApi api{};
  BrokerId from{};
  std::int32_t epoch = 0;
  LogPosition position{};              // votes and Fetch
  std::int64_t high_watermark = 0;     // Fetch
  std::vector<BrokerId> successors{};  // EndQuorumEpoch
  std::int32_t directory = 0;
  bool operator==(const RaftRequest&) const = default;
  LOGQUAKE_FIELDS(api, from, epoch, position, high_watermark, successors, directory);
};

struct RaftResponse {
  std::int32_t epoch = 0;
  BrokerId leader = no_broker;
  bool is_ok = false;  // the vote is granted, or the leader has served the Fetch
  std::int64_t high_watermark = 0;
  std::vector<Entry> entries{};
  std::optional<LogPosition> diverging{};
  std::optional<Snapshot> snapshot{};
  std::int32_t directory = 0;  // of a vote
  bool operator==(const RaftResponse&) const = default;
  LOGQUAKE_FIELDS(epoch, leader, is_ok, high_watermark, entries, diverging, snapshot, directory);
};

}  // namespace logquake::kafka::kraft
