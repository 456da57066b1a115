// --out replaces what logquake wrote, and nothing of a user's.
#include <gtest/gtest.h>

#include <filesystem>
#include <string>
#include <vector>

#include "commands/cli/command_line_testing.h"

namespace logquake::scenario {
namespace {

class OutFolder : public testing::CommandLineTest {
 protected:
  int run_into(const std::string& folder) {
    return ask({"run", "gossip", "--seed", "1", "--out", folder}).code;
  }
  int hunt_into(const std::string& folder) {
    return ask({"hunt", "gossip", "--seeds", "1..2", "--out", folder}).code;
  }
};

TEST_F(OutFolder, OfAnotherProgramStaysWhateverItsFilesAreCalled) {
  for (const std::string name : {"result.json", "hunt.json", "hunt.jsonl", "exam.json"}) {
    write(name + ".d/" + name, "{\"mine\": true}\n");

    EXPECT_EQ(run_into(name + ".d"), 4) << name;
    EXPECT_EQ(hunt_into(name + ".d"), 4) << name;
    EXPECT_EQ(testing::content_of(name + ".d/" + name), "{\"mine\": true}\n");
  }
}

TEST_F(OutFolder, IsReplacedUntilAUserPutsAFileIntoIt) {
  EXPECT_EQ(run_into("r"), 0);
  EXPECT_EQ(run_into("r"), 0);
  EXPECT_EQ(hunt_into("h"), 0);
  EXPECT_EQ(hunt_into("h"), 0);
  write("r/notes.txt", "mine");
  write("h/stories/notes.txt", "mine");

  EXPECT_EQ(run_into("r"), 4);
  EXPECT_EQ(hunt_into("h"), 4);
  EXPECT_TRUE(std::filesystem::exists("r/notes.txt"));
  EXPECT_TRUE(std::filesystem::exists("h/stories/notes.txt"));
}

}  // namespace
}  // namespace logquake::scenario
