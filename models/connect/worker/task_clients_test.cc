#include "models/connect/worker/task_clients.h"

#include <gtest/gtest.h>

namespace logquake::connect {
namespace {

/// The clients of task 0 of "src" on a worker with these further settings.
struct Given {
  WorkerConfig worker;
  std::vector<sim::Address> bootstrap{{"broker-1", 9092}, {"broker-2", 9092}};
  TaskId id{"src", 0};
  Properties connector;

  Given(std::string_view more, Properties connector_config)
      : connector(std::move(connector_config)) {
    const std::string text =
        "bootstrap.servers=localhost:9092\ngroup.id=g\noffset.storage.topic=o\n"
        "config.storage.topic=c\nstatus.storage.topic=s\n"
        "key.converter=org.apache.kafka.connect.storage.StringConverter\n"
        "value.converter=org.apache.kafka.connect.json.JsonConverter\n"
        "value.converter.schemas.enable=false\n";
    worker = WorkerConfig::from(text + std::string(more)).value();
  }
  TaskClients clients() const { return {worker, bootstrap, id, connector}; }
};

// C-SRC-2.
TEST(TaskClients, LetTheConnectorOverruleTheWorkerAndItTheFramework) {
  const Given given("producer.linger.ms=5\nproducer.acks=1\nproducer.retries=7\n",
                    {{"producer.override.retries", "9"}, {"consumer.override.retries", "11"}});

  const auto producer = given.clients().producer();

  EXPECT_EQ(producer.at("max.in.flight.requests.per.connection"), "1");
  EXPECT_EQ(producer.at("acks"), "1");
  EXPECT_EQ(producer.at("linger.ms"), "5");
  EXPECT_EQ(producer.at("retries"), "9");
  EXPECT_EQ(producer.at("client.id"), "connector-producer-src-0");
  EXPECT_EQ(producer.at("bootstrap.servers"), "broker-1:9092,broker-2:9092");
}

// C-OFF-5.
TEST(TaskClients, ReadInTheConnectorsOwnGroupFromTheBeginning) {
  const Given given("", {{"consumer.override.max.poll.records", "3"}});

  const auto consumer = given.clients().consumer();

  EXPECT_EQ(consumer.at("group.id"), "connect-src");
  EXPECT_EQ(consumer.at("auto.offset.reset"), "earliest");
  EXPECT_EQ(consumer.at("max.poll.records"), "3");
}

// C-CNV-11: the worker's "schemas.enable=false" belongs to the worker's converter.
TEST(TaskClients, ForgetTheWorkersConverterSettingsWhereTheConnectorNamesAClass) {
  const auto written = [](const Given& given) {
    Converter converter = given.clients().converters().value().value;
    return std::string(text_of(*converter.from_connect(nullptr, Value(std::int64_t{1})).value()));
  };

  EXPECT_EQ(written({"", {}}), "1");
  EXPECT_EQ(written({"", {{"value.converter", "org.apache.kafka.connect.json.JsonConverter"}}}),
            R"({"schema":null,"payload":1})");
}

// C-SRC-9.
TEST(TaskClients, MakeTopicsOnlyWhereTheConnectorSaysHowAndTheWorkerAllowsIt) {
  const Properties wanted{{"topic.creation.default.partitions", "4"},
                          {"topic.creation.default.replication.factor", "2"},
                          {"topic.creation.default.cleanup.policy", "compact"}};

  const auto made = Given("", wanted).clients().topic_creation().value();
  ASSERT_TRUE(made.has_value());
  EXPECT_EQ(made->partitions, 4);
  EXPECT_EQ(made->replication, 2);
  EXPECT_EQ(made->configs, (std::map<std::string, std::string>{{"cleanup.policy", "compact"}}));
  EXPECT_EQ(made->admin.at("client.id"), "connector-adminclient-src-0");

  EXPECT_FALSE(Given("", {}).clients().topic_creation().value().has_value());
  EXPECT_FALSE(Given("topic.creation.enable=false\n", wanted)
                   .clients()
                   .topic_creation()
                   .value()
                   .has_value());
  EXPECT_TRUE(Given("", {{"topic.creation.default.partitions", "4"}})
                  .clients()
                  .topic_creation()
                  .is(ErrorCode::config));
}

TEST(TaskClients, MakeATopicByItsFirstMatchingGroup) {  // C-SRC-9
  const auto made = Given("", {{"topic.creation.default.partitions", "4"},
                               {"topic.creation.default.replication.factor", "2"},
                               {"topic.creation.groups", "big"},
                               {"topic.creation.big.include", "a.*"},
                               {"topic.creation.big.exclude", "ab"},
                               {"topic.creation.big.partitions", "9"},
                               {"topic.creation.big.retention.ms", "5"}})
                        .clients()
                        .topic_creation()
                        .value()
                        .value();

  EXPECT_EQ(made.rule_for("aa").partitions, 9);
  EXPECT_EQ(made.rule_for("aa").replication, 2);
  EXPECT_EQ(made.rule_for("aa").configs, (Properties{{"retention.ms", "5"}}));
  EXPECT_EQ(made.rule_for("ab").partitions, 4);
  EXPECT_EQ(made.rule_for("b").partitions, 4);
}

}  // namespace
}  // namespace logquake::connect
