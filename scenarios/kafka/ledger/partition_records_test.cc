#include "scenarios/kafka/ledger/partition_records.h"

#include <gtest/gtest.h>

#include "models/protocol/wire/record_batch.h"

namespace logquake::scenario::ledger {
namespace {

/// Three batches of one record each, of which only the last is answered.
std::int64_t acknowledged_by_the_last_answer_to(
    kafka::ProducerId producer, const std::vector<std::int32_t>& offsets = {0, 1, 2},
    const std::vector<std::int32_t>& epochs = {0, 0, 0}) {
  PartitionRecords records(0, {"orders", 0});
  auto epoch = epochs.begin();
  for (const auto offset : offsets) {
    kafka::wire::RecordBatch batch;
    batch.header.producer_id = producer;
    batch.header.record_count = 1;
    batch.records.emplace_back();
    const auto bytes = kafka::wire::encode(batch).value();
    kafka::BatchAppended appended;
    appended.base_offset = kafka::Offset(offset);
    appended.epoch = kafka::LeaderEpoch(*epoch++);
    appended.producer_id = producer;
    appended.producer_epoch = kafka::ProducerEpoch(0);
    appended.base_sequence = offset;
    appended.bytes = bytes;
    records.append(appended, {}, false);
  }
  records.acknowledge_batch(offsets.back(), -1);
  return records.acknowledged;
}

TEST(PartitionRecords, TakeAnAnswerToAnIdempotentProducerForItsEarlierBatchesToo) {
  EXPECT_EQ(acknowledged_by_the_last_answer_to(kafka::ProducerId(7)), 3);
  EXPECT_EQ(acknowledged_by_the_last_answer_to(kafka::no_producer_id), 1);
}

TEST(PartitionRecords, DoNotAcknowledgeTheTruncatedTailOfAFormerLeader) {
  EXPECT_EQ(acknowledged_by_the_last_answer_to(kafka::ProducerId(7), {0, 1, 0}), 1);
}

TEST(PartitionRecords, DoNotAcknowledgeWhatADeposedLeaderAppendsLate) {
  EXPECT_EQ(acknowledged_by_the_last_answer_to(kafka::ProducerId(7), {0, 0, 1}, {1, 0, 1}), 1);
  EXPECT_EQ(acknowledged_by_the_last_answer_to(kafka::ProducerId(7), {0, 0, 1}, {0, 1, 1}), 2);
}

}  // namespace
}  // namespace logquake::scenario::ledger
