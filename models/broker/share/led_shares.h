// The share partitions that this broker serves: it loads them, stores their changes and ends their locks.
// Source: K-SHR-2 to K-SHR-8.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "models/broker/current_config.h"
#include "models/broker/replication/replica_manager.h"
#include "models/broker/share/state_client.h"
#include "models/groups/share_partition.h"
#include "models/protocol/list_offsets.h"

namespace logquake::kafka {

struct LedShare {
  ShareKey key;
  TopicPartition name;
  LeaderEpoch leader_epoch;  // in which it was loaded
  std::int64_t load = 0;
  std::int32_t state_epoch = 0;
  std::optional<SharePartition> records{};  // It is missing until it is loaded.
  std::int64_t stated_start = 0;
  std::optional<ErrorCode>
      end{};  // It is served no more; with the error if it could not be loaded.
};

class LedShares {
 public:
  using Share = std::shared_ptr<LedShare>;
  struct Services {
    const CurrentConfig& config;
    const MetadataImage& metadata;
    ReplicaManager& replicas;
    ShareStateClient& coordinator;
    std::function<ListOffsetsResponse(const ListOffsetsRequest&)> list_offsets;
  };
  /// A change that is being stored.
  struct Write {
    std::optional<ErrorCode> result;
  };

  LedShares(sim::Node& node, Services services);

  /// Starts to load it, unless it has. Errors: those of name_in() and ReplicaManager::find().
  Outcome<Share> open(const ShareKey& key);
  /// Returns null unless open() has been called.
  Share find(const ShareKey& key) const;
  /// Forgets those share partitions, so that the next fetch loads them again.
  void drop_if(const std::function<bool(const LedShare&)>& is_meant);

  /// Whether acquire() would now find records, an error, or a log that begins later. It may block.
  bool is_due(const LedShare& share, std::int64_t min_bytes);
  /// It may block.
  ShareFetchPartition acquire(LedShare& share, const SharePartition::Ask& ask,
                              std::int64_t max_bytes);
  std::shared_ptr<const Write> acknowledge(const ShareKey& key, const std::string& member,
                                           const std::vector<AcknowledgementBatch>& batches);
  void release_all(const ShareKey& key, const std::string& member);
  /// Blocks.
  ErrorCode await(const Write& write);

  /// Waits until one of the partitions or any share partition changes.
  void wait(const std::vector<Partition*>& partitions, Duration timeout);

 private:
  SharePartitionRules rules_of(const std::string& group) const;
  FetchAsk ask_of(const LedShare& share, std::int64_t offset) const;
  Outcome<std::int64_t> first_start_offset(const LedShare& share, const std::string& reset) const;
  ErrorCode load(LedShare& share);
  ErrorCode write(const LedShare& share, const WriteState& request);
  std::shared_ptr<const Write> store(const Share& share, Settlements changes);
  void expire_locks();
  void state(const LedShare& share, const Settlements& changes);
  void state_start(LedShare& share, bool follows_retention = false);
  void notify();

  struct Mistakes {
    bool answers_early = false;
    bool delivers_aborted = false;
    SharePartitionRules::Mistakes of_partitions{};
  };
  Mistakes mistakes() const;

  sim::Node& node_;
  Services services_;
  std::map<ShareKey, Share> shares_;
  std::int64_t loads_ = 0;
  std::vector<PartitionWatch*> watches_;
  sim::Signal changed_;
};

}  // namespace logquake::kafka
