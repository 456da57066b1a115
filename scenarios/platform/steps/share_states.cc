#include "scenarios/platform/steps/share_states.h"

#include <ranges>

#include "models/broker/share_facts.h"

namespace logquake::scenario {

void ShareStates::Partition::start_at(std::int64_t offset) {
  start_offset = offset;
  records.erase(records.begin(), records.lower_bound(offset));
}

template <class Fact>
ShareStates::Partition* ShareStates::led(const Fact& fact) {
  const auto found = partitions_.find({fact.group, fact.partition});
  return found != partitions_.end() && found->second.leader == std::pair(fact.broker, fact.load)
             ? &found->second
             : nullptr;
}

void ShareStates::on_fact(const sim::TraceEvent& event) {
  if (const auto* updated = event.as<kafka::ShareGroupUpdated>()) {
    members_[updated->group] = std::ssize(updated->members);
    for (const auto& each : updated->members)
      nodes_[each.member] = each.client_host.substr(each.client_host.find('/') + 1);
  } else if (const auto* loaded = event.as<kafka::SharePartitionLoaded>()) {
    auto& partition = partitions_[{loaded->group, loaded->partition}];
    // A reset discards all states, and no leader knows the locks of the one before it.
    if (loaded->start_offset < partition.start_offset) partition.records.clear();
    std::erase_if(partition.records,
                  [](const auto& each) { return each.second.state == "acquired"; });
    partition.leader = {loaded->broker, loaded->load};
    partition.start_at(loaded->start_offset);
  } else if (const auto* moved = event.as<kafka::ShareStartMoved>()) {
    if (auto* partition = led(*moved)) partition->start_at(moved->start_offset);
  } else if (const auto* acquired = event.as<kafka::ShareRecordsAcquired>()) {
    auto* partition = led(*acquired);
    for (auto at = acquired->offset; partition != nullptr && at <= acquired->last_offset; ++at)
      partition->records[at] = {at, "acquired", acquired->delivery_count, nodes_[acquired->member]};
  } else if (const auto* settled = event.as<kafka::ShareRecordsSettled>()) {
    auto* partition = led(*settled);
    if (partition == nullptr) return;
    auto& records = partition->records;
    for (auto& [offset, record] : std::ranges::subrange(
             records.lower_bound(settled->offset), records.upper_bound(settled->last_offset))) {
      record.holder.clear();
      record.state = !settled->is_final                          ? "available"
                     : settled->why == kafka::settled_by::accept ? "acknowledged"
                                                                 : "archived";
    }
  }
}

std::map<std::string, PlatformState::ShareGroup> ShareStates::groups() const {
  std::map<std::string, PlatformState::ShareGroup> all;
  for (const auto& [group, members] : members_) all[group].members = members;
  for (const auto& [key, partition] : partitions_) {
    auto& shown = all[key.first].partitions[to_string(key.second)];
    shown.start_offset = partition.start_offset;
    for (const auto& [offset, record] : partition.records) shown.records.push_back(record);
  }
  return all;
}

}  // namespace logquake::scenario
