#include <nlohmann/json.hpp>

#include "commands/cli/command_line_testing.h"

namespace logquake::scenario {
namespace {

class WhyCommand : public testing::CommandLineTest {};

TEST_F(WhyCommand, TellsTheWayOfAThingInAStoredRun) {
  ask({"run", "gossip", "--seed", "3", "--out", "kept"});

  const auto answer = ask({"why", "kept", "rumour 1"});

  EXPECT_EQ(answer.code, 0) << answer.err;
  EXPECT_NE(answer.out.find("\nTrace of rumour 1\n"), std::string::npos) << answer.out;
  EXPECT_NE(answer.out.find("acknowledges rumour 1\n"), std::string::npos) << answer.out;
}

TEST_F(WhyCommand, RunsAScenarioItself) {
  ask({"run", "gossip", "--seed", "3", "--out", "kept"});

  const auto stored = ask({"why", "kept", "rumour 1"});
  const auto fresh = ask({"why", "gossip", "rumour 1", "--seed", "3"});

  EXPECT_EQ(fresh.code, 0) << fresh.err;
  EXPECT_EQ(fresh.out, stored.out);
}

TEST_F(WhyCommand, EndsWithWhatCheckersSayOfTheThing) {
  ask({"run", "gossip", "--seed", "1", "--defect", "gossip.forget-after-restart", "--out", "kept"});
  const auto result = nlohmann::json::parse(testing::content_of(folder_ / "kept/result.json"));
  ASSERT_FALSE(result["violations"].empty()) << result;
  // "gossip-5 acknowledged rumour 2 and no longer knows it after its start"
  const std::string message = result["violations"][0]["message"];
  const auto begin = message.find("rumour ");
  const auto end = message.find(' ', begin + 7);

  const auto answer = ask({"why", "kept", message.substr(begin, end - begin)});

  EXPECT_NE(answer.out.find("\nX acknowledged-rumours-survive (G-INV-2): "), std::string::npos)
      << answer.out << answer.err;
}

TEST_F(WhyCommand, SaysWhatMayBeMeant) {
  ask({"run", "gossip", "--seed", "3", "--out", "kept"});

  const auto unknown = ask({"why", "kept", "rumor 1"});
  const auto many = ask({"why", "kept", "rumour"});

  EXPECT_EQ(unknown.code, 4);
  EXPECT_NE(unknown.err.find("did you mean \"rumour\"?"), std::string::npos) << unknown.err;
  EXPECT_EQ(many.code, 4);
  EXPECT_NE(many.err.find("choose one: \"rumour 1\", \"rumour "), std::string::npos) << many.err;
}

TEST_F(WhyCommand, NeedsARunThatIsThere) {
  EXPECT_EQ(ask({"why", "nowhere", "rumour 1"}).code, 4);
  EXPECT_EQ(ask({"why", "gossip"}).code, 4);
}

}  // namespace
}  // namespace logquake::scenario
