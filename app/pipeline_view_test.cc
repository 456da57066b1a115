// The pipeline as `check` prints it and as the pages draw it.
#include <gtest/gtest.h>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>

#include "app/init/init.h"
#include "commands/cli/command_line_testing.h"
#include "reports/locales/english_page_testing.h"
#include "scenarios/platform/kafka_kit.h"

namespace logquake::scenario::pipeline_view_test {
namespace {

class ShownPipeline : public testing::CommandLineTest {
 protected:
  ShownPipeline() : CommandLineTest(Catalog()) {
    catalog_.add(kafka_kit());
    write("server.properties", "default.replication.factor=3\nmin.insync.replicas=2\n");
    write("consumer.properties", "isolation.level=read_committed\n");
    write_scenario("");
  }

  void write_scenario(const std::string& covers) {
    write("shop.toml", R"(length = "5s"
cluster.properties_file = "server.properties"
topic = [{ name = "orders" }, { name = "logs", properties = "min.insync.replicas=1" }]
workload = [{ type = "produce", topic = "orders", count = 7 },
  { type = "consume", group = "<i>결제", topics = ["orders"], properties_file = "consumer.properties" }]
[covers]
)" + covers + "\n");
  }

  /// "2, server.properties:2".
  std::string setting(const std::string& part, const std::string& name) {
    const auto checked = nlohmann::json::parse(ask({"check", "shop.toml", "--format", "json"}).out);
    for (const auto& each : checked.at("pipeline").at("parts")) {
      for (const auto& shown : each.at("settings")) {
        if (each.at("name") != part || shown.at("name") != name) continue;
        return shown.value("value", "") + ", " +
               (shown.value("is_guessed", false) ? "guessed" : shown.value("origin", ""));
      }
    }
    return {};
  }

  static void expect_text(const std::string& text, const std::string& part) {
    EXPECT_NE(text.find(part), std::string::npos) << part;
  }
};

TEST_F(ShownPipeline, HasTheOriginOfEachSetting) {
  EXPECT_EQ(setting("topic orders", "min.insync.replicas"), "2, server.properties:2");
  EXPECT_EQ(setting("topic logs", "min.insync.replicas"), "1, the scenario");
  EXPECT_EQ(setting("topic logs", "unclean.leader.election.enable"), "false, default of Kafka 4.3");
  EXPECT_EQ(setting("group <i>결제", "isolation.level"), "read_committed, consumer.properties:1");
  expect_text(ask({"check", "shop.toml"}).out, "producer of orders -> topic orders");
}

TEST_F(ShownPipeline, CallsADefaultThatTheUsersClientLacksAGuess) {
  EXPECT_EQ(setting("group <i>결제", "auto.offset.reset"), "earliest, guessed");
  EXPECT_EQ(ask({"run", "shop.toml", "--seed", "1", "--forbid", "gaps"}).code, 2);

  write("consumer.properties", "auto.offset.reset=earliest\n");
  EXPECT_EQ(ask({"run", "shop.toml", "--seed", "1", "--forbid", "gaps"}).code, 0);
}

TEST_F(ShownPipeline, IsDrawnWithCountsGuessesAndSkippedParts) {
  write_scenario(R"(guessed = [{ text = "the rate", part = "producer of orders" }]
left_out = [{ text = "S3", part = "connector s3", reads = ["topic orders"] }])");
  ask({"run", "shop.toml", "--seed", "1", "--out", "r"});
  ask({"hunt", "shop.toml", "--seeds", "1..2", "--out", "h"});

  for (const auto& [file, count] :
       {std::pair("r/report.html", "<span>7 records"), {"h/hunt.html", "<span>14 records"}}) {
    for (const auto* part : {count, R"("box guessed">producer of orders)",
                             R"("box skipped">connector s3)", R"("box">group &lt;i&gt;결제)"})
      expect_text(report::without_translations(testing::content_of(file)), part);
  }
}

TEST_F(ShownPipeline, RefusesAMisspeltKeyOfAGuess) {
  write_scenario(R"(guessed = [{ text = "the rate", prat = "producer of orders" }])");
  const auto answer = ask({"check", "shop.toml"});

  EXPECT_EQ(answer.code, 4);
  expect_text(answer.err, "shop.toml:7:");
}

// In this run the worker crashes at 16 s. The database loses power later, which repeats nothing.
TEST_F(ShownPipeline, BlamesRepeatedChangesOnTheRestartAndNotOnALaterDatabaseCrash) {
  catalog_.set_drafter([](const std::string& folder, const Catalog& catalog) {
    return init::draft_scenario(folder, catalog, "");
  });
  std::filesystem::copy(LOGQUAKE_SOURCE_DIR + "/examples/cdc-project", "demo");
  std::filesystem::remove("demo/logquake.toml");
  ask({"init", "demo"});
  ask({"run", "demo/logquake.toml", "--seed", "1", "--out", "r"});

  const auto result = testing::content_of("r/result.json");
  expect_text(result, "restarted without its last commits");
  expect_text(result, "after a restart the connector read again from its last stored offset");
}

}  // namespace

}  // namespace logquake::scenario::pipeline_view_test
