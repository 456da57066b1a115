// `logquake branch`, `hunt --guided` and `exam --guided` from end to end.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <sstream>

#include "commands/cli/command_line_testing.h"

namespace logquake::scenario::branch_command_test {
namespace {

using Json = nlohmann::json;
using testing::content_of;
using Words = std::vector<std::string>;

std::vector<Json> json_lines(const std::string& path) {
  std::vector<Json> lines;
  std::istringstream text(content_of(path));
  for (std::string line; std::getline(text, line);) lines.push_back(Json::parse(line));
  return lines;
}

Json result_in(const std::string& folder) {
  return Json::parse(content_of(folder + "/result.json"));
}

/// The first trace event of `other` that `one` does not have.
Json first_difference(const std::string& one, const std::string& other) {
  const auto left = json_lines(one + "/trace.jsonl");
  const auto right = json_lines(other + "/trace.jsonl");
  const auto found = std::ranges::mismatch(left, right).in2;
  return found == right.end() ? Json() : *found;
}

class Branching : public testing::CommandLineTest {
 protected:
  Branching() {
    const std::string base =
        "length = \"12s\"\n[gossip]\nnodes = 3\n"
        "[[workload]]\ntype = \"rumours\"\nevery = \"500ms\"\ncount = 20\n";
    write("scripted.toml", base);
    write("busy.toml", base +
                           "[faults]\nintensity = \"1/1\"\nmix = \"network, crash, slowness\"\n"
                           "[swarm]\nsettings = [{ key = \"gossip.nodes\", among = [3, 5] }]\n");
    // No seed crashes a node, but a guided hunt may.
    write("calm.toml", "defects = [\"gossip.forget-after-restart\"]\n" + base +
                           "[faults]\nintensity = \"0/1\"\nmix = \"crash\"\n");
  }

  testing::Answer guided(const std::string& out, const Words& more = {}) {
    Words words{"hunt", "./busy.toml", "--guided", "--seeds", "1..10", "--out", out};
    words.insert(words.end(), more.begin(), more.end());
    return ask(words);
  }

  static Json acknowledgement(const std::string& folder, int nth) {
    for (const auto& event : json_lines(folder + "/trace.jsonl")) {
      if (event["kind"] == "gossip.rumour-acknowledged" && --nth == 0) return event;
    }
    return {};
  }
};

TEST_F(Branching, IsIdenticalUpToTheEventAndKeepsTheRandomSteps) {
  ASSERT_EQ(ask({"run", "./busy.toml", "--seed", "2", "--out", "a"}).code, 0);
  const auto event = acknowledgement("a", 12);

  const auto answer =
      ask({"branch", "a", "--at", event["id"].dump(), "--fault", "pause teller 1s", "--out", "b"});

  ASSERT_EQ(answer.code, 0) << answer.err;
  const auto parting = first_difference("a", "b");
  EXPECT_EQ(parting["kind"], "fault.struck");
  EXPECT_EQ(parting["cause"], event["id"]);
  EXPECT_EQ(parting["at_ns"], event["at_ns"]);
  EXPECT_NE(content_of("a/plan.toml").find("[[fault]]"), std::string::npos);
  EXPECT_TRUE(content_of("b/plan.toml").starts_with(content_of("a/plan.toml")));
}

TEST_F(Branching, ABranchReplaysByNameAndCanBeBranchedAgain) {
  ask({"run", "./busy.toml", "--seed", "2", "--out", "a"});
  ask({"branch", "a", "--at", "2s", "--fault", "cut gossip-1 gossip-2 for=1s", "--out", "b"});

  const auto answer = ask({"branch", result_in("b")["name"], "--at", "5.25s", "--fault",
                           "kill gossip-1", "--fault", "after 1s start gossip-1", "--out", "c"});
  const auto replay = ask({"replay", result_in("c")["name"], "--out", "d"});

  EXPECT_EQ(answer.code, 0) << answer.err;
  EXPECT_EQ(first_difference("b", "c")["at_ns"], 5'250'000'000);
  EXPECT_EQ(replay.err, "");
  EXPECT_EQ(result_in("d")["fingerprint"], result_in("c")["fingerprint"]);
}

TEST_F(Branching, AFailingBranchShrinks) {
  ASSERT_EQ(ask({"run", "./calm.toml", "--out", "a"}).code, 0);

  EXPECT_EQ(ask({"branch", "a", "--at", "gossip.rumour-acknowledged:3", "--fault",
                 "power-off teller fate=lost", "--out", "b"})
                .code,
            1);

  EXPECT_EQ(first_difference("a", "b")["cause"], acknowledgement("a", 3)["id"]);
  ASSERT_EQ(ask({"shrink", "b", "--runs", "20", "--out", "small"}).code, 0);
  EXPECT_EQ(ask({"replay", "small"}).code, 1);
}

TEST_F(Branching, RefusesAFaultThatCannotBeInjectedThere) {
  ask({"run", "./scripted.toml", "--out", "a"});
  const std::vector<Words> cases{
      {"99999999", "kill gossip-1", "the run has the events 1 to"},
      {"5m", "kill gossip-1", "only during the workload"},
      {"gossip.rumour-acknowledged:21", "kill teller", "occurs 20 times"},
      {"gossip.rumor-heard", "kill teller", "did you mean \"gossip.rumour-heard\"?"},
      {"2s", "kill gossip-9", "no node or role \"gossip-9\""},
      {"2s", "kill teller", "was never injected"},
      {"2s", "after 1s kill gossip-1", "only a later --fault"}};

  for (const auto& each : cases) {
    const auto answer = ask({"branch", "a", "--at", each[0], "--fault", each[1]});
    EXPECT_EQ(answer.code, 4) << each[2];
    EXPECT_NE(answer.err.find(each[2]), std::string::npos) << answer.err;
  }
}

TEST_F(Branching, AGuidedHuntFindsWhatItsSeedsMissAndTheFindReplaysAndShrinks) {
  ASSERT_EQ(ask({"hunt", "./calm.toml", "--seeds", "1..3"}).code, 0);

  ASSERT_EQ(ask({"hunt", "./calm.toml", "--seeds", "1..3", "--guided", "--out", "h"}).code, 1);

  for (const auto& line : json_lines("h/hunt.jsonl")) {
    if (line.value("verdict", "") != "violated") continue;
    EXPECT_EQ(ask({"replay", line["name"], "--out", "again"}).err, "");
    EXPECT_EQ(result_in("again")["fingerprint"], line["fingerprint"]);
  }
  for (const auto& story : std::filesystem::directory_iterator("h/stories"))
    EXPECT_EQ(content_of(story.path()).starts_with("VIOLATED"),
              story.path().extension() != ".html");
  std::filesystem::remove("calm.toml");
  EXPECT_EQ(ask({"replay", "h", "--out", "stored"}).code, 1);
  EXPECT_EQ(ask({"shrink", "h", "--runs", "20"}).code, 0);
}

TEST_F(Branching, AGuidedHuntIsTheSameForAnyJobsShardsAndInterruption) {
  ASSERT_EQ(guided("whole", {"--jobs", "1"}).code, 0);
  const auto log = content_of("whole/hunt.jsonl");
  const auto report = Json::parse(content_of("whole/hunt.json"));
  EXPECT_GT(report["branches"], 0);
  EXPECT_EQ(report["runs"], 10 + report["branches"].get<int>());

  guided("parallel", {"--jobs", "3"});
  EXPECT_EQ(content_of("parallel/hunt.jsonl"), log);

  guided("even", {"--shard", "0/2"});
  guided("odd", {"--shard", "1/2"});
  EXPECT_EQ(ask({"merge", "even", "odd", "--out", "merged"}).code, 0);
  EXPECT_EQ(content_of("merged/hunt.jsonl"), log);

  std::filesystem::remove("parallel/hunt.json");
  std::filesystem::resize_file("parallel/hunt.jsonl", log.size() / 2);
  EXPECT_EQ(ask({"hunt", "--resume", "parallel"}).code, 0);
  EXPECT_EQ(content_of("parallel/hunt.jsonl"), log);
}

TEST_F(Branching, BothValuesOfFaultsGuidedGiveTheSameRuns) {
  const auto fingerprints = [this](const std::string& search) {
    EXPECT_EQ(guided(search, {"--set", "faults.guided=" + search}).code, 0);
    std::vector<Json> all;
    for (const auto& line : json_lines(search + "/hunt.jsonl")) {
      for (const auto& run : line.value("others", Json::array())) all.push_back(run["fingerprint"]);
    }
    return all;
  };

  const auto branches = fingerprints("states");

  EXPECT_FALSE(branches.empty());
  EXPECT_EQ(fingerprints("steps"), branches);
}

TEST_F(Branching, MayNameANodeThatOnlySomeSeedsHave) {
  const auto pause = [this](const std::string& node) {
    return ask({"run", "./busy.toml", "--out", node, "--set",
                R"(swarm.settings=[{key="gossip.nodes",among=[5],chance="1/1"}])", "--set",
                R"(fault.+={at="1ms",branch=true,pause={for="1s",node=")" + node + "\"}}"});
  };

  EXPECT_EQ(pause("gossip-5").code, 0);
  EXPECT_NE(pause("gossip-6").code, 0);
}

TEST_F(Branching, AGuidedHuntReportsARunThatKillsItsWorker) {
  write("dies.toml", "[trial]\ndeed = \"exit\"\nonly-seed = 2\n[faults]\nmix = \"network\"\n");

  ask({"hunt", "./dies.toml", "--guided", "--seeds", "1..3", "--out", "h"});

  const auto lines = json_lines("h/hunt.jsonl");
  ASSERT_EQ(lines.size(), 4U);
  EXPECT_EQ(lines[2]["message"], "the process exited with 7");
  EXPECT_EQ(lines[3]["verdict"], "passed");
}

TEST_F(Branching, AGuidedHuntNeedsRandomFaultsAndDoesNotContinueABlindOne) {
  ask({"hunt", "./busy.toml", "--seeds", "1..2", "--out", "blind"});

  EXPECT_NE(ask({"hunt", "./scripted.toml", "--guided"}).err.find("[faults]"), std::string::npos);
  EXPECT_NE(ask({"hunt", "--resume", "blind", "--guided"}).err.find("a different hunt: --guided"),
            std::string::npos);
}

TEST_F(Branching, AGuidedExamFindsAndShrinksABranch) {
  write("paper/calm.toml",
        content_of("scripted.toml") + "[faults]\nintensity = \"0/1\"\nmix = \"crash\"\n");
  write("paper/exam.toml",
        "[[question]]\ndefect = \"gossip.forget-after-restart\"\nscenario = \"calm\"\nclause = "
        "\"G-INV-2\"\n");
  catalog_ = Catalog();
  catalog_.add(gossip_kit()).add_library((folder_ / "paper").string());
  EXPECT_EQ(ask({"exam", "--seeds", "3", "--campaigns", "1"}).code, 1);

  const auto answer =
      ask({"exam", "--seeds", "3", "--campaigns", "1", "--guided", "--format", "json"});

  ASSERT_EQ(answer.code, 0) << answer.err;
  EXPECT_GE(Json::parse(answer.out)[0]["steps"], 1);
}

}  // namespace
}  // namespace logquake::scenario::branch_command_test
