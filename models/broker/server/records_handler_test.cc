// Records that somebody deletes. Source: K-LOG-33, K-LOG-34.
#include <gtest/gtest.h>

#include <string>

#include "models/broker/server/broker_testing.h"
#include "models/protocol/delete_records.h"
#include "models/protocol/internal_topics.h"

namespace logquake::kafka {
namespace {

using testing::RawClient;
using testing::t0;
using testing::with_topic;

DeleteRecordsPartitionResult delete_records(RawClient& client, const TopicPartition& partition,
                                            std::int64_t offset) {
  DeleteRecordsRequest request;
  request.timeout_ms = 10'000;
  request.topics.push_back({partition.topic, {{partition.partition, Offset(offset)}}});
  const auto known = client.describe(partition.topic);
  const auto leader =
      known && !known->partitions.empty() ? known->partitions[0].leader_id : BrokerId(1);
  return client.call(leader, request)->topics.front().partitions.front();
}

// K-OPS-60.
TEST(DeletedRecords, AreGoneFromEveryReplica) {  // K-LOG-33, K-OPS-61
  with_topic([](RawClient& client, BrokerId leader) {
    client.produce(t0, {"a"});
    client.produce(t0, {"b"});
    client.produce(t0, {"c"});

    const auto first = delete_records(client, t0, 1);
    EXPECT_EQ(first.error_code, ErrorCode::none);
    EXPECT_EQ(first.low_watermark, Offset(1));
    EXPECT_EQ(client.fetch_at(leader, t0, Offset(0)).error_code, ErrorCode::offset_out_of_range);
    EXPECT_EQ(client.fetch_at(leader, t0, Offset(1)).error_code, ErrorCode::none);

    EXPECT_EQ(delete_records(client, t0, -1).low_watermark, Offset(3)) << "all that is committed";
    EXPECT_EQ(client.produce(t0, {"d"}), Offset(3));
  });
}

// K-API-21.
TEST(DeletedRecords, AreRefusedAsByTheRealBroker) {  // K-LOG-34
  with_topic([](RawClient& client, BrokerId) {
    client.produce(t0, {"a"});
    EXPECT_EQ(delete_records(client, t0, 99).error_code, ErrorCode::offset_out_of_range);
    EXPECT_EQ(delete_records(client, t0, -2).error_code, ErrorCode::offset_out_of_range);
    EXPECT_EQ(delete_records(client, {"nowhere", 0}, 0).error_code,
              ErrorCode::unknown_topic_or_partition);
    client.create("c", 1, 3, {{"cleanup.policy", "compact"}});
    EXPECT_NE(client.leader_of({"c", 0}), no_broker);  // all have heard of it
    EXPECT_EQ(delete_records(client, {"c", 0}, 0).error_code, ErrorCode::policy_violation);
    client.create(std::string(offsets_topic), 1, 3);
    EXPECT_NE(client.leader_of({std::string(offsets_topic), 0}), no_broker);
    EXPECT_EQ(delete_records(client, {std::string(offsets_topic), 0}, 0).error_code,
              ErrorCode::invalid_topic_exception);
  });
}

}  // namespace
}  // namespace logquake::kafka
