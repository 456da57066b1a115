// The coordinator's trace events for KIP-848 groups. Those of group_facts.h about members, states and offsets apply too.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "models/broker/group_facts.h"
#include "models/protocol/ids.h"
#include "sim/base/format.h"

namespace logquake::kafka {

/// A partition of a deleted topic is named by the topic's id.
struct ConsumerShare {
  std::string member{};
  std::int32_t epoch = 0;
  bool is_classic = false;
  std::vector<std::string> topics{};  // subscribed
  std::vector<TopicPartition> assigned{};
  std::vector<TopicPartition> revoking{};
  std::vector<TopicPartition> target{};
  bool operator==(const ConsumerShare&) const = default;
  LOGQUAKE_FIELDS(member, epoch, is_classic, topics, assigned, revoking, target);
};

/// The group in the coordinator's memory, after loading and after every change (K-GRP-43).
struct ConsumerGroupUpdated {
  static constexpr std::string_view kind = "group.updated";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group{};
  BrokerId coordinator{};
  TopicPartition partition{};  // of __consumer_offsets
  LeaderEpoch loaded_in{};
  std::int32_t epoch = 0;
  std::int32_t assignment_epoch = 0;
  std::vector<ConsumerShare> members{};
  std::int32_t session_timeout_ms = 0;
  std::string assignor{};                    // only if it has just computed the target
  std::vector<TopicPartition> assignable{};  // the partitions that it was given
  LOGQUAKE_FIELDS(group, coordinator, partition, loaded_in, epoch, assignment_epoch, members,
                  session_timeout_ms, assignor, assignable);
  std::string sentence() const {
    return format("group {} has group epoch {} and assignment epoch {}", group, epoch,
                  assignment_epoch);
  }
};

/// Source: K-GRP-54, K-GRP-56.
struct GroupConverted {
  static constexpr std::string_view kind = "group.converted";
  static constexpr sim::Level level = sim::Level::info;
  std::string group{};
  BrokerId coordinator{};
  std::string to{};  // "consumer" or "classic"
  LOGQUAKE_FIELDS(group, coordinator, to);
  std::string sentence() const { return format("group {} changes to the {} protocol", group, to); }
};

/// A commit, transactional or not, passed the checks of K-GRP-52.
struct MemberCommitAdmitted {
  static constexpr std::string_view kind = "group.member-commit-admitted";
  static constexpr sim::Level level = sim::Level::trace;
  std::string group{};
  BrokerId coordinator{};
  std::string member{};
  std::int32_t epoch = 0;
  std::vector<TopicPartition> partitions{};
  LOGQUAKE_FIELDS(group, coordinator, member, epoch, partitions);
  std::string sentence() const {
    return format("group {} accepts offsets from {} at member epoch {}", group, member, epoch);
  }
};

using ConsumerGroupFacts =
    sim::FactList<ConsumerGroupUpdated, GroupConverted, MemberCommitAdmitted>;

}  // namespace logquake::kafka
