#include "scenarios/kafka/ledger/partition_owners.h"

#include <algorithm>

namespace logquake::scenario::ledger {

void PartitionOwners::assign(const Client& client, const std::string& member, sim::EventId listed) {
  // A restarted process is a new member, and its predecessor reads no more.
  std::erase_if(members_, [&client](const auto& each) { return each.second.client == client; });
  members_[member] = {client, listed};
  revoked_.erase(client);
}

void PartitionOwners::revoke(const Client& client, const std::string& member) {
  std::erase_if(members_, [&](const auto& each) {
    return each.first == member || each.second.client == client;
  });
  revoked_.insert(client);
}

std::optional<sim::EventId> PartitionOwners::shared_since() const {
  if (members_.size() < 2) return std::nullopt;
  std::multiset<sim::EventId> listed;
  for (const auto& [member, owner] : members_) listed.insert(owner.listed);
  return *std::next(listed.rbegin());
}

void PartitionOwners::fetch(sim::NodeId node, const std::string& client_id) {
  was_read_after_revocation_ |= std::ranges::any_of(
      revoked_, [&](const Client& each) { return each.first == node && each.second == client_id; });
}

}  // namespace logquake::scenario::ledger
