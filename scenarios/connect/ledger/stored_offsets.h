// The bound of "at-least-once source offsets": a task may read again only what follows the offset
// that was stored before it started.
#pragma once

#include <map>
#include <set>
#include <string>

#include "models/connect/facts.h"

namespace logquake::scenario::ledger {

/// Of one source connector.
class StoredOffsets {
 public:
  void store(const connect::SourceOffsetsCommitted& fact) {
    auto& [latest, outdated] = partitions_[fact.source_partition];
    outdated.insert(latest);
    outdated.erase(fact.source_offset);
    latest = fact.source_offset;
  }
  /// Tasks that the worker starts from now on must see everything that is stored.
  void assign(sim::NodeId worker) { at_start_[worker] = partitions_; }
  bool is_outdated(const connect::SourceOffsetLoaded& fact, sim::NodeId worker) const {
    if (!at_start_.contains(worker)) return false;
    const auto& known = at_start_.at(worker);
    const auto stored = known.find(fact.source_partition);
    return stored != known.end() && stored->second.outdated.contains(fact.source_offset);
  }

 private:
  struct Partition {
    std::string latest = "null";
    std::set<std::string> outdated;
  };

  std::map<std::string, Partition> partitions_;  // by source partition
  std::map<sim::NodeId, std::map<std::string, Partition>> at_start_;
};

}  // namespace logquake::scenario::ledger
