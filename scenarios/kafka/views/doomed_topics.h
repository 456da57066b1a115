// Topics that are being deleted: they promise nothing any more, though a broker that is away may
// hold their end up for good (K-CTL-17).
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "models/broker/topic_facts.h"
#include "models/protocol/ids.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class DoomedTopics {
 public:
  void on_fact(const sim::TraceEvent& event) {
    event.subscribe_to<kafka::TopicDeleted, kafka::DeletionOrdered>();
    if (const auto deleting = TopicIncarnation::deleting_at(event)) {
      topics_.insert(deleting->name());
      ever_.insert(deleting->name());
    } else if (const auto ended = TopicIncarnation::ended_at(event)) {
      topics_.erase(ended->name());
    }
  }
  bool is_empty() const { return topics_.empty(); }
  bool has_partition(const kafka::TopicPartition& partition) const {
    return !topics_.empty() && topics_.contains(partition.topic);
  }
  /// Also where another topic has its name now.
  bool ever_had(std::string_view topic) const { return ever_.contains(topic); }

 private:
  std::set<std::string, std::less<>> topics_;
  std::set<std::string, std::less<>> ever_;
};

}  // namespace logquake::scenario
