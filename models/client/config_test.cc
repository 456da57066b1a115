#include "models/client/config.h"

#include <gtest/gtest.h>

namespace logquake::kafka {
namespace {

Config with(Config extra) {
  extra.emplace("bootstrap.servers", "broker-1:9092, broker-2:9092");
  return extra;
}

std::string producer_complaint(Config extra) {
  const auto config = parse_producer_config(with(std::move(extra)));
  return config ? "" : config.error().message;
}

std::string consumer_complaint(Config extra) {
  const auto config = parse_consumer_config(with(std::move(extra)));
  return config ? "" : config.error().message;
}

TEST(ProducerConfigs, HaveTheDefaultsOfThreeSeven) {
  const auto config = parse_producer_config(with({})).value();

  EXPECT_EQ(config.client.bootstrap_servers,
            (std::vector<sim::Address>{{"broker-1", 9092}, {"broker-2", 9092}}));
  EXPECT_EQ(config.acks, -1);
  EXPECT_TRUE(config.enable_idempotence);
  EXPECT_EQ(config.retries, 2147483647);
  EXPECT_EQ(config.batch_size, 16384);
  EXPECT_EQ(config.linger, 0ms);
  EXPECT_EQ(config.delivery_timeout, 120s);
}

Outcome<ConsumerConfig> with_reset(const std::string& reset, const std::string& library) {
  return parse_consumer_config(with({{"auto.offset.reset", reset}, {"internal.library", library}}));
}

TEST(ConsumerConfigs, ResetByADurationSinceKafka4) {  // K-CON-14
  EXPECT_EQ(with_reset("by_duration:PT1H", "java-4")->auto_offset_reset, OffsetReset::by_duration);
  EXPECT_EQ(with_reset("by_duration:P1DT2H3M4S", "java-4")->reset_duration, 26h + 3min + 4s);
  EXPECT_FALSE(with_reset("by_duration:PT1H", "java-3").ok());
  for (const auto* wrong : {"by_duration", "by_duration:P", "by_duration:PT", "by_duration:1h",
                            "by_duration:P1M", "by_duration:PT-1H", "by_duration:PT1S1H"})
    EXPECT_FALSE(with_reset(wrong, "java-4").ok()) << wrong;
}

TEST(ProducerConfigs, ComplainInKafkasWords) {
  EXPECT_EQ(producer_complaint({{"linger.ms", "soon"}}),
            "Invalid value soon for configuration linger.ms: Not a number of type LONG");
  EXPECT_EQ(producer_complaint({{"retries", "-1"}}),
            "Invalid value -1 for configuration retries: Value must be at least 0");
  EXPECT_EQ(producer_complaint({{"acks", "2"}}),
            "Invalid value 2 for configuration acks: String must be one of: all, -1, 0, 1");
  EXPECT_EQ(producer_complaint({{"enable.idempotence", "yes"}}),
            "Invalid value yes for configuration enable.idempotence: Expected value to be either "
            "true or false");
  EXPECT_EQ(producer_complaint({{"batch.size", "99999999999"}}),
            "Invalid value 99999999999 for configuration batch.size: Not a number of type INT");
  EXPECT_EQ(parse_producer_config({}).error().message,
            "Missing required configuration \"bootstrap.servers\" which has no default value.");
  EXPECT_EQ(parse_producer_config({{"bootstrap.servers", "nowhere"}}).error().message,
            "Invalid url in bootstrap.servers: nowhere");
}

// K-PRD-20.
TEST(ProducerConfigs, ConflictsSwitchIdempotenceOffUnlessItWasAskedFor) {
  EXPECT_FALSE(parse_producer_config(with({{"acks", "1"}}))->enable_idempotence);
  EXPECT_EQ(producer_complaint({{"acks", "1"}, {"enable.idempotence", "true"}}),
            "Must set acks to all in order to use the idempotent producer. Otherwise we cannot "
            "guarantee idempotence.");
  EXPECT_EQ(producer_complaint(
                {{"max.in.flight.requests.per.connection", "6"}, {"enable.idempotence", "true"}}),
            "Must set max.in.flight.requests.per.connection to at most 5 to use the idempotent "
            "producer.");
}

TEST(ProducerConfigs, DeliveryTimeoutCoversLingerAndRequest) {
  EXPECT_EQ(producer_complaint({{"delivery.timeout.ms", "1000"}}),
            "delivery.timeout.ms should be equal to or larger than linger.ms + request.timeout.ms");
  EXPECT_EQ(parse_producer_config(with({{"linger.ms", "100000"}}))->delivery_timeout, 130s);
}

TEST(ProducerConfigs, WhatIsNotModelledIsRefusedByName) {
  EXPECT_EQ(producer_complaint({{"interceptor.classes", "t"}})
                .find("interceptor.classes: interceptors are not modelled"),
            0U);
}

TEST(ProducerConfigs, UnknownNamesAreListedNotRefused) {
  EXPECT_EQ(unknown_producer_settings(with({{"acks", "1"}, {"acksss", "1"}})),
            std::vector<std::string>{"acksss"});
}

TEST(ConsumerConfigs, HaveTheDefaultsOfThreeSeven) {
  const auto config = parse_consumer_config(with({{"group.id", "g"}})).value();

  EXPECT_EQ(config.session_timeout, 45s);
  EXPECT_EQ(config.auto_offset_reset, OffsetReset::latest);
  EXPECT_TRUE(config.enable_auto_commit);
  EXPECT_EQ(config.max_poll_records, 500);
  EXPECT_FALSE(parse_consumer_config(with({}))->enable_auto_commit)
      << "without a group there is nothing to commit to";
}

TEST(ConsumerConfigs, ComplainInKafkasWords) {
  EXPECT_EQ(consumer_complaint({{"group.id", "g"}, {"auto.offset.reset", "newest"}}),
            "Invalid value newest for configuration auto.offset.reset: String must be one of: "
            "latest, earliest, none");
  EXPECT_EQ(consumer_complaint({{"group.id", "g"}, {"heartbeat.interval.ms", "45000"}}),
            "Heartbeat must be set lower than the session timeout");
  EXPECT_EQ(consumer_complaint({{"group.id", "g"}, {"isolation.level", "read_commited"}}),
            "Invalid value read_commited for configuration isolation.level: String must be one of: "
            "read_committed, read_uncommitted");
  EXPECT_EQ(consumer_complaint({{"enable.auto.commit", "true"}}),
            "enable.auto.commit cannot be set to true when default group id (null) is used.");
}

TEST(ConsumerConfigs, LeaveTheSessionToTheBrokerWithTheConsumerProtocol) {  // K-CON-15
  Config config{{"bootstrap.servers", "b:9092"}, {"group.protocol", "CONSUMER"}};
  EXPECT_TRUE(parse_consumer_config(config).value().uses_consumer_protocol);
  config["session.timeout.ms"] = "45000";
  EXPECT_TRUE(parse_consumer_config(config).is(ErrorCode::invalid_config));
}

TEST(ConsumerConfigs, TakeAssignorsByEitherOfTheirNames) {
  const auto assignors = [](const char* strategy) {
    return parse_consumer_config(
               with({{"group.id", "g"}, {"partition.assignment.strategy", strategy}}))
        ->assignors;
  };
  EXPECT_EQ(assignors("cooperative-sticky"), std::vector<std::string>{"cooperative-sticky"});
  EXPECT_EQ(assignors("class org.apache.kafka.clients.consumer.StickyAssignor, roundrobin"),
            (std::vector<std::string>{"sticky", "roundrobin"}));
  EXPECT_EQ(
      consumer_complaint({{"partition.assignment.strategy", "cooperative"}}),
      "partition.assignment.strategy: no such assignor comes with Kafka: \"cooperative\"; did "
      "you mean \"cooperative-sticky\"?");
  EXPECT_EQ(consumer_complaint({{"partition.assignment.strategy", "range,range"}}),
            "partition.assignment.strategy: \"range\" is there twice");
}

TEST(ProducerConfigs, TakePartitionersOfKafkaAndLibrdkafka) {
  const auto partitioning = [](const char* name) {
    return parse_producer_config(with({{"partitioner.class", name}}))->partitioning;
  };
  EXPECT_EQ(partitioning("org.apache.kafka.clients.producer.RoundRobinPartitioner"),
            Partitioning::round_robin);
  EXPECT_EQ(partitioning("consistent_random"), Partitioning::consistent_random);
  EXPECT_EQ(producer_complaint({{"partitioner.class", "consistant"}}),
            "partitioner.class: no such partitioner is modelled: \"consistant\"; did you mean "
            "\"consistent\"?");
}

}  // namespace
}  // namespace logquake::kafka
