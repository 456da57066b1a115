// The figures of a hunt, against outages of a known length.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "commands/cli/command_line_testing.h"
#include "scenarios/platform/kafka_kit.h"

namespace logquake::scenario::measurements_test {
namespace {

class Measurements : public testing::CommandLineTest {
 protected:
  Measurements() { catalog_.add(kafka_kit()); }

  nlohmann::json rows_of(std::vector<std::string> words) {
    words.insert(words.begin(), {"hunt", "--seeds", "1..1", "--format", "json", "--out", "h"});
    const auto answer = ask(words);
    EXPECT_EQ(answer.code, 0) << answer.err;
    return nlohmann::json::parse(answer.out).at("scenarios");
  }

  static double seconds_unavailable(const nlohmann::json& row, const char* what) {
    return row.at(what).at("unavailable").at("mean_ns").get<double>() / 1e9;
  }
};

TEST_F(Measurements, TellAFrozenBrokerFromAFrozenConsumer) {
  write("s.toml", R"(
length = "25s"
[cluster]
brokers = 1
properties = "offsets.topic.replication.factor=1"
[[topic]]
name = "orders"
replicas = 1
[[workload]]
type = "produce"
topic = "orders"
every = "100ms"
properties = "linger.ms=30"
[[workload]]
type = "consume"
topics = ["orders"]
[[fault]]
at = "8s"
pause = { node = "broker-1", for = "11s" }
)");
  const auto rows = rows_of({"./s.toml", "--vary", "fault.0.pause.node=broker-1,consumer-1"});

  EXPECT_NEAR(seconds_unavailable(rows[0], "writes"), 11, 0.3);
  EXPECT_NEAR(seconds_unavailable(rows[0], "end_to_end"), 11, 0.3);
  EXPECT_EQ(seconds_unavailable(rows[1], "writes"), 0);
  EXPECT_NEAR(seconds_unavailable(rows[1], "end_to_end"), 11, 0.3);
  EXPECT_NEAR(rows[1].at("writes").at("latency").at("p50_ns").get<double>(), 35e6, 5e6);
}

// The source polls every 5 s. Between two polls it has no write that the freeze could delay.
TEST_F(Measurements, TellAFrozenDatabaseFromAFrozenWorker) {
  const std::string pipeline = LOGQUAKE_SOURCE_DIR + "/examples/first-pipeline.toml";
  const auto rows = rows_of(
      {pipeline, "--set", R"(fault=[{ at = "7s", pause = { node = "connect-1", for = "15s" } }])",
       "--vary", "fault.0.pause.node=database-1,connect-1"});

  EXPECT_NEAR(seconds_unavailable(rows[0], "writes"), 15, 1);
  EXPECT_EQ(seconds_unavailable(rows[1], "writes"), 0);
  EXPECT_GT(seconds_unavailable(rows[1], "end_to_end"), 14);
}

TEST_F(Measurements, ShowAllowedLossInItsRowAndNotInGreen) {
  const auto rows = rows_of({"kafka-acks-1", "--set", "expect=[]", "--allow", "kafka.acks-1",
                             "--vary", "workload.0.properties/acks=1,all"});
  const auto page = testing::content_of("h/hunt.html");

  EXPECT_EQ(rows[0].at("harms").at(0).at("harm"), "loss");
  EXPECT_TRUE(rows[1].at("harms").empty());
  EXPECT_LT(rows[0].at("writes").at("latency").at("p99_ns"),
            rows[1].at("writes").at("latency").at("p99_ns"));
  EXPECT_NE(page.find(R"(tone-warn"><div class="verdict">Passed, with data loss)"),
            std::string::npos);
}

TEST_F(Measurements, AreRefusedForSettingsThatTheSimulationIgnores) {
  for (const auto* argument :
       {"workload.0.properties/ack=1,all", "cluster.properties/num.io.threads=1,8"})
    EXPECT_EQ(ask({"hunt", "kafka-acks-1", "--seeds", "1..1", "--vary", argument}).code, 4)
        << argument;
}

}  // namespace
}  // namespace logquake::scenario::measurements_test
