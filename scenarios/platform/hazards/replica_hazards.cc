// Replicas whose files are not what the cluster takes them for.
#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "harness/scenario/hazard_watch.h"
#include "models/broker/facts.h"
#include "models/broker/replication_facts.h"
#include "scenarios/common/struck_action.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/platform/hazards/excuses.h"
#include "scenarios/platform/hazards/hazards.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::hazards {
namespace {

class ReplicaHazards : public HazardWatch {
 public:
  void on_fact(const sim::TraceEvent& event, Findings&) override {
    event.subscribe_to<kafka::BatchAppended, sim::FaultStruck, kafka::LogLoaded,
                       kafka::BecameLeader, kafka::ReplicaDeleted, kafka::TopicDeleted>();
    if (const auto* appended = event.as<kafka::BatchAppended>()) {
      auto& end = partitions_[appended->partition].end;
      end = std::max(end, appended->last_offset + 1);
    } else if (const auto* struck = event.as<sim::FaultStruck>()) {
      note_fault(*struck, event.id);
    } else if (const auto* loaded = event.as<kafka::LogLoaded>()) {
      note_log(*loaded, event.id);
    } else if (const auto* led = event.as<kafka::BecameLeader>()) {
      auto& partition = partitions_[led->partition];
      partition.leader = led->leader;
      partition.epoch = std::max(partition.epoch, led->epoch);
    } else if (const auto* deleted = event.as<kafka::ReplicaDeleted>()) {
      auto& partition = partitions_[deleted->partition];
      partition.logs.erase(deleted->broker);
      partition.strays.erase(deleted->broker);
    } else if (const auto ended = TopicIncarnation::ended_at(event)) {
      // With ZooKeeper a deletion ends only when every assigned replica is gone.
      for (auto& [name, partition] : partitions_) {
        if (!ended->has_partition(name) || !has_moves_) continue;
        for (const auto broker : partition.logs) partition.strays[broker] = event.id;
      }
    }
  }

  Grant explain(const report::Violation& violation) const override {
    for (const auto& [name, partition] : partitions_) {
      if (!names(violation, name)) continue;
      const auto& clause = violation.clause;
      if (!partition.strays.empty() && (clause == "K-INV-80" || clause == "K-INV-17")) {
        const auto& [broker, deletion] = *partition.strays.begin();
        return {&excuses::stray_replica,
                Phrase("broker {} still has its log of the deleted topic", broker),
                {deletion}};
      }
      if (partition.flipped && clause == "K-INV-17") return partition.flipped;
      if (partition.flipped_epoch && clause == "K-INV-80") return partition.flipped_epoch;
      if (clause == "K-ANO-3" && partition.holes.contains(partition.leader))
        return partition.holes.at(partition.leader);
    }
    return {};
  }

 private:
  struct Partition {
    kafka::Offset end{};  // that any replica has ever reached
    kafka::BrokerId leader{};
    std::set<kafka::BrokerId> logs;
    std::map<kafka::BrokerId, sim::EventId> strays;
    std::map<kafka::BrokerId, Grant> holes;
    Grant flipped;
    kafka::LeaderEpoch epoch{};  // the highest that had a leader
    Grant flipped_epoch;
  };

  void note_fault(const sim::FaultStruck& struck, sim::EventId id) {
    has_moves_ = has_moves_ || invokes(struck, "move-partition");
    for (const auto& node : struck.nodes) {
      const auto broker = broker_of_node(node);
      if (broker && struck.fault == "bit_rot") flips_[*broker] = id;
      if (broker && struck.fault == "lost_write") drops_[*broker] = id;
    }
  }

  void note_log(const kafka::LogLoaded& loaded, sim::EventId id) {
    auto& partition = partitions_[loaded.partition];
    partition.logs.insert(loaded.broker);
    if (flips_.contains(loaded.broker) && loaded.log_end > partition.end) {
      partition.flipped = {&excuses::flipped_offset,
                           Phrase("a bit flip on broker {} changed a batch's base offset, which "
                                  "no checksum covers",
                                  loaded.broker),
                           {flips_.at(loaded.broker), id}};
    }
    if (flips_.contains(loaded.broker) && loaded.latest_epoch > partition.epoch) {
      partition.flipped_epoch = {
          &excuses::flipped_epoch,
          Phrase("a bit flip on broker {} raised an epoch in its leader-epoch-checkpoint, so the "
                 "leader answers its fetches with OFFSET_OUT_OF_RANGE",
                 loaded.broker),
          {flips_.at(loaded.broker), id}};
    }
    if (drops_.contains(loaded.broker)) {
      partition.holes[loaded.broker] = {
          &excuses::dropped_write,
          Phrase("the disk of its leader, broker {}, dropped a synced write, and recovery does "
                 "not read below the recovery point",
                 loaded.broker),
          {drops_.at(loaded.broker), id}};
    }
  }

  CachedMap<kafka::TopicPartition, Partition> partitions_;
  std::map<kafka::BrokerId, sim::EventId> flips_;
  std::map<kafka::BrokerId, sim::EventId> drops_;
  bool has_moves_ = false;
};

}  // namespace

CheckerFactory of_replicas() {
  return {"replica-hazards", [] { return std::make_unique<ReplicaHazards>(); }};
}

}  // namespace logquake::scenario::hazards
