#include "scenarios/real_kafka/world/idle_shares.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <vector>

namespace logquake::scenario::real {
namespace {

class IdleShareSession : public ::testing::Test {
 protected:
  using Offsets = std::vector<std::int64_t>;

  IdleShareSession() {
    auto cluster = std::make_shared<ClusterState>(false);
    cluster->topics["jobs"] = {};
    traffic_.cluster = cluster;
    fetch({}, {.topics = {{.partitions = {{}}}}});
  }

  void append(std::int64_t offset) {
    traffic_.logs[kafka::TopicPartition{"jobs", 0}].batches.emplace(offset, 0U);
  }

  /// Returns the offsets that are reported as withheld.
  Offsets fetch(const kafka::ShareFetchPartition& answer = {},
                const kafka::ShareFetchRequest& request = {.share_session_epoch = 1}) {
    kafka::ShareFetchResponse response;
    response.responses.emplace_back().partitions.push_back(answer);
    Offsets offsets;
    for (const auto& fact : idle_.on_fetch(request, response, traffic_))
      offsets.push_back(fact.offset);
    return offsets;
  }

  BrokerTraffic traffic_;
  IdleShares idle_;
};

TEST_F(IdleShareSession, ReportsABatchOnceAndOnlyForAFetchThatBeganAfterIt) {
  append(4);

  EXPECT_EQ(fetch(), Offsets());
  EXPECT_EQ(fetch(), Offsets{4});
  EXPECT_EQ(fetch(), Offsets());
}

TEST_F(IdleShareSession, TakesNoErrorForASkip) {
  append(4);
  fetch();

  EXPECT_EQ(fetch({.error_code = kafka::ErrorCode::not_leader_or_follower}), Offsets());
  EXPECT_EQ(fetch(), Offsets{4});
}

TEST_F(IdleShareSession, IgnoresAPartitionThatHasDeliveredARecord) {
  append(4);
  fetch({.acquired_records = {{4, 4, 1}}});

  EXPECT_EQ(fetch(), Offsets());
}

TEST_F(IdleShareSession, IgnoresAPartitionThatHasLeftTheSession) {
  append(4);
  fetch();

  EXPECT_EQ(fetch({}, {.share_session_epoch = 1, .forgotten_topics = {{.partitions = {0}}}}),
            Offsets());
}

}  // namespace
}  // namespace logquake::scenario::real
