#include "scenarios/common/container_environment.h"

#include <gtest/gtest.h>

namespace logquake::scenario::container_environment_test {
namespace {

PlacedText text_of(std::string text) { return {std::move(text), {10, 1}}; }

TEST(ContainerEnvironment, IsReadAsTheSettingsThatItStandsFor) {
  const auto settings =
      without_variables(text_of("  KAFKA_NUM_PARTITIONS: 3   # of new topics\n"
                                "  - KAFKA_CFG_LOG_DIRS=C:\\logs\n"
                                "  - \"CONNECT_GROUP_ID=a b\"\n"
                                "KAFKA_A___B__C='x'\n"
                                "KAFKA_HEAP_OPTS: -Xmx1G\n"
                                "min.insync.replicas=2"));

  EXPECT_EQ(settings.text,
            "num.partitions=3\nlog.dirs=C:\\\\logs\ngroup.id=a b\na-b_c=x\nmin.insync.replicas=2");
}

TEST(ContainerEnvironment, KeepsThePlaces) {
  const auto settings =
      without_variables(text_of("a=1\n  KAFKA_HEAP_OPTS: x\n  - KAFKA_NUM_PARTITIONS=3\nb=2\n"));

  EXPECT_EQ(settings.place_at(settings.text.find("num")), (Place{12, 5}));
  EXPECT_EQ(settings.place_at(settings.text.find('3')), (Place{12, 26}));
  EXPECT_EQ(settings.place_at(settings.text.find("b=")), (Place{13, 1}));
}

/// Of tutorials: a web interface and a REST proxy have variables of the brokers' kind, too.
constexpr const char* compose_file = R"(version: '3'
services:
  # to look at
  ui:
    image: provectuslabs/kafka-ui
    environment:
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: kafka:9092

  rest:
    environment:
      - KAFKA_REST_LISTENERS=http://0.0.0.0:8082
  kafka:
    image: confluentinc/cp-kafka:7.4.0
    ports: ["9092:9092"]
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_MIN_INSYNC_REPLICAS: "2"
  kafka-2:
    environment:
      KAFKA_BROKER_ID: 2
  connect:
    environment:
      CONNECT_GROUP_ID: workers
volumes:
  data:
)";

TEST(ContainerEnvironment, TakesOfAComposeFileWhatItsServiceIsTold) {
  EXPECT_EQ(without_variables(text_of(compose_file)).text, "broker.id=1\nmin.insync.replicas=2\n");

  const auto worker = without_variables(text_of(compose_file), Container::worker);
  EXPECT_EQ(worker.text, "group.id=workers\n");
  EXPECT_EQ(worker.place_at(0), (Place{32, 7}));
}

TEST(ContainerEnvironment, TakesNothingOfAComposeFileWithoutTheService) {
  EXPECT_EQ(without_variables(text_of("services:\n  db:\n    image: mysql\n")).text, "");
}

TEST(ContainerEnvironment, LeavesOtherTextsAlone) {
  for (const auto* text : {"", "a=1\n", "KAFKA_=1", "# KAFKA_A=1\n", "TZ=Asia/Seoul\n"}) {
    const auto settings = without_variables(text_of(text));
    EXPECT_EQ(settings.text, text);
    EXPECT_EQ(settings.source, nullptr);
  }
}

}  // namespace
}  // namespace logquake::scenario::container_environment_test
