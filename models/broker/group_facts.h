// What the coordinator states about consumer groups.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/ids.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::kafka {

/// A group's position is stored and answered for (K-OFS-5).
struct OffsetCommitted {
  static constexpr std::string_view kind = "broker.offset-committed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group;
  TopicPartition partition;
  BrokerId coordinator;
  Offset offset;
  LOGQUAKE_FIELDS(group, partition, coordinator, offset);
  std::string sentence() const;
};

/// A group entered a state (K-GRP-1).
struct GroupStateChanged {
  static constexpr std::string_view kind = "group.state-changed";
  static constexpr sim::Level level = sim::Level::info;
  std::string group;
  BrokerId coordinator;
  std::string to;  // "PreparingRebalance"
  Generation generation;
  std::string leader;  // a member; empty while there is none
  std::vector<std::string> members;
  std::string why;
  LOGQUAKE_FIELDS(group, coordinator, to, generation, leader, members, why);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// Somebody became a member (K-GRP-2).
struct GroupMemberJoined {
  static constexpr std::string_view kind = "group.member-joined";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group;
  BrokerId coordinator;
  std::string member;
  std::string client_id;
  std::string client_host;
  LOGQUAKE_FIELDS(group, coordinator, member, client_id, client_host);
  std::string sentence() const;
};

/// A member left, fell silent or did not come along (K-GRP-7, 11, 12, 14).
struct GroupMemberRemoved {
  static constexpr std::string_view kind = "group.member-removed";
  static constexpr sim::Level level = sim::Level::info;
  std::string group;
  BrokerId coordinator;
  std::string member;
  std::string why;
  LOGQUAKE_FIELDS(group, coordinator, member, why);
  std::string sentence() const;
};

/// A static member goes by another id: it has come back, or that could not be stored and is taken
/// back (K-GRP-15).
struct GroupMemberReplaced {
  static constexpr std::string_view kind = "group.member-replaced";
  static constexpr sim::Level level = sim::Level::info;
  std::string group;
  BrokerId coordinator;
  std::string before;
  std::string member;
  LOGQUAKE_FIELDS(group, coordinator, before, member);
  std::string sentence() const;
};

/// One member's share.
struct AssignedShare {
  std::string member;
  std::string client_id;
  std::vector<TopicPartition> partitions;  // empty where the assignment is no consumer's
  LOGQUAKE_FIELDS(member, client_id, partitions);
};

/// The leader's assignment is stored and handed out: K-INV-60 reads it (K-GRP-10).
struct GroupAssigned {
  static constexpr std::string_view kind = "group.assigned";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group;
  BrokerId coordinator;
  Generation generation;
  std::vector<AssignedShare> shares;
  std::string assignor{};
  std::vector<std::string> topics{};  // that each member subscribes to; none where they differ
  LOGQUAKE_FIELDS(group, coordinator, generation, shares);
  template <class Io>
  void follows(Io& io) {
    io("assignor", assignor);
    io("topics", topics);
  }
  std::string sentence() const;
};

struct LoadedOffset {
  std::string group;
  TopicPartition partition;
  Offset offset;
  LOGQUAKE_FIELDS(group, partition, offset);
};

/// A broker knows the groups of one partition of __consumer_offsets (K-OFS-6).
struct GroupsLoaded {
  static constexpr std::string_view kind = "group.loaded";
  static constexpr sim::Level level = sim::Level::info;
  BrokerId coordinator;
  TopicPartition partition;
  LeaderEpoch epoch;
  std::int32_t groups = 0;
  std::int32_t offsets = 0;
  std::vector<LoadedOffset> loaded{};  // with those of open transactions
  LOGQUAKE_FIELDS(coordinator, partition, epoch, groups, offsets);
  template <class Io>
  void follows(Io& io) {
    io("loaded", loaded);
  }
  std::string sentence() const;
};

/// It gave them up (K-GRP-17).
struct GroupsUnloaded {
  static constexpr std::string_view kind = "group.unloaded";
  static constexpr sim::Level level = sim::Level::debug;
  BrokerId coordinator;
  TopicPartition partition;
  LeaderEpoch epoch;
  LOGQUAKE_FIELDS(coordinator, partition, epoch);
  std::string sentence() const;
};

/// A commit was admitted and will be stored: whose it is, and what the group is at that moment
/// (K-INV-64).
struct OffsetCommitAdmitted {
  static constexpr std::string_view kind = "group.commit-admitted";
  static constexpr sim::Level level = sim::Level::trace;
  std::string group;
  BrokerId coordinator;
  std::string member;
  Generation generation;        // of the member; -1 for who is in no group
  Generation group_generation;  // of the group
  LOGQUAKE_FIELDS(group, coordinator, member, generation, group_generation);
  std::string sentence() const;
};

/// A commit was refused as a whole: the member or its generation is not the group's (K-INV-64).
struct OffsetCommitRefused {
  static constexpr std::string_view kind = "group.commit-refused";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group;
  BrokerId coordinator;
  std::string member;
  Generation generation;
  std::string error;
  LOGQUAKE_FIELDS(group, coordinator, member, generation, error);
  std::string sentence() const;
};

/// A position is forgotten because nobody has used it for long (K-OFS-7).
struct OffsetExpired {
  static constexpr std::string_view kind = "group.offset-expired";
  static constexpr sim::Level level = sim::Level::info;
  std::string group;
  BrokerId coordinator;
  TopicPartition partition;
  Offset offset;
  std::string group_state;
  LOGQUAKE_FIELDS(group, coordinator, partition, offset, group_state);
  std::string sentence() const;
};

/// A position goes with its topic (K-OFS-9).
struct OffsetDeleted {
  static constexpr std::string_view kind = "group.offset-deleted";
  static constexpr sim::Level level = sim::Level::info;
  std::string group;
  BrokerId coordinator;
  TopicPartition partition;
  Offset offset;
  LOGQUAKE_FIELDS(group, coordinator, partition, offset);
  std::string sentence() const;
};

/// All that this file declares.
using GroupFacts =
    sim::FactList<OffsetCommitted, GroupStateChanged, GroupMemberJoined, GroupMemberRemoved,
                  GroupAssigned, GroupsLoaded, GroupsUnloaded, OffsetCommitAdmitted,
                  OffsetCommitRefused, OffsetExpired, OffsetDeleted, GroupMemberReplaced>;

}  // namespace logquake::kafka
