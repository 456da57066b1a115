// Leaders and in-sync replicas, as the brokers' Metadata responses show them.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "models/protocol/ids.h"
#include "models/protocol/metadata.h"
#include "sim/node.h"

namespace logquake::scenario::real {

class ClusterState {
 public:
  struct Term {
    Instant since{};  // when it was first seen, which is a moment after it began
    kafka::BrokerId leader = kafka::no_broker;
    kafka::LeaderEpoch epoch = kafka::no_leader_epoch;
    std::vector<kafka::BrokerId> isr{};
    bool is_unclean = false;  // a new leader that was not in the ISR before
  };
  struct Partition {
    kafka::TopicPartition id;
    std::vector<kafka::BrokerId> replicas{};
    std::vector<Term> terms{};  // one for each change of the leader or the ISR; never empty
    std::map<kafka::BrokerId, std::vector<kafka::BrokerId>> isr_by_broker{};  // as each last said
  };
  struct Topic {
    kafka::Uuid id{};
    Instant created{};
    std::map<std::string, std::string> configs{};  // empty until they were asked for
  };

  /// With `records_events` it records the changes as the trace events of modelled brokers.
  explicit ClusterState(bool records_events) : records_events_(records_events) {}

  void learn(sim::Node& node, kafka::BrokerId from, const kafka::MetadataResponse& response);
  /// Forgets the topics that were deleted. Only for a response of a healthy broker.
  void keep_only(const kafka::MetadataResponse& response);

  /// Empty for an unknown id.
  std::string topic_with(const kafka::Uuid& id) const;
  /// Empty where the topic or its settings are unknown.
  std::string config(const std::string& topic, const std::string& name) const;

  std::map<kafka::TopicPartition, Partition> partitions;
  std::map<std::string, Topic> topics;
  /// When each broker last answered and was in its own list of live brokers.
  std::map<kafka::BrokerId, Instant> last_serving;

 private:
  void learn_partition(sim::Node& node, kafka::BrokerId from, const std::string& topic,
                       const kafka::MetadataPartition& said);

  bool records_events_;
};

}  // namespace logquake::scenario::real
