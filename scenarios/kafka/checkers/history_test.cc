#include <gtest/gtest.h>

#include <initializer_list>
#include <utility>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "models/broker/request_faults.h"
#include "models/client/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/workloads/final_read.h"

namespace logquake::scenario::history_test {
namespace {

/// Records are their values, under the key 1 unless told otherwise.
class History : public ::testing::Test {
 protected:
  using Clauses = testing::Clauses;
  using Offset = kafka::Offset;

  void send(int value, int key = 1) {
    witness.state(kafka::client::RecordSent{"p", 1, value, partition, key, value});
  }
  void write(int offset, int value, std::int16_t acks = -1, int key = 1) {
    send(value, key);
    witness.state(kafka::BatchAppended{.partition = {"t", 0},
                                       .broker = leader,
                                       .as_leader = true,
                                       .base_offset = Offset(offset),
                                       .last_offset = Offset(offset)});
    witness.state(
        kafka::ProduceAcknowledged{{"t", 0}, leader, {}, Offset(offset), Offset(offset), acks});
    witness.state(kafka::client::RecordAcknowledged{"p", 1, value, partition, Offset(offset), acks,
                                                    true, key, value});
  }
  void place(const std::string& reader, int offset, std::string why) {
    witness.on(reader).state(
        kafka::client::PositionSet{reader, "", partition, Offset(offset), std::move(why)});
  }
  void read(const std::string& reader, int offset, int value) {
    witness.on(reader).state(
        kafka::client::RecordDelivered{reader, "", 1, partition, Offset(offset), {}, 1, value});
  }
  /// Offsets and values.
  testing::Witness& find(std::initializer_list<std::pair<int, int>> records, int end) {
    for (const auto& [offset, value] : records) read(std::string(final_reader), offset, value);
    return witness.state(PartitionRead{{"t", 0}, Offset(end)}).end();
  }

  const kafka::TopicPartition partition{"t", 0};
  const kafka::BrokerId leader{1};
  testing::Witness witness{client_history()};
};

TEST_F(History, HoldsWhereEverythingIsWhereItWasPromised) {
  write(0, 10);
  write(1, 11);
  read("consumer-1", 0, 10);
  read("consumer-1", 1, 11);

  EXPECT_EQ(find({{0, 10}, {1, 11}}, 2).told(), "");
  EXPECT_TRUE(witness.excused().empty());
  EXPECT_TRUE(witness.unknowns().empty());
}

TEST_F(History, SaysNothingOfARunInWhichNothingWasRead) {
  EXPECT_EQ(find({}, 0).unknowns().size(), 1U);
}

TEST_F(History, FindsAnotherRecordAtAPromisedOffset) {  // K-INV-43
  write(0, 10);
  EXPECT_EQ(find({{0, 99}}, 1).broken(), Clauses{"K-ANO-1"});
}

TEST_F(History, AllowsOneResetAfterAnInjectedOffsetOutOfRange) {
  place("consumer-1", 5, "committed");
  witness.state(kafka::RequestFailed{.client = "consumer-1",
                                     .error = kafka::ErrorCode::offset_out_of_range,
                                     .partitions = {{"t", 0}}});
  place("consumer-1", 7, "latest");
  EXPECT_EQ(witness.told(), "");
  place("consumer-1", 9, "latest");
  EXPECT_EQ(witness.broken(), Clauses{"K-INV-69"});
}

TEST_F(History, AllowsNoResetForAnotherClientPartitionOrInjectedError) {
  using enum kafka::ErrorCode;
  place("consumer-1", 5, "committed");
  witness.state(kafka::RequestFailed{
      .client = "consumer-2", .error = offset_out_of_range, .partitions = {{"t", 0}}});
  witness.state(kafka::RequestFailed{
      .client = "consumer-1", .error = offset_out_of_range, .partitions = {{"t", 1}}});
  witness.state(kafka::RequestFailed{
      .client = "consumer-1", .error = not_leader_or_follower, .partitions = {{"t", 0}}});
  place("consumer-1", 7, "latest");
  EXPECT_EQ(witness.broken(), Clauses{"K-INV-69"});
}

TEST_F(History, FindsALostWrite) {
  write(0, 10);
  write(1, 11);
  EXPECT_EQ(find({{1, 11}}, 2).broken(), Clauses{"K-ANO-3"});
}

TEST_F(History, FindsAWriteBeyondTheEnd) {
  write(0, 10);
  write(1, 11);
  EXPECT_EQ(find({{0, 10}}, 1).broken(), Clauses{"K-ANO-4"});
}

TEST_F(History, AllowsWhatOnlyItsLeaderHadToBeLost) {
  write(0, 10, 1);
  EXPECT_EQ(find({{0, 99}}, 1).told(), "");
  EXPECT_EQ(witness.excused(), Clauses{"K-REP-26"});
}

TEST_F(History, AllowsWhatAnUncleanElectionTookAndNothingAfterIt) {
  const kafka::BrokerId heir(2);
  write(0, 10);
  witness.state(kafka::LeaderElected{{"t", 0}, heir, kafka::LeaderEpoch(1), {heir}, {}, true});
  witness.state(kafka::BecameLeader{{"t", 0}, heir, kafka::LeaderEpoch(1), {heir}});
  write(1, 11);

  EXPECT_EQ(find({{0, 99}}, 1).broken(), Clauses{"K-ANO-4"});
  EXPECT_EQ(witness.excused(), Clauses{"K-REP-41"});
}

TEST_F(History, AllowsWhatLiesBelowTheStart) {
  write(0, 10);
  write(1, 11);
  witness.state(
      kafka::LogStartMoved{.partition = {"t", 0}, .broker = leader, .log_start = Offset(1)});
  EXPECT_EQ(find({{1, 11}}, 2).told(), "");
}

TEST_F(History, LetsCompactionTakeAllButTheNewestOfAKey) {  // K-INV-21
  write(0, 10);
  write(1, 11, -1, 2);
  write(2, 12);
  witness.state(kafka::LogCleaned{.partition = {"t", 0}});

  EXPECT_TRUE(find({{2, 12}}, 3).told().ends_with("starting at offset 1\n")) << witness.told();
}

TEST_F(History, FindsARecordThatWasRefused) {
  send(10);
  send(11);
  witness.state(kafka::client::RecordFailed{"p", 1, 10, partition, {}, true});
  witness.state(kafka::client::RecordFailed{"p", 1, 11, partition, {}, false});

  EXPECT_TRUE(
      find({{0, 10}, {1, 11}}, 2).told().starts_with("K-ANO-14: t-0: the record at offset 1"));
}

TEST_F(History, FindsASendThatLandsBeforeAnAcknowledgedOne) {
  write(5, 10);
  write(4, 11);
  EXPECT_EQ(witness.broken(), Clauses{"K-ANO-11"});
}

TEST_F(History, FindsAPollThatSkipsWhatIsThere) {
  place("consumer-1", 0, "committed");
  read("consumer-1", 1, 11);
  read("consumer-1", 3, 13);

  EXPECT_TRUE(find({{1, 11}, {2, 12}, {3, 13}}, 4).told().ends_with("starting at offset 2\n"));
  EXPECT_EQ(witness.broken(), Clauses{"K-ANO-7"});
}

TEST_F(History, FindsAPollThatGoesBackByItself) {  // K-CON-12
  read("consumer-1", 4, 14);
  place("consumer-1", 3, "seek");
  read("consumer-1", 3, 13);
  EXPECT_EQ(witness.told(), "");

  read("consumer-1", 3, 13);
  EXPECT_EQ(witness.broken(), Clauses{"K-INV-66"});
}

TEST_F(History, FindsAResetOfAPositionThatTheLogStillHas) {
  place("consumer-1", 0, "earliest");
  witness.state(
      kafka::LogStartMoved{.partition = {"t", 0}, .broker = leader, .log_start = Offset(3)});
  place("consumer-1", 3, "earliest");
  EXPECT_EQ(witness.told(), "");

  place("consumer-1", 9, "latest");
  EXPECT_EQ(witness.broken(), Clauses{"K-INV-69"});
}

}  // namespace
}  // namespace logquake::scenario::history_test
