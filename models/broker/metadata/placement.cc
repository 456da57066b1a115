#include "models/broker/metadata/placement.h"

#include <algorithm>
#include <set>

#include "sim/base/format.h"

namespace logquake::kafka {
namespace {

using BrokersByRack = std::map<std::string, std::vector<BrokerId>>;

/// The first of each rack, then the second of each, and so on.
std::vector<BrokerId> alternating(const BrokersByRack& racks, std::size_t count) {
  std::vector<BrokerId> brokers;
  for (std::size_t round = 0; brokers.size() < count; ++round) {
    for (const auto& [rack, members] : racks) {
      if (round < members.size()) brokers.push_back(members[round]);
    }
  }
  return brokers;
}

}  // namespace

Outcome<std::vector<Replicas>> place_replicas(const Racks& brokers, const Placement& wanted) {
  const std::size_t count = brokers.size();
  const auto factor = static_cast<std::size_t>(wanted.replication_factor);
  if (factor > count) {
    return Error{
        ErrorCode::invalid_replication_factor,
        format("Replication factor: {} larger than available brokers: {}.", factor, count)};
  }
  BrokersByRack racks;
  for (const auto& [id, rack] : brokers) racks[rack].push_back(id);
  if (racks.size() > 1 && racks.contains("")) {
    return Error{ErrorCode::unknown_server_error,
                 "Not all brokers have rack information for replica rack aware assignment."};
  }
  const auto row = alternating(racks, count);

  std::vector<Replicas> placed;
  std::size_t shift = wanted.shift;
  for (std::int32_t partition = 0; partition < wanted.partitions; ++partition) {
    const auto index =
        static_cast<std::size_t>(wanted.first_partition) + static_cast<std::size_t>(partition);
    if (index > 0 && index % count == 0) ++shift;
    const std::size_t first = (wanted.start + index) % count;
    Replicas replicas{row[first]};
    std::set<std::string_view> used{brokers.at(row[first])};
    for (std::size_t step = shift * racks.size(); replicas.size() < factor; ++step) {
      const BrokerId next = row[(first + 1 + step % (count - 1)) % count];
      if (std::ranges::find(replicas, next) != replicas.end()) continue;
      if (used.size() == racks.size() || used.insert(brokers.at(next)).second)
        replicas.push_back(next);
    }
    placed.push_back(std::move(replicas));
  }
  return placed;
}

}  // namespace logquake::kafka
