// Consumer groups that never read a partition.
#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "harness/scenario/hazard_watch.h"
#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "models/client/facts.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/platform/hazards/excuses.h"
#include "scenarios/platform/hazards/hazards.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::hazards {
namespace {

class GroupHazards : public HazardWatch {
 public:
  void on_fact(const sim::TraceEvent& event, Findings&) override {
    event.subscribe_to<sim::NodeStarted, kafka::TopicGrown, kafka::GroupAssigned,
                       kafka::client::PartitionsAssigned, kafka::BecameLeader,
                       kafka::OffsetCommitted, kafka::client::PositionSet, kafka::TopicDeleted>();
    if (const auto* started = event.as<sim::NodeStarted>()) {
      if (started->life > 1) restarts_[started->node] = event.id;
    } else if (const auto* grown = event.as<kafka::TopicGrown>()) {
      growths_[grown->topic] = {event.id, grown->partitions};
    } else if (const auto* assigned = event.as<kafka::GroupAssigned>()) {
      auto& group = groups_[assigned->group];
      group = {.assigned = event.id};
      for (const auto& share : assigned->shares)
        group.partitions.insert(share.partitions.begin(), share.partitions.end());
    } else if (const auto* owned = event.as<kafka::client::PartitionsAssigned>()) {
      auto& group = groups_[owned->group];
      if (group.assigned != sim::EventId() &&
          group.assigned < restarts_[std::string(event.node_name)])
        group.inherited = event.id;
    } else {
      on_offset_fact(event);
    }
  }

  Grant explain(const report::Violation& violation) const override {
    if (violation.clause != "K-INV-81") return {};
    for (const auto& [place, offset] : old_offsets_) {
      const auto& [group, partition] = place;
      if (offset.resumed != sim::EventId() && names(violation, group) &&
          names(violation, partition) && offset.epoch > epochs_.at(partition))
        return {
            &excuses::offset_of_deleted_topic,
            Phrase("it resumed from an offset of the deleted topic, and waits for a leader epoch "
                   "that the new topic has not reached"),
            {offset.resumed}};
    }
    for (const auto& [name, group] : groups_) {
      if (auto grant = names(violation, name) ? unseen_by(group, violation) : Grant{}) return grant;
    }
    return {};
  }

 private:
  using Place = std::pair<std::string, kafka::TopicPartition>;  // group and partition

  struct Group {
    sim::EventId assigned{};   // its last rebalance
    sim::EventId inherited{};  // since then, a restarted member got its old partitions
    std::set<kafka::TopicPartition> partitions{};
  };
  struct OldOffset {
    kafka::Offset offset;
    kafka::LeaderEpoch epoch;  // the last of the deleted partition
    sim::EventId resumed{};
  };

  void on_offset_fact(const sim::TraceEvent& event) {
    if (const auto* led = event.as<kafka::BecameLeader>()) {
      epochs_[led->partition] = std::max(epochs_[led->partition], led->epoch);
    } else if (const auto* commit = event.as<kafka::OffsetCommitted>()) {
      const Place place{commit->group, commit->partition};
      committed_[place] = commit->offset;
      // The first commit may come after the deletion, with a position from before it.
      if (const auto old = position_epochs_[place])
        old_offsets_.try_emplace(place, OldOffset{commit->offset, *old});
    } else if (const auto* set = event.as<kafka::client::PositionSet>()) {
      const Place place{set->group, set->partition};
      position_epochs_[place].reset();
      const auto old = old_offsets_.find(place);
      if (old != old_offsets_.end())
        old->second.resumed = set->why == "committed" && set->offset >= old->second.offset
                                  ? event.id
                                  : sim::EventId();
    } else if (const auto ended = TopicIncarnation::ended_at(event)) {
      for (const auto& [place, offset] : committed_) {
        if (ended->has_partition(place.second))
          old_offsets_[place] = {offset, epochs_[place.second]};
      }
      for (auto& [place, epoch] : position_epochs_) {
        if (ended->has_partition(place.second)) epoch = epochs_[place.second];
      }
      for (auto& [partition, epoch] : epochs_) {
        if (ended->has_partition(partition)) epoch = {};
      }
    }
  }

  Grant unseen_by(const Group& group, const report::Violation& violation) const {
    for (const auto& [topic, growth] : growths_) {
      const auto& [grown, partitions] = growth;
      if (grown < group.assigned || group.inherited < grown) continue;
      for (std::int32_t index = 0; index < partitions; ++index) {
        const kafka::TopicPartition partition{topic, index};
        if (!group.partitions.contains(partition) && names(violation, partition))
          return {
              &excuses::unseen_growth,
              Phrase("the topic grew while a static member was down, and no rebalance followed"),
              {grown, group.inherited}};
      }
    }
    return {};
  }

  std::map<std::string, sim::EventId> restarts_;                          // by node
  std::map<std::string, std::pair<sim::EventId, std::int32_t>> growths_;  // by topic
  std::map<std::string, Group> groups_;
  std::map<kafka::TopicPartition, kafka::LeaderEpoch> epochs_;
  std::map<Place, kafka::Offset> committed_;
  std::map<Place, OldOffset> old_offsets_;
  // For a position in a deleted partition: the last epoch of that partition.
  std::map<Place, std::optional<kafka::LeaderEpoch>> position_epochs_;
};

}  // namespace

CheckerFactory of_groups() {
  return {"group-hazards", [] { return std::make_unique<GroupHazards>(); }};
}

}  // namespace logquake::scenario::hazards
