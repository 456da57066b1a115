// Which members of a group hold one partition. A rebalance explains a repeat only if the partition
// changed hands by the rules.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "sim/trace/fact.h"

namespace logquake::scenario::ledger {

class PartitionOwners {
 public:
  /// A consumer: its machine and its client.id.
  using Client = std::pair<sim::NodeId, std::string>;

  /// `listed` is the last event in which a coordinator had the member.
  void assign(const Client& client, const std::string& member, sim::EventId listed);
  void revoke(const Client& client, const std::string& member);
  /// The coordinator has removed the member. It may go on as a zombie, which the rules allow.
  void evict(const std::string& member) { members_.erase(member); }
  /// A new coordinator may not know the members of the old one.
  void evict_all() { members_.clear(); }
  /// The application has set a position itself.
  void seek(const Client& client) { revoked_.erase(client); }
  void fetch(sim::NodeId node, const std::string& client_id);

  /// If several members hold it: a loss after this event can have made the coordinator forget all
  /// of them but one.
  std::optional<sim::EventId> shared_since() const;
  bool was_read_after_revocation() const { return was_read_after_revocation_; }

 private:
  struct Owner {
    Client client;
    sim::EventId listed;
  };

  std::map<std::string, Owner> members_;  // that hold it, and that the coordinator still has
  std::set<Client> revoked_;
  bool was_read_after_revocation_ = false;
};

}  // namespace logquake::scenario::ledger
