// Topics that are being deleted: they promise nothing any more, though a broker that is away may
// hold their end up for good (K-CTL-17).
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "models/broker/topic_facts.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class DoomedTopics {
 public:
  void on_fact(const sim::TraceEvent& event) {
    if (const auto* ordered = event.as<kafka::DeletionOrdered>()) {
      topics_.insert(ordered->topic);
      ever_.insert(ordered->topic);
    } else if (const auto* deleted = event.as<kafka::TopicDeleted>()) {
      topics_.erase(deleted->topic);
    }
  }
  bool is_empty() const { return topics_.empty(); }
  /// Whether "orders-0" is of such a topic.
  bool has_partition(std::string_view partition) const {
    return !topics_.empty() && topics_.contains(partition.substr(0, partition.rfind('-')));
  }
  /// Also where another topic has its name now.
  bool ever_had(std::string_view topic) const { return ever_.contains(topic); }

 private:
  std::set<std::string, std::less<>> topics_;
  std::set<std::string, std::less<>> ever_;
};

}  // namespace logquake::scenario
