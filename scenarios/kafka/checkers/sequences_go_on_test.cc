#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "models/broker/storage_facts.h"
#include "scenarios/kafka/checkers/checkers.h"

namespace logquake::scenario {
namespace {

using testing::Clauses;
using testing::Witness;

/// Two records of producer 5.
kafka::BatchAppended numbered(int offset, int sequence, std::int16_t epoch = 1,
                              bool as_leader = true) {
  return {.partition = {"t", 0},
          .broker = kafka::BrokerId(1),
          .as_leader = as_leader,
          .base_offset = kafka::Offset(offset),
          .last_offset = kafka::Offset(offset + 1),
          .producer_id = kafka::ProducerId(5),
          .producer_epoch = kafka::ProducerEpoch(epoch),
          .base_sequence = sequence};
}

/// What is broken where the broker has copied sequences 0 to 3, and then all this happens.
template <class... Facts>
Clauses broken_after_two_copies(const Facts&... facts) {
  Witness witness(sequences_go_on(24h));
  witness.state(numbered(0, 0, 1, false)).state(numbered(2, 2, 1, false));
  (witness.state(facts), ...);
  return witness.broken();
}

TEST(SequencesGoOn, WithoutAGap) {  // K-INV-42
  EXPECT_EQ(broken_after_two_copies(numbered(4, 4)), Clauses{});
  EXPECT_EQ(broken_after_two_copies(numbered(4, 6)), Clauses{"K-INV-42"});
  EXPECT_EQ(broken_after_two_copies(numbered(4, 0, 2)), Clauses{});
  EXPECT_EQ(broken_after_two_copies(numbered(4, 4, 2)), Clauses{"K-INV-42"});
}

TEST(SequencesGoOn, ForANewLeaderKnowsWhatItHasCopied) {  // K-INV-19
  EXPECT_EQ(broken_after_two_copies(numbered(4, 2)), Clauses{"K-INV-19"});
  EXPECT_EQ(broken_after_two_copies(numbered(4, 4, 0)), Clauses{"K-INV-19"});
}

TEST(SequencesGoOn, FromWhatIsLeftOfALogThatWasCut) {  // K-INV-19, K-LOG-48
  const kafka::LogTruncated cut{
      .partition = {"t", 0}, .broker = kafka::BrokerId(1), .to = kafka::Offset(2)};

  EXPECT_EQ(broken_after_two_copies(cut, numbered(2, 2)), Clauses{});
  EXPECT_EQ(broken_after_two_copies(cut, numbered(2, 4)), Clauses{"K-INV-42"});
}

TEST(SequencesGoOn, AnyhowWhereRetentionTookTheLastBatch) {  // K-LOG-43
  const kafka::LogStartMoved retired{
      .partition = {"t", 0}, .broker = kafka::BrokerId(1), .log_start = kafka::Offset(4)};

  EXPECT_EQ(broken_after_two_copies(retired, numbered(4, 9)), Clauses{});
}

}  // namespace
}  // namespace logquake::scenario
