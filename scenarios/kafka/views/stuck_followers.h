// Followers that have given up on a partition, and whether Kafka's own would have: only where
// leader epochs could not tell them what to cut off. And those whose leader has given up asking for
// them. Source: K-REP-17, K-REP-37, K-ISR-7.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "models/broker/follower_facts.h"
#include "models/broker/leader_facts.h"
#include "models/protocol/ids.h"
#include "scenarios/kafka/views/clean_history.h"
#include "sim/base/cached_map.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class StuckFollowers {
 public:
  static constexpr bool is_selective = true;

  void on_fact(const sim::TraceEvent& event);

  /// What one of the partition's followers said when it gave up; empty where none has.
  std::string why(const kafka::TopicPartition& partition) const;
  /// By which rule one that is not `gone` may never follow again; nothing where none says so.
  std::optional<CleanHistory::Excuse> excuse(const kafka::TopicPartition& partition,
                                             const std::set<kafka::BrokerId>& gone) const;

 private:
  struct Stuck {
    std::string said;
    std::optional<CleanHistory::Excuse> excuse;
  };
  struct Partition {
    std::map<kafka::BrokerId, Stuck> stuck;
    std::optional<Stuck> abandoned;  // all who are not in sync, by their leader
    kafka::LeaderEpoch led_in{-1};
    kafka::Offset written{};  // how far the leader of that epoch has had its log
    std::optional<kafka::Offset> led_again_from;      // the lowest, by one that came back with less
    std::map<kafka::BrokerId, kafka::Offset> starts;  // the highest that each log has had
  };
  void give_up(const kafka::PartitionFailed& fact);
  void give_up(const kafka::IsrChangeAbandoned& fact);

  CachedMap<kafka::TopicPartition, Partition> partitions_;
  std::string controller_;  // the machine of the newest
  kafka::ControllerEpoch controller_epoch_{};
};

}  // namespace logquake::scenario
