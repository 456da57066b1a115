// Scripts for the records of a share partition. conformance/kafka compares them with Kafka's.
#include "models/groups/share_partition.h"

#include <gtest/gtest.h>

#include <array>
#include <string>
#include <utility>

#include "models/groups/share_state.h"
#include "sim/base/format.h"

namespace logquake::kafka::share_partition_test {
namespace {

using enum AcknowledgeType;

/// The log has the batches 0-3, 4-7 and 8-11.
class SharedRecords : public ::testing::Test {
 protected:
  /// Returns the ranges with their delivery counts: "0-3:1 ".
  std::string fetch(const std::string& member, std::int64_t most, bool is_exact = false) {
    const auto next = records.next_offset();
    if (!next) return "full";
    Settlements archived;
    std::string text;
    for (const auto& each : records.acquire(
             {member, most, most, is_exact},
             std::span(log).subspan(static_cast<std::size_t>(*next / 4)), now, archived))
      text += format("{}-{}:{} ", each.first_offset, each.last_offset, each.delivery_count);
    return text;
  }

  ErrorCode acknowledge(const std::string& member, std::int64_t first, std::int64_t last,
                        AcknowledgeType type, bool is_stored = true) {
    const auto changes =
        records.acknowledge(member, {{first, last, {std::to_underlying(type)}}}, now);
    if (!changes) return changes.error().code;
    records.end_write(*changes, is_stored);
    return ErrorCode::none;
  }

  std::array<SharePartition::LogBatch, 3> log{{{0, 3}, {4, 7}, {8, 11}}};
  SharePartition records{{}, 0, {}};
  Instant now{};
};

TEST_F(SharedRecords, GoOutInWholeBatchesUnlessTheLimitIsExact) {
  EXPECT_EQ(fetch("a", 1), "0-3:1 ");
  EXPECT_EQ(fetch("b", 1, true), "4-4:1 ");
  EXPECT_EQ(fetch("c", 2, true), "5-6:1 ");
}

TEST_F(SharedRecords, AreAcknowledgedOnlyByTheirHolder) {
  fetch("a", 4);
  EXPECT_EQ(acknowledge("b", 0, 3, accept), ErrorCode::invalid_record_state);
  EXPECT_EQ(acknowledge("a", 0, 5, accept), ErrorCode::invalid_request);
  EXPECT_EQ(acknowledge("a", 0, 3, accept), ErrorCode::none);
  EXPECT_EQ(records.start_offset(), 4);
}

TEST_F(SharedRecords, HoldTheStartOffsetAtTheFirstOpenOne) {
  fetch("a", 4);
  fetch("b", 4);
  acknowledge("b", 4, 7, accept);
  acknowledge("a", 0, 1, reject);
  EXPECT_EQ(records.start_offset(), 2);
  acknowledge("a", 2, 3, accept);
  EXPECT_EQ(records.start_offset(), 8);
}

TEST_F(SharedRecords, ComeAgainWhenTheirLockExpiresUnlessItIsRenewed) {
  fetch("a", 4);
  now += 20s;
  acknowledge("a", 0, 1, renew);
  now += 10s;
  EXPECT_EQ(records.expire_locks(now).size(), 1U);
  EXPECT_EQ(fetch("b", 2), "2-3:2 ");
  EXPECT_EQ(acknowledge("a", 2, 3, accept), ErrorCode::invalid_record_state);
}

TEST_F(SharedRecords, StayLockedAfterAFailedWrite) {
  fetch("a", 4);
  acknowledge("a", 0, 3, accept, false);
  EXPECT_EQ(records.start_offset(), 0);
  EXPECT_EQ(records.next_expiry(), now + 30s);
}

TEST_F(SharedRecords, GoOutAloneBeforeTheyAreArchived) {
  std::string deliveries;
  for (int round = 0; round < 5; ++round) {
    deliveries += fetch("a", 4);
    records.end_write(records.release_all("a"), true);
  }
  EXPECT_EQ(deliveries, "0-3:1 0-3:2 0-3:3 0-1:4 0-0:5 ");
  EXPECT_EQ(records.start_offset(), 1);
}

TEST_F(SharedRecords, WaitWhileAllLocksAreTaken) {
  records.rules.max_locks = 6;
  EXPECT_EQ(fetch("a", 100), "0-7:1 ");
  acknowledge("a", 1, 7, accept);
  EXPECT_EQ(fetch("b", 100), "full");
  acknowledge("a", 0, 0, accept);
  EXPECT_EQ(fetch("b", 100), "8-11:1 ");
}

TEST_F(SharedRecords, BetweenStoredBatchesAreDeliveredByANewLeader) {
  records = {{}, 0, {{4, 7, RecordState::acknowledged, 1}}};
  EXPECT_EQ(fetch("a", 100), "0-3:1 8-11:1 ");
}

TEST_F(SharedRecords, OfAnAbortedTransactionAreSkipped) {
  log[1].is_aborted = true;
  EXPECT_EQ(fetch("a", 100), "0-3:1 8-11:1 ");
}

TEST(StoredShareState, IgnoresTheStartOfALateWriteAndFencesAnOldLeader) {
  ShareState state;
  ASSERT_EQ(state.apply(InitializeState{.state_epoch = 1}), ErrorCode::none);
  const auto write = [&state](std::int32_t epoch, std::int64_t start) {
    return state.apply(
        WriteState{.state_epoch = 1, .leader_epoch = LeaderEpoch(epoch), .start_offset = start},
        false);
  };
  EXPECT_EQ(write(0, 8), ErrorCode::none);
  EXPECT_EQ(write(0, 4), ErrorCode::none);
  EXPECT_EQ(state.start_offset, 8);
  EXPECT_EQ(state.apply(ReadState{.leader_epoch = LeaderEpoch(1)}), ErrorCode::none);
  EXPECT_EQ(write(0, 12), ErrorCode::fenced_leader_epoch);
}

}  // namespace
}  // namespace logquake::kafka::share_partition_test
