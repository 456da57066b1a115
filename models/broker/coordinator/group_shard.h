// What a coordinator holds in memory for one partition of __consumer_offsets. Internal to it.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/broker/coordinator/consumer_group_records.h"
#include "models/broker/coordinator/group_records.h"
#include "models/groups/group.h"
#include "models/groups/share_group.h"
#include "models/protocol/ids.h"

namespace logquake::kafka {

/// A committed position and the record that holds it: of two, the later record wins (K-OFS-5).
struct StoredOffset {
  CommittedOffset value;
  Offset log_offset;
};

/// An offset that counts once its transaction commits (K-OFS-8).
struct TransactionalOffset {
  ProducerId producer;
  TopicPartition partition;
  StoredOffset stored;
};

/// Applies the marker at `marker` to what its producer wrote before it. Returns the offsets that took effect.
std::vector<TransactionalOffset> end_transaction(std::vector<TransactionalOffset>& pending,
                                                 std::map<TopicPartition, StoredOffset>& offsets,
                                                 ProducerId producer, Offset marker, bool commits);

struct GroupEntry {
  explicit GroupEntry(Group rules) : group(std::move(rules)) {}

  Group group;
  Timestamp state_timestamp = no_timestamp;  // wall clock: since when the group has its state
  std::map<TopicPartition, StoredOffset> offsets;
  std::map<TopicPartition, int> pending;  // commits that are being replicated
  std::vector<TransactionalOffset> transactional;
  int transactional_appends = 0;  // admitted, and not in the log yet

  std::optional<ConsumerGroup> consumers;  // a KIP-848 group; `group` is then empty
  std::optional<ShareGroup> shares;        // likewise; it never has offsets here

  bool is_empty() const {
    if (shares) return shares->data().members.empty();
    return consumers ? consumers->data().members.empty() : group.state() == GroupState::empty;
  }
  std::string state() const {
    if (shares) return std::string(shares->state());
    return std::string(consumers ? consumers->state() : name_of(group.state()));
  }
  std::optional<Instant> next_deadline() const {
    if (shares) return shares->next_deadline();
    return consumers ? consumers->next_deadline() : group.next_deadline();
  }
  bool is_unstable(const TopicPartition& partition) const {
    return transactional_appends > 0 ||
           std::ranges::count(transactional, partition, &TransactionalOffset::partition) > 0;
  }
};

struct GroupShard {
  std::map<std::string, std::unique_ptr<GroupEntry>> groups;
  std::map<std::string, std::shared_ptr<ConsumerGroupLog>> consumer_logs{};
};

}  // namespace logquake::kafka
