// Every output says which files its result covers, what was guessed and what was left out.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>

#include "commands/cli/command_line_testing.h"
#include "scenarios/platform/kafka_kit.h"

namespace logquake::scenario::covers_test {
namespace {

bool has_text(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

class Covers : public testing::CommandLineTest {
 protected:
  Covers() : CommandLineTest(Catalog()) {
    catalog_.add(kafka_kit());
    write("server.properties", "default.replication.factor=3\nmin.insync.replicas=2\n");
    write_scenario("guessed = [\"the workload\"]\nleft_out = [\"connector s3-sink\"]");
  }

  void write_scenario(const std::string& covers) {
    write("shop.toml", R"(length = "2s"
cluster.properties_file = "server.properties"
topic = [{ name = "orders" }]
workload = [{ type = "produce", topic = "orders" }]
[covers]
)" + covers + "\n");
  }

  static void expect_lines(const std::string& text, const std::string& where) {
    for (const auto* line :
         {"Covers: server.properties", "Guessed: the workload", "Left out: connector s3-sink"})
      EXPECT_TRUE(has_text(text, line)) << line << " is not in " << where;
  }

  int gated_run() { return ask({"run", "shop.toml", "--seed", "1", "--forbid", "gaps"}).code; }
};

TEST_F(Covers, AreInEveryOutputOfARun) {
  expect_lines(ask({"run", "shop.toml", "--seed", "1", "--out", "r"}).out, "the terminal");

  expect_lines(testing::content_of("r/report.html"), "the page");
  const auto covers = nlohmann::json::parse(testing::content_of("r/result.json")).at("covers");
  EXPECT_EQ(covers.at("files").at(0), "server.properties");
  EXPECT_EQ(covers.at("guessed").at(0), "the workload");
  expect_lines(ask({"replay", "r"}).out, "a replay");
}

TEST_F(Covers, AreInEveryOutputOfAHuntAndOfAdvice) {
  expect_lines(ask({"hunt", "shop.toml", "--seeds", "1..2", "--out", "h"}).out, "the hunt");
  expect_lines(ask({"advise", "shop.toml", "--seeds", "1..2", "--out", "a"}).out, "the advice");

  for (const auto* file : {"h/summary.md", "h/junit.xml", "h/hunt.html", "a/advice.md"})
    expect_lines(testing::content_of(file), file);
  for (const auto* file : {"h/hunt.json", "a/advice.json"})
    EXPECT_TRUE(has_text(testing::content_of(file), "connector s3-sink")) << file;
}

TEST_F(Covers, FailCiUntilEachGapIsConfirmed) {
  EXPECT_EQ(gated_run(), 2);

  write_scenario("left_out = [\"connector s3-sink\"]\nconfirmed = [\"the workload\"]");
  EXPECT_EQ(gated_run(), 2);

  write_scenario("left_out = [\"connector s3-sink\"]\nconfirmed = [\"s3-sink\"]");
  EXPECT_EQ(gated_run(), 0);
}

TEST_F(Covers, DoNotChangeTheNameOfARun) {
  const auto name_of_run = [this] {
    const auto answer = ask({"run", "shop.toml", "--seed", "1", "--out", "r"});
    return nlohmann::json::parse(testing::content_of("r/result.json")).at("name");
  };
  const auto with_gaps = name_of_run();

  write_scenario("");

  EXPECT_EQ(name_of_run(), with_gaps);
}

}  // namespace
}  // namespace logquake::scenario::covers_test
