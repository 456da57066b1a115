// How partitions go from one member of a group to the next: who has one, who has given it up, and
// who goes on reading. Source: K-INV-60, K-CON-3, K-ASG-7.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "models/broker/group_facts.h"
#include "models/client/facts.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"
#include "sim/trace/trace.h"

namespace logquake::scenario {

class Handovers {
 public:
  /// What a fact shows to be wrong.
  std::optional<Phrase> on_fact(const sim::TraceEvent& event);

 private:
  /// Of one partition, as a consumer reads it: from where its position was set until then.
  struct Reading {
    std::string member{};
    std::int64_t session = 0;  // none before its position is set
    bool is_given_up = false;
  };
  using Reader = std::tuple<sim::NodeId, std::string, std::string, kafka::TopicPartition>;

  void assign(const kafka::client::PartitionsAssigned& fact, sim::NodeId node);
  std::optional<Phrase> revoke(const kafka::client::PartitionsRevoked& fact, sim::NodeId node);
  std::optional<Phrase> deliver(const kafka::client::RecordDelivered& fact, sim::NodeId node);

  CachedMap<Reader, Reading, std::less<>> readings_;         // machine, client, group, partition
  std::map<std::string, kafka::GroupAssigned> assignments_;  // the last one of each group
};

}  // namespace logquake::scenario
