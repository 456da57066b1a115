// Which members of a group hold one partition. A rebalance explains a repeat only if the partition
// changed hands by the rules.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "sim/trace/fact.h"

namespace logquake::scenario::ledger {

class PartitionOwners {
 public:
  /// A consumer: its machine and its client.id.
  using Client = std::pair<sim::NodeId, std::string>;

  void assign(const Client& client, const std::string& member);
  void revoke(const Client& client, const std::string& member);
  /// The coordinator has removed the member. It may go on as a zombie, which the rules allow.
  void evict(const std::string& member) { members_.erase(member); }
  /// A new coordinator may not know the members of the old one.
  void evict_all() { members_.clear(); }
  /// The application has set a position itself.
  void seek(const Client& client) { revoked_.erase(client); }
  void fetch(sim::NodeId node, const std::string& client_id);

  bool is_shared() const { return members_.size() > 1; }
  bool was_read_after_revocation() const { return was_read_after_revocation_; }

 private:
  std::map<std::string, Client> members_;  // that hold it, and that the coordinator still has
  std::set<Client> revoked_;
  bool was_read_after_revocation_ = false;
};

}  // namespace logquake::scenario::ledger
