// When KRaft may elect a leader, of the quorum or of a partition. Both classes are part of
// metadata-is-consistent.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "harness/scenario/checker.h"
#include "models/kraft/facts.h"
#include "models/protocol/ids.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/kafka/views/clean_history.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

/// K-INV-83 (check-quorum), except in an epoch that changes the voters, and K-INV-101 (pre-vote),
/// until the voters first change.
class QuorumElections {
 public:
  QuorumElections(bool has_pre_vote, Duration fetch_timeout)
      : has_pre_vote_(has_pre_vote), fetch_timeout_(fetch_timeout) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings);

 private:
  struct Voter {
    std::string role;
    std::int32_t epoch = 0;
    std::optional<sim::EventId> asks_since;     // for pre-votes in this epoch
    std::optional<sim::EventId> refuses_since;  // it leads, or has fetched as a follower
  };

  void note_role(const kafka::kraft::RoleChanged& fact, sim::EventId id, Findings& findings);
  void judge_silence(const kafka::kraft::MajoritySilent& fact, Findings& findings) const;

  bool has_pre_vote_;
  Duration fetch_timeout_;
  std::map<kafka::BrokerId, Voter> voters_;
  std::set<std::int32_t> changing_epochs_;
};

/// K-INV-87: with eligible leader replicas, a power loss does not excuse a leader from the ISR or
/// the ELR for lacking committed records.
class EligibleElections {
 public:
  void on_fact(const sim::TraceEvent& event, const DiskDamage& damage, Findings& findings);

 private:
  struct Partition {
    kafka::LeaderEpoch led_in{-1};
    kafka::Offset committed{};
    kafka::LeaderEpoch last_resort{-1};  // the latest election from outside the ISR and the ELR
  };

  void note_elections(const kafka::kraft::MetadataChanged& fact);

  sim::SharedView<CleanHistory> history_;
  std::map<kafka::TopicPartition, Partition> partitions_;
};

}  // namespace logquake::scenario
