// What happened to the data is in the headline of every output.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>

#include "commands/cli/command_line_testing.h"
#include "scenarios/platform/kafka_kit.h"

namespace logquake::scenario {
namespace {

Catalog kafka_catalog() {
  Catalog catalog;
  catalog.add(kafka_kit());
  return catalog;
}

class Headline : public testing::CommandLineTest {
 protected:
  Headline() : CommandLineTest(kafka_catalog()) {
    write("lossy.toml", R"(
length = "25s"
[cluster]
[[topic]]
name = "orders"
replicas = 3
[[workload]]
type = "produce"
topic = "orders"
every = "100ms"
properties = "acks=1"
[[fault]]
at = "1s"
stall = { from = "leader-of:orders-0", to = "all broker", for = "1s" }
[[fault]]
at = "1500ms"
process_crash = { node = "leader-of:orders-0" }
)");
  }

  static void expect_in(const std::string& text, const std::string& part) {
    EXPECT_NE(text.find(part), std::string::npos) << part << "\nin\n" << text.substr(0, 2000);
  }

  const std::string allowed_ = "DATA LOSS: ";
};

TEST_F(Headline, OfARunHasTheLossAndItsSetting) {
  const auto answer =
      ask({"run", "./lossy.toml", "--seed", "1", "--out", "r", "--allow", "kafka.acks-1"});

  EXPECT_EQ(answer.code, 0);
  expect_in(answer.out, "DATA LOSS  lossy  seed 1: PASSED, because this configuration allows it");
  expect_in(answer.out, "Fix: Set acks=all");
  EXPECT_LT(answer.out.find("producers -> topic orders"), answer.out.find("Timeline"));
  expect_in(testing::content_of("r/report.html"), "this configuration allows");
  const auto result = nlohmann::json::parse(testing::content_of("r/result.json"));
  expect_in(result.at("headline"),
            "(acks=1). PASSED, because this configuration allows it; --forbid loss fails on it.");
  EXPECT_EQ(result.at("harms").at(0).at("harm"), "loss");
  EXPECT_FALSE(result.at("flows").empty());
  EXPECT_EQ(ask({"run", "./lossy.toml", "--seed", "1", "--out", "r", "--forbid", "loss"}).code, 1);
}

TEST_F(Headline, OfALossFailsByDefaultAndHasTheLineThatAllowsIt) {
  const auto answer = ask({"run", "./lossy.toml", "--seed", "1", "--out", "r"});

  EXPECT_EQ(answer.code, 1);
  expect_in(answer.out, "VIOLATED  lossy  seed 1: data was lost");
  expect_in(answer.out, "--allow kafka.acks-1:topic=orders");
  EXPECT_EQ(ask({"run", "./lossy.toml", "--allow", "kafka.acks-1:topic=orders"}).code, 0);
  EXPECT_EQ(ask({"run", "./lossy.toml", "--allow", "kafka.acks-1:topic=other"}).code, 1);
}

TEST_F(Headline, OfAHuntAddsUpItsRuns) {
  const auto answer =
      ask({"hunt", "./lossy.toml", "--seeds", "1..3", "--out", "h", "--allow", "kafka.acks-1"});

  EXPECT_EQ(answer.code, 0);
  expect_in(answer.out, allowed_);
  for (const auto* file : {"h/summary.md", "h/junit.xml", "h/hunt.json"}) {
    expect_in(testing::content_of(file), "this configuration allows");
    expect_in(testing::content_of(file), "in 3 of 3 runs (acks=1)");
  }
}

TEST_F(Headline, NamesExcusesThatTheCatalogueHas) {
  ask({"run", "./lossy.toml", "--seed", "1", "--out", "r"});
  const auto result = nlohmann::json::parse(testing::content_of("r/result.json"));

  EXPECT_EQ(result.at("anomalies").at(0).at("excuse"), "kafka.acks-1");
  expect_in(ask({"list", "excuses"}).out, "kafka.acks-1");
}

}  // namespace
}  // namespace logquake::scenario
