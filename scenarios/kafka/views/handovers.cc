#include "scenarios/kafka/views/handovers.h"

#include <algorithm>

#include "models/broker/consumer_group_facts.h"
#include "sim/base/contains.h"
#include "sim/base/hot.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

namespace client = kafka::client;

std::optional<Phrase> Handovers::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<client::RecordDelivered, client::PartitionsRevoked, client::PartitionsAssigned,
                     client::PositionSet, kafka::GroupAssigned, kafka::ConsumerGroupUpdated>();
  if (const auto* delivered = event.as<client::RecordDelivered>()) {
    return deliver(*delivered, event.node);
  }
  if (const auto* revoked = event.as<client::PartitionsRevoked>())
    return revoke(*revoked, event.node);
  if (const auto* assigned = event.as<client::PartitionsAssigned>()) {
    assign(*assigned, event.node);
  } else if (const auto* set = event.as<client::PositionSet>()) {
    const auto found = readings_.find({event.node, set->client, set->group, set->partition});
    if (found != readings_.end()) {
      found->second.session = event.id.value();
      found->second.is_given_up = false;
    }
  } else if (const auto* shared = event.as<kafka::GroupAssigned>()) {
    assignments_[shared->group] = *shared;
  } else if (const auto* updated = event.as<kafka::ConsumerGroupUpdated>()) {
    assignments_.erase(updated->group);  // member epochs are not its generations
  }
  return std::nullopt;
}

// What a member keeps goes on in its session; to any other it is new.
void Handovers::assign(const client::PartitionsAssigned& fact, sim::NodeId node) {
  for (const auto& partition : fact.partitions) {
    auto& reading = readings_[{node, fact.client, fact.group, partition}];
    if (reading.member != fact.member || reading.is_given_up) reading = {fact.member};
  }
}

std::optional<Phrase> Handovers::revoke(const client::PartitionsRevoked& fact, sim::NodeId node) {
  if (fact.is_lost) return std::nullopt;  // it is a zombie, and others may have them for long
  for (const auto& partition : fact.partitions) {
    const auto found = readings_.find({node, fact.client, fact.group, partition});
    if (found != readings_.end() && found->second.member == fact.member)
      found->second.is_given_up = true;
  }
  const auto assignment = assignments_.find(fact.group);
  if (assignment == assignments_.end() || assignment->second.generation != fact.generation)
    return std::nullopt;
  const auto& shares = assignment->second.shares;
  const auto is_member = [&](const kafka::AssignedShare& share) {
    return share.member == fact.member;
  };
  if (std::none_of(shares.begin(), shares.end(), is_member)) return std::nullopt;
  for (const auto& share : shares) {
    if (is_member(share)) continue;
    for (const auto& partition : fact.partitions) {
      if (!contains(share.partitions, partition)) continue;
      return Phrase("group {}: generation {} assigns {} to {} before {} has revoked it", fact.group,
                    fact.generation, partition, share.member, fact.member);
    }
  }
  return std::nullopt;
}

LOGQUAKE_HOT std::optional<Phrase> Handovers::deliver(const client::RecordDelivered& fact,
                                                      sim::NodeId node) {
  const auto found = readings_.find(std::tie(node, fact.client, fact.group, fact.partition));
  if (found == readings_.end() || !found->second.is_given_up ||
      found->second.session != fact.session)
    return std::nullopt;
  return Phrase("group {}: {} receives offset {} of {} after revoking that partition", fact.group,
                fact.client, fact.offset, fact.partition);
}

}  // namespace logquake::scenario
