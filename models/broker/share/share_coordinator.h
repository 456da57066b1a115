// The share coordinator: it keeps the states whose partition of __share_group_state this broker
// leads. Each record there is a whole state. Source: K-SHR-9, K-SHR-10.
#pragma once

#include <map>
#include <string>

#include "models/broker/coordinator/internal_topic.h"
#include "models/broker/replication/replica_manager.h"
#include "models/broker/share/share_key.h"
#include "models/groups/share_state.h"

namespace logquake::kafka {

class ShareCoordinator {
 public:
  ShareCoordinator(sim::Node& node, const MetadataImage& metadata, ReplicaManager& replicas);

  /// It does not block.
  void on_leadership(const TopicPartition& partition, LeaderEpoch epoch, bool leads);

  /// Blocks until what it answers is replicated.
  template <class Operation>
  ShareStateResponse<Operation> handle(const ShareStateRequest<Operation>& request) {
    ShareStateResponse<Operation> response;
    for (const auto& topic : request.state_topics) {
      auto& results = response.results.emplace_back(topic.topic_id).partitions;
      for (const auto& each : topic.partitions) {
        auto result = execute({request.group_id, {topic.topic_id, each.partition}}, each);
        results.push_back(result ? std::move(*result)
                                 : typename Operation::Result{.error_code = result.error().code});
        results.back().partition = each.partition;
      }
    }
    return response;
  }

 private:
  struct Shard {
    std::map<std::string, ShareState> states;  // by ShareKey::text()
    std::int64_t changes = 0;  // Appends can overtake each other, so each has its number.
  };
  using MaybeState = std::optional<ShareState>;

  Outcome<StateChanged> execute(const ShareKey& key, const InitializeState& request);
  Outcome<StateRead> execute(const ShareKey& key, const ReadState& request);
  Outcome<StateChanged> execute(const ShareKey& key, const WriteState& request);
  Outcome<StateChanged> execute(const ShareKey& key, const DeleteState& request);
  Outcome<StateSummary> execute(const ShareKey& key, const SummarizeState& request) const;

  /// Errors: NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, UNKNOWN_TOPIC_OR_PARTITION.
  Outcome<MaybeState> find(const ShareKey& key) const;
  /// For a key that find() has just accepted. It blocks. An error takes nothing back.
  Outcome<StateChanged> store(const ShareKey& key, const MaybeState& state, bool is_reset);
  std::optional<Shard> load(const TopicPartition& partition, const IsWanted& is_wanted) const;

  sim::Node& node_;
  const MetadataImage& metadata_;
  ReplicaManager& replicas_;
  InternalTopic<Shard> topic_;
  bool has_loader_ = false;
};

}  // namespace logquake::kafka
