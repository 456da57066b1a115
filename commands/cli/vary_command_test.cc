// `hunt --vary` and hunt.html, with every command that reads or continues a hunt.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "commands/cli/command_line_testing.h"
#include "harness/hunt/vary.h"

namespace logquake::scenario::vary_command_test {
namespace {

using testing::content_of;
using Words = std::vector<std::string>;

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

/// Fails with 9 ticks and passes with 1. Its swarm would always make them 2.
class VariedHunt : public testing::CommandLineTest {
 protected:
  VariedHunt() {
    write("t.toml", R"(
about = "<script>alert(1)</script>"
[trial]
[[workload]]
type = "ticks"
[[expect]]
checker = "few-ticks"
below = 7
[swarm]
settings = [{ key = "workload.0.every", among = ["5ms"] }, { key = "workload.0.count", among = [2], chance = "1/1" }]
[[swarm.group]]
name = "few"
chance = "1/1"
[[swarm.group.variant]]
"workload.0.count" = 2
)");
  }

  testing::Answer compare(const Words& more) {
    Words words{"hunt",   "./t.toml",       "--seeds",   "1..4",   "--jobs",
                "1",      "--set",          "length=9s", "--vary", "workload.0.count=1,9",
                "--vary", "trial.nodes=1,2"};
    words.insert(words.end(), more.begin(), more.end());
    return ask(words);
  }
};

TEST(VariedValues, KeepCommasInQuotesAndBrackets) {
  const auto all = configurations_of({R"(k="a,b", [1, 2],c\,d,f(1,'x,)'),e)"}, {});

  ASSERT_TRUE(all.ok());
  EXPECT_EQ(*all, (std::vector<Words>{
                      {"k=\"a,b\""}, {"k=[1, 2]"}, {"k=c,d"}, {"k=f(1,'x,)')"}, {"k=e"}}));
}

TEST(VariedValues, PinOnlyWhatCouldOverrideThem) {
  Swarm swarm;
  for (const auto* key : {"workload.1.properties/acks", "workload.0.properties", "cluster.brokers",
                          "topic.0.properties/min.insync.replicas"})
    swarm.settings.push_back({.key = key});

  EXPECT_EQ(swarm_pins(swarm, {"workload.0.properties/acks=1",
                               "cluster.properties/min.insync.replicas=2"}),
            (Words{"swarm.settings.1.chance=0", "swarm.settings.3.chance=0"}));
}

TEST_F(VariedHunt, RunsEveryCombinationWhateverTheSwarmDraws) {
  const auto answer = compare({"--out", "h"});
  ASSERT_EQ(answer.code, 1) << answer.err;
  const auto rows = nlohmann::json::parse(content_of("h/hunt.json")).at("scenarios");

  ASSERT_EQ(rows.size(), 4U);
  EXPECT_EQ(rows[1].at("varied").get<Words>(), (Words{"workload.0.count=1", "trial.nodes=2"}));
  EXPECT_EQ(rows[1].at("passed"), 4);
  EXPECT_EQ(rows[2].at("violated"), 4);
  EXPECT_TRUE(rows[2].at("writes").at("unavailable").is_null());
  EXPECT_EQ(ask({"replay", rows[2].at("first_runs")[0].at("name").get<std::string>()}).code, 1);
  for (const auto& text : {answer.out, content_of("h/summary.md"), content_of("h/hunt.html")}) {
    EXPECT_TRUE(has(text, "workload.0.count=9, trial.nodes=1"));
    EXPECT_TRUE(has(text, "not measured"));
    EXPECT_FALSE(has(text, "<script"));
  }
}

TEST_F(VariedHunt, HasTheSameResultsWithoutRunPages) {
  compare({"--out", "with"});
  compare({"--out", "without", "--no-run-pages"});

  EXPECT_EQ(content_of("without/hunt.jsonl"), content_of("with/hunt.jsonl"));
  EXPECT_FALSE(has(content_of("without/hunt.html"), "stories/run-seed-"));
}

TEST_F(VariedHunt, IsTheSameWhenShardedResumedOrReported) {
  compare({"--out", "whole"});
  compare({"--out", "a", "--shard", "0/2"});
  compare({"--out", "b", "--shard", "1/2"});
  const auto log = content_of("whole/hunt.jsonl");
  const auto page = content_of("whole/hunt.html");
  ASSERT_TRUE(has(page, "href=\"stories/run-seed-1-"));

  EXPECT_EQ(ask({"merge", "a", "b", "--out", "m"}).code, 1);
  EXPECT_EQ(content_of("m/hunt.jsonl"), log);
  EXPECT_EQ(content_of("m/hunt.html"), page);

  std::filesystem::remove("m/hunt.html");
  EXPECT_EQ(ask({"report", "m"}).code, 0);
  EXPECT_EQ(content_of("m/hunt.html"), page);

  for (const bool repeats_flags : {false, true}) {
    write("m/hunt.jsonl", log.substr(0, log.find('\n') + 1));
    EXPECT_EQ((repeats_flags ? compare({"--resume", "m"}) : ask({"hunt", "--resume", "m"})).code,
              1);
    EXPECT_EQ(content_of("m/hunt.jsonl"), log);
  }
  EXPECT_EQ(ask({"hunt", "--resume", "m", "--vary", "trial.nodes=1,3"}).code, 4);
  EXPECT_EQ(compare({"--out", "m"}).code, 1);  // the pages do not count as somebody else's files
}

TEST_F(VariedHunt, RefusesBadInputBeforeAnyRun) {
  for (const auto& [argument, why] : std::vector<std::pair<std::string, std::string>>{
           {"settle", "expected KEY=A,B"},
           {"settle=1s", "at least two values"},
           {"settle=1s,,2s", "both sides of each comma"},
           {"settle=1s,1s", "given twice"},
           {"settle=\"1s,2s", "closing quote"},
           {"settle=1s,soon", "settle=soon"},
           {"setle=1s,2s", "unknown key"},
           {"length=1s,2s", "conflicts with a --set"},
           {"trial.nodes=3,4", "in one --vary"},
           {"max-events=1,2,3,4,5,6,7,8,9", "36 combinations: expected at most 32"}}) {
    const auto answer = compare({"--vary", argument, "--out", "h"});
    EXPECT_EQ(answer.code, 4) << argument;
    EXPECT_TRUE(has(answer.err, why)) << answer.err;
    EXPECT_FALSE(std::filesystem::exists("h"));
  }
}

TEST_F(VariedHunt, HasASwarmThatSaysWhenItOverridesASet) {
  Words words{"check", "./t.toml", "--set", "workload.0.every=1s"};
  EXPECT_TRUE(has(ask(words).err,
                  "[swarm] overrides --set workload.0.every in some seeds; to keep your value, add "
                  "--set swarm.settings.0.chance=0\n"));

  words.insert(words.end(), {"--set", "swarm.settings.0.chance=0"});

  EXPECT_EQ(ask(words).err, "");
}

TEST_F(VariedHunt, HasAPageThatStaysRedForAMissingProbe) {
  ASSERT_EQ(
      ask({"hunt", "./t.toml", "--seeds", "1..2", "--out", "h", "--require-probes", "trial.never"})
          .code,
      1);
  EXPECT_EQ(ask({"report", "h"}).code, 0);

  EXPECT_TRUE(has(content_of("h/hunt.html"), "banner tone-bad"));
}

}  // namespace
}  // namespace logquake::scenario::vary_command_test
