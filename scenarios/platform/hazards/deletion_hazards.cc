// A topic deletion under ZooKeeper that never ends.
#include <map>
#include <memory>
#include <set>
#include <string>

#include "harness/scenario/hazard_watch.h"
#include "models/broker/facts.h"
#include "models/broker/replication_facts.h"
#include "models/broker/topic_facts.h"
#include "models/zookeeper/facts.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/platform/hazards/excuses.h"
#include "scenarios/platform/hazards/hazards.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::hazards {
namespace {

/// A marked topic has no elections. Followers that found their leader dead wait for a new epoch,
/// the reassignment waits for them, and the deletion for the reassignment.
class DeletionHazards : public HazardWatch {
 public:
  void on_fact(const sim::TraceEvent& event, Findings&) override {
    event.subscribe_to<zookeeper::ZnodeCreated, zookeeper::ZnodeDeleted, kafka::ReplicasAssigned,
                       kafka::BecameLeader, kafka::BrokerRegistered>();
    constexpr std::string_view marks = "/admin/delete_topics/";
    if (const auto* created = event.as<zookeeper::ZnodeCreated>()) {
      if (created->path.starts_with(marks))
        marked_.try_emplace(created->path.substr(marks.size()), event.id);
    } else if (const auto* deleted = event.as<zookeeper::ZnodeDeleted>()) {
      if (deleted->path.starts_with(marks)) marked_.erase(deleted->path.substr(marks.size()));
    } else if (const auto* assigned = event.as<kafka::ReplicasAssigned>()) {
      partitions_[assigned->partition].is_moving = !assigned->adding.empty();
    } else if (const auto* led = event.as<kafka::BecameLeader>()) {
      partitions_[led->partition].leader = led->leader;
    } else if (const auto* registered = event.as<kafka::BrokerRegistered>()) {
      registered_[registered->broker] = event.id;
    }
  }

  Grant explain(const report::Violation& violation) const override {
    if (violation.checker != "liveness") return {};
    std::set<std::string> topics;
    for (const auto& [name, partition] : partitions_) {
      if (names(violation, name)) topics.insert(name.topic);
    }
    for (const auto& [name, partition] : partitions_) {
      const auto mark = marked_.find(name.topic);
      const auto back = registered_.find(partition.leader);
      if (partition.is_moving && mark != marked_.end() && topics.contains(mark->first) &&
          back != registered_.end() && mark->second < back->second)
        return {&excuses::stuck_deletion,
                Phrase("its deletion waits for the reassignment of {}, whose leader came back "
                       "without an election",
                       name),
                {mark->second, back->second}};
    }
    return {};
  }

 private:
  struct Partition {
    kafka::BrokerId leader = kafka::no_broker;
    bool is_moving = false;
  };

  std::map<std::string, sim::EventId> marked_;  // by topic
  std::map<kafka::TopicPartition, Partition> partitions_;
  std::map<kafka::BrokerId, sim::EventId> registered_;
};

}  // namespace

CheckerFactory of_deletions() {
  return {"deletion-hazards", [] { return std::make_unique<DeletionHazards>(); }};
}

}  // namespace logquake::scenario::hazards
