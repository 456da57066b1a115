// Tests the producer under the behaviours of other libraries than the Java client.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "models/client/fake_broker.h"
#include "models/client/producer.h"
#include "models/protocol/init_producer_id.h"
#include "models/protocol/produce.h"
#include "models/protocol/wire/record_batch.h"

namespace logquake::kafka::library_behaviour_test {
namespace {

/// One broker, which answers the next requests with `errors`, and then stores what it gets.
class Library : public ::testing::Test {
 protected:
  Library() {
    cluster_.topics["t"] = {{BrokerId{1}, LeaderEpoch{0}}};
    cluster_.on<InitProducerIdRequest>([](const InitProducerIdRequest&, BrokerId) {
      return InitProducerIdResponse{0, ErrorCode::none, ProducerId{1}, ProducerEpoch{0}};
    });
    cluster_.on<ProduceRequest>([this](const ProduceRequest& request, BrokerId) {
      const auto batch = wire::decode(request.topic_data.at(0).partition_data.at(0).records.view());
      sizes_.push_back(batch->records.size());
      sequences_.push_back(batch->header.base_sequence);
      values_.emplace_back(text_of(*batch->records.front().record.value));
      ProducePartitionResult result{.index = 0, .base_offset = log_end_};
      if (sizes_.size() <= errors_.size()) {
        result.error_code = errors_[sizes_.size() - 1];
      } else {
        log_end_ = log_end_ + std::ssize(batch->records);
      }
      ProduceResponse response;
      response.responses.push_back({"t", {result}});
      return response;
    });
  }

  /// Sends a record each 30 ms, and returns each one's offset, or -1 for a failure.
  std::vector<std::int64_t> send(int count, const std::string& library, Config config) {
    config.insert({{"bootstrap.servers", "broker-1:9092"},
                   {"enable.idempotence", "false"},
                   {"internal.library", library}});
    std::vector<std::int64_t> offsets;
    run_client(simulation_, [&](sim::Node& node) {
      auto producer = Producer::create(node, config).value();
      for (int number = 0; number < count; ++number) {
        producer.send({.topic = "t", .value = to_bytes(std::to_string(number))},
                      [&offsets](const auto& outcome) {
                        offsets.push_back(outcome ? outcome->offset.value() : -1);
                      });
        node.sleep_for(30ms);
      }
      producer.flush();
      finished_ = node.now();
    });
    return offsets;
  }

  sim::Simulation simulation_;
  FakeCluster cluster_{simulation_};
  std::vector<ErrorCode> errors_;
  std::vector<std::size_t> sizes_;  // the records of each request
  std::vector<std::int32_t> sequences_;
  std::vector<std::string> values_;  // the first of each request
  Offset log_end_{0};
  Instant finished_{};
};

TEST_F(Library, LibrdkafkaRetriesARecordTogetherWithTheWaitingOnes) {
  errors_ = {ErrorCode::not_enough_replicas};

  EXPECT_EQ(send(3, "librdkafka", {}), (std::vector<std::int64_t>{0, 1, 2}));
  EXPECT_EQ(sizes_, (std::vector<std::size_t>{1, 3}));
}

TEST_F(Library, JavaRetriesABatchAsItWas) {
  errors_ = {ErrorCode::not_enough_replicas};

  EXPECT_EQ(send(3, "java-4", {}), (std::vector<std::int64_t>{0, 1, 2}));
  EXPECT_EQ(sizes_, (std::vector<std::size_t>{1, 1, 2}));
}

TEST_F(Library, KafkaJsGivesTheSequenceOfAFailedRequestToTheNextRecord) {
  errors_ = {ErrorCode::not_enough_replicas};

  send(2, "kafkajs", {{"enable.idempotence", "true"}});

  EXPECT_EQ(sequences_, (std::vector<std::int32_t>{0, 0, 1}));
  EXPECT_EQ(values_, (std::vector<std::string>{"0", "1", "0"}));
}

TEST_F(Library, LibrdkafkaCountsNoRetryForAFormerLeader) {
  errors_ = {ErrorCode::not_leader_or_follower, ErrorCode::not_leader_or_follower};

  EXPECT_EQ(send(1, "librdkafka", {{"retries", "0"}}), std::vector<std::int64_t>{0});
}

TEST_F(Library, LibrdkafkaCountsARetryForOtherErrors) {
  errors_ = {ErrorCode::not_enough_replicas};

  EXPECT_EQ(send(1, "librdkafka", {{"retries", "0"}}), std::vector<std::int64_t>{-1});
}

TEST_F(Library, FranzGoRetriesAFormerLeaderOnlyAfterNewMetadata) {
  errors_.assign(3, ErrorCode::not_leader_or_follower);

  EXPECT_EQ(send(1, "franz-go", {}), std::vector<std::int64_t>{0});
  EXPECT_GE(finished_, Instant(10s));
}

TEST_F(Library, KafkaPython2LeavesRequestsWithAcks0InItsBuffer) {
  EXPECT_EQ(send(20, "kafka-python-2.1", {{"acks", "0"}}).size(), 20U);
  EXPECT_LT(log_end_, Offset(20));
}

}  // namespace
}  // namespace logquake::kafka::library_behaviour_test
