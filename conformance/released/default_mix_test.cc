// [faults] without `mix` meant seven families when release 0.1.0 recorded stored/no-mix, a hunt of
// two seeds that lacks the second. Its runs keep those faults, and new runs get the aimed ones.
#include <gtest/gtest.h>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "commands/cli/command_line_testing.h"
#include "scenarios/platform/kafka_kit.h"

namespace logquake::scenario {
namespace {

class DefaultMix : public testing::CommandLineTest {
 protected:
  DefaultMix() {
    catalog_.add(kafka_kit());
    std::filesystem::copy(LOGQUAKE_SOURCE_DIR + "/conformance/released/stored/no-mix", "hunt");
    std::filesystem::copy("hunt/scenario.toml", "plain.toml");
  }

  void SetUp() override {
    old_fingerprint_ = field("/fingerprint", {"run", "./plain.toml", "--seed", "2", "--set",
                                              "defaults=0.6", "--set", old_mix_});
  }

  std::string field(const std::string& pointer, std::vector<std::string> words) {
    words.insert(words.end(), {"--format", "json"});
    const auto answer = ask(words);
    EXPECT_EQ(answer.code, 0) << answer.err;
    EXPECT_EQ(answer.err.find("changed"), std::string::npos) << answer.err;
    return nlohmann::json::parse(answer.out).at(nlohmann::json::json_pointer(pointer));
  }

  const std::string old_name_ = "lq1:./plain.toml,09c8fa7c28c81184,seed=2,strategy=random";
  const std::string old_mix_ = "faults.mix=network,crash,disk,clock,partition,slowness,refusal";
  std::string old_fingerprint_;  // on today's models, which have been corrected since
};

TEST_F(DefaultMix, AnOldRunReplaysByNameDirectoryAndCommand) {
  EXPECT_EQ(field("/fingerprint", {"replay", old_name_, "--out", "old"}), old_fingerprint_);
  EXPECT_EQ(field("/fingerprint", {"replay", "old"}), old_fingerprint_);
  EXPECT_NE(
      testing::content_of("old/result.json").find("--seed 2 --set defaults=0.6 --set " + old_mix_),
      std::string::npos);
}

TEST_F(DefaultMix, ANewRunIsAimedAndReplaysSo) {
  const auto aimed =
      field("/fingerprint", {"run", "./plain.toml", "--seed", "2", "--set", "faults.mix=aimed"});
  const auto name = field("/name", {"run", "./plain.toml", "--seed", "2", "--out", "new"});

  EXPECT_NE(aimed, old_fingerprint_);
  EXPECT_EQ(field("/fingerprint", {"replay", name}), aimed);
  EXPECT_EQ(field("/fingerprint", {"replay", "new"}), aimed);
}

TEST_F(DefaultMix, AnOldHuntResumesWithAndWithoutItsFile) {
  std::filesystem::copy("hunt", "named");

  EXPECT_EQ(ask({"hunt", "--resume", "hunt", "--jobs", "1"}).code, 0);
  EXPECT_EQ(ask({"hunt", "./plain.toml", "--resume", "named", "--jobs", "1"}).code, 0);

  for (const auto* log : {"hunt/hunt.jsonl", "named/hunt.jsonl"})
    EXPECT_NE(testing::content_of(log).find(old_fingerprint_), std::string::npos) << log;
}

TEST_F(DefaultMix, ANewHuntResumesWithItsRecordedSets) {
  ASSERT_EQ(
      ask({"hunt", "./plain.toml", "--seeds", "1..1", "--set", "length=10s", "--out", "new"}).code,
      0);

  const auto answer = ask({"hunt", "./plain.toml", "--resume", "new"});

  EXPECT_EQ(answer.code, 0) << answer.err;
}

TEST_F(DefaultMix, OldRegressionsKeepTheirRuns) {
  for (const auto& run :
       {"run = '" + old_name_ + "'", std::string("scenario = './plain.toml'\nseed = 2")}) {
    write("regressions.toml", "[[regression]]\nname = 'old'\nguards = 'the mix'\n" + run);
    EXPECT_EQ(field("/fingerprint", {"replay", field("/regressions/0/run", {"regressions", "."})}),
              old_fingerprint_);
  }
}

}  // namespace
}  // namespace logquake::scenario
