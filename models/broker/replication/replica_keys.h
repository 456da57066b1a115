// Numbers for the partitions that a broker hosts. A name is looked up where a request brings it;
// from there on the broker goes by the number.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "models/protocol/ids.h"

namespace logquake::kafka {

/// Counts from zero, in one process. A partition that comes back has the same again.
using ReplicaKey = Id<struct ReplicaKeyTag, std::uint32_t>;

class ReplicaKeys {
 public:
  /// The next free one, where the partition has none yet.
  ReplicaKey of(const TopicPartition& partition);
  /// Gives none out, so that what clients ask for takes no memory.
  std::optional<ReplicaKey> find(const std::string& topic, std::int32_t partition) const;
  /// In the order of the names: that in which partitions came must not become behaviour.
  std::vector<ReplicaKey> all() const;

 private:
  std::map<std::string, std::map<std::int32_t, ReplicaKey>> keys_;
  ReplicaKey next_{};
};

}  // namespace logquake::kafka
