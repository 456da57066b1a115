#include "scenarios/kafka/views/topic_identity.h"

#include <gtest/gtest.h>

#include "scenarios/kafka/views/doomed_topics.h"
#include "scenarios/kafka/views/kafka_losses.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

template <class Fact>
sim::TraceEvent topic_event(const Fact& fact) {
  return {.type = &sim::fact_type<Fact>, .fact = &fact};
}

TEST(TopicIdentity, ErasesOnlyThePartitionsOfTheEndedTopic) {
  using ByName = std::map<kafka::TopicPartition, int>;
  using ByEpoch = std::map<std::tuple<kafka::TopicPartition, int>, int>;
  using ByGroup = std::map<std::pair<std::string, kafka::TopicPartition>, int>;
  ByName names{{{"orders", 0}, 1}, {{"orders", 1}, 2}, {{"orders-1", 0}, 3}, {{"orders2", 0}, 4}};
  ByEpoch epochs{{{{"orders", 1}, 7}, 1}, {{{"orders-1", 0}, 7}, 2}};
  ByGroup groups{{{"g", {"orders", 0}}, 1}, {{"orders", {"payments", 0}}, 2}};
  const kafka::TopicDeleted deleted{.topic = "orders"};

  const auto ended = TopicIncarnation::ended_at(topic_event(deleted));
  ASSERT_TRUE(ended.has_value());
  ended->erase_from(names, epochs);
  ended->erase_from<1>(groups);

  EXPECT_EQ(names, (ByName{{{"orders-1", 0}, 3}, {{"orders2", 0}, 4}}));
  EXPECT_EQ(epochs, (ByEpoch{{{{"orders-1", 0}, 7}, 2}}));
  EXPECT_EQ(groups, (ByGroup{{{"orders", {"payments", 0}}, 2}}));
}

TEST(TopicIdentity, KeepsATopicUntilItsDeletionIsComplete) {
  const kafka::DeletionOrdered ordered{.topic = "orders-1"};
  EXPECT_FALSE(TopicIncarnation::ended_at(topic_event(ordered)).has_value());
  DoomedTopics topics;

  topics.on_fact(topic_event(ordered));
  topics.on_fact(topic_event(kafka::TopicDeleted{.topic = "orders"}));
  EXPECT_TRUE(topics.has_partition({"orders-1", 0}));
  EXPECT_FALSE(topics.has_partition({"orders", 1}));

  topics.on_fact(topic_event(kafka::TopicDeleted{.topic = "orders-1"}));
  EXPECT_FALSE(topics.has_partition({"orders-1", 0})) << "the name now means another topic";
  EXPECT_TRUE(topics.ever_had("orders-1"));
}

TEST(TopicIdentity, ALossExcusesNeitherASimilarlyNamedTopicNorTheNextIncarnation) {
  KafkaLosses losses;
  const auto feed = [&losses](const auto& fact) { losses.on_fact(topic_event(fact)); };
  const kafka::BrokerId broker(1);
  feed(kafka::BatchAppended{.partition = {"orders", 1}, .broker = broker});
  feed(sim::NodeLostPower{.node = "broker-1"});
  feed(kafka::LogLoaded{.broker = broker, .partition = {"orders", 1}});
  feed(kafka::BecameLeader{
      .partition = {"orders", 1}, .leader = broker, .epoch = kafka::LeaderEpoch(1)});
  EXPECT_TRUE(losses.grant_at({"orders", 1}, 0));

  feed(kafka::BecameLeader{.partition = {"orders-1", 0}, .leader = broker});
  EXPECT_FALSE(losses.grant_in({"orders-1"})) << "the topic, which has lost nothing";

  feed(kafka::TopicDeleted{.topic = "orders-1"});
  EXPECT_TRUE(losses.grant_in({"orders"}));
  feed(kafka::TopicDeleted{.topic = "orders"});
  EXPECT_FALSE(losses.grant_in({"orders"}));
}

}  // namespace
}  // namespace logquake::scenario
