#include "models/client/read_replicas.h"

#include <gtest/gtest.h>

namespace logquake::kafka {
namespace {

/// Broker 1 leads t-0 in that epoch.
MetadataCache cluster_in(LeaderEpoch epoch, bool has_follower = true) {
  MetadataResponse response;
  response.brokers = {{BrokerId{1}, "broker-1", 9092, {}}};
  if (has_follower) response.brokers.push_back({BrokerId{2}, "broker-2", 9092, {}});
  response.topics = {{ErrorCode::none, "t", {0, 7}, false, {}}};
  response.topics[0].partitions = {{ErrorCode::none, 0, BrokerId{1}, epoch, {}, {}, {}}};
  MetadataCache cache;
  cache.update(response);
  return cache;
}

TEST(ReadReplicas, AreLeftWhenTheirTimeIsOverOrTheClusterHasChanged) {  // K-REP-52
  const auto asked_after = [](const MetadataCache& metadata, Duration time) {
    ReadReplicas replicas;
    replicas.prefer({"t", 0}, BrokerId{2}, LeaderEpoch{4}, Instant{} + 5min);
    replicas.drop_stale(metadata, Instant{} + time);
    return replicas.of({"t", 0});
  };

  EXPECT_EQ(asked_after(cluster_in(LeaderEpoch{4}), 4min), BrokerId{2});
  EXPECT_FALSE(asked_after(cluster_in(LeaderEpoch{4}), 6min));
  EXPECT_FALSE(asked_after(cluster_in(LeaderEpoch{5}), 4min));
  EXPECT_FALSE(asked_after(cluster_in(LeaderEpoch{4}, false), 4min));
}

}  // namespace
}  // namespace logquake::kafka
