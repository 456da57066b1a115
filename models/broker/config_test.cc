#include "models/broker/config.h"

#include <gtest/gtest.h>

namespace logquake::kafka {
namespace {

TEST(BrokerConfig, HasTheDefaultsOfSectionSeven) {
  const auto settings = BrokerConfig{}.to_properties();

  EXPECT_EQ(settings.at("num.partitions"), "1");
  EXPECT_EQ(settings.at("message.max.bytes"), "1048588");
  EXPECT_EQ(settings.at("replica.lag.time.max.ms"), "30000");
  EXPECT_EQ(settings.at("log.flush.interval.messages"), "9223372036854775807");
  EXPECT_EQ(settings.at("log.flush.interval.ms"), "9223372036854775807");
  EXPECT_EQ(settings.at("log.segment.bytes"), "1073741824");
  EXPECT_EQ(settings.at("log.retention.ms"), "604800000");
  EXPECT_EQ(settings.at("offsets.retention.minutes"), "10080");
  EXPECT_EQ(settings.at("fetch.max.bytes"), "57671680");
}

TEST(BrokerConfig, ReadsServerProperties) {
  const auto properties = parse_properties(
      "# a broker\nbroker.id=2\n\nmin.insync.replicas = 2\nlog.retention.hours=1\n");
  ASSERT_TRUE(properties);
  const auto config = BrokerConfig::from(*properties);

  ASSERT_TRUE(config) << to_string(config.error());
  EXPECT_EQ(config->broker_id, BrokerId{2});
  EXPECT_EQ(config->topic_defaults.min_insync_replicas, 2);
  EXPECT_EQ(config->topic_defaults.retention, 1h);
}

TEST(BrokerConfig, TheFinerUnitWins) {
  const auto config =
      BrokerConfig::from({{"log.retention.hours", "1"}, {"log.retention.ms", "5000"}});

  ASSERT_TRUE(config);
  EXPECT_EQ(config->topic_defaults.retention, 5s);
}

TEST(BrokerConfig, PrintsWhatItReads) {
  const auto config = BrokerConfig::from({{"broker.id", "3"}, {"log.roll.ms", "1000"}});
  ASSERT_TRUE(config);

  const auto again = BrokerConfig::from(config->to_properties());

  ASSERT_TRUE(again) << to_string(again.error());
  EXPECT_EQ(*again, *config);
}

TEST(BrokerConfig, SuggestsWhatAMisspeltSettingMeans) {
  const auto config = BrokerConfig::from({{"min.insync.replica", "2"}});

  ASSERT_FALSE(config);
  EXPECT_EQ(config.error().message,
            "min.insync.replica: unknown setting; did you mean "
            "\"min.insync.replicas\"?");
}

TEST(BrokerConfig, ListenersMayHaveAnyNamesAsLongAsTheyArePlain) {
  const auto problems = [](std::string_view text) {
    std::string all;
    for (const auto& problem : check_broker_settings(read_properties(text)).problems)
      all += to_string(problem) + "\n";
    return all;
  };

  EXPECT_EQ(problems("listeners=PLAINTEXT://:9092\nadvertised.listeners=PLAINTEXT://kafka:9092"),
            "");
  EXPECT_EQ(problems("listeners=IN://:9092,OUT://0.0.0.0:29092\n"
                     "listener.security.protocol.map=IN:PLAINTEXT,OUT:PLAINTEXT\n"
                     "inter.broker.listener.name=IN\n"),
            "");
  EXPECT_EQ(problems("listeners=PLAINTEXT://:9092,SSL://:9093"), "");
}

TEST(BrokerConfig, ObeysTheSchedulerWhereNoFlushIntervalIsSet) {
  EXPECT_EQ(BrokerConfig::from({{"log.flush.scheduler.interval.ms", "2000"}})
                ->topic_defaults.flush_interval,
            2s);
  EXPECT_EQ(BrokerConfig::from(
                {{"log.flush.scheduler.interval.ms", "2000"}, {"log.flush.interval.ms", "1000"}})
                ->topic_defaults.flush_interval,
            1s);
}

// Scenarios have them.
TEST(BrokerConfig, TakesNoLimitWhereKafkaWouldNotStart) {
  const auto report = check_broker_settings(read_properties("log.roll.hours=-1"));

  EXPECT_TRUE(report.ok());
  EXPECT_EQ(to_string(report.notices.at(0)),
            "log.roll.hours: Kafka would not start with -1; here it means no limit");
  EXPECT_FALSE(BrokerConfig::from({{"log.roll.hours", "-2"}}));
}

TEST(BrokerConfig, RefusesMorePartitionsThanARunHasRoomFor) {
  EXPECT_TRUE(BrokerConfig::from({{"offsets.topic.num.partitions", "10000"}}));
  EXPECT_EQ(
      BrokerConfig::from({{"offsets.topic.num.partitions", "2000000000"}}).error().message,
      "offsets.topic.num.partitions: logquake supports at most 10000 partitions per topic, found "
      "\"2000000000\"");
}

TEST(TopicConfig, RefusesValuesOutOfBounds) {
  EXPECT_FALSE(TopicConfig{}.with({{"segment.bytes", "13"}}));
  EXPECT_FALSE(TopicConfig{}.with({{"segment.bytes", "many"}}));
  EXPECT_FALSE(TopicConfig{}.with({{"retention.ms", "-2"}}));
  EXPECT_FALSE(TopicConfig{}.with({{"cleanup.policy", "shred"}}));
  EXPECT_FALSE(TopicConfig{}.with({{"min.cleanable.dirty.ratio", "1.5"}}));
  EXPECT_FALSE(TopicConfig{}.with({{"compression.type", "zip"}}));
  EXPECT_TRUE(TopicConfig{}.with({{"cleanup.policy", "compact,delete"}, {"retention.ms", "-1"}}));
}

TEST(TopicConfig, InheritsWhatIsNotOverridden) {
  const auto broker = BrokerConfig::from({{"log.segment.bytes", "4096"}});
  ASSERT_TRUE(broker);

  const auto topic = broker->topic_defaults.with({{"retention.bytes", "1000"}});

  ASSERT_TRUE(topic);
  EXPECT_EQ(topic->segment_bytes, 4096);
  EXPECT_EQ(topic->retention_bytes, 1000);
}

TEST(TopicConfig, ComplainsInKafkasWords) {
  const auto complaint = [](const Properties& overrides) {
    return TopicConfig{}.with(overrides).error().message;
  };

  EXPECT_EQ(complaint({{"retension.ms", "1"}}), "Unknown topic config name: retension.ms");
  EXPECT_EQ(complaint({{"min.insync.replicas", "0"}}),
            "Invalid value 0 for configuration min.insync.replicas: Value must be at least 1");
  EXPECT_EQ(complaint({{"cleanup.policy", "shred"}}),
            "Invalid value shred for configuration cleanup.policy: String must be one of: compact, "
            "delete");
}

}  // namespace
}  // namespace logquake::kafka
