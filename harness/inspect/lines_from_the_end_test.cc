#include "harness/inspect/lines_from_the_end.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "sim/testing/scratch_folder.h"

namespace logquake::scenario {
namespace {

class LinesFromTheEndTest : public ::testing::Test {
 protected:
  std::vector<std::string> lines_of(const std::string& text) {
    std::ofstream(path_, std::ios::binary) << text;
    LinesFromTheEnd lines(path_);
    unfinished_ = lines.unfinished();
    std::vector<std::string> found;
    while (const auto line = lines.next()) found.emplace_back(*line);
    return found;
  }

  const sim::testing::ScratchFolder folder_{"lines"};
  const std::string path_ = folder_ / "lines";
  std::size_t unfinished_ = 0;
};

using Lines = std::vector<std::string>;

TEST_F(LinesFromTheEndTest, GivesTheLastLineFirst) {
  EXPECT_EQ(lines_of("one\n\nthree\n"), Lines({"three", "", "one"}));
  EXPECT_EQ(unfinished_, 0U);
  EXPECT_EQ(lines_of("\n"), Lines({""}));
}

TEST_F(LinesFromTheEndTest, LeavesOutALineThatWasNeverFinished) {
  EXPECT_EQ(lines_of("one\ntwo\nthr"), Lines({"two", "one"}));
  EXPECT_EQ(unfinished_, 3U);
  EXPECT_EQ(lines_of("never"), Lines());
  EXPECT_EQ(unfinished_, 5U);
}

TEST_F(LinesFromTheEndTest, HasNoLinesWhereThereIsNothing) {
  EXPECT_EQ(lines_of(""), Lines());
  EXPECT_FALSE(LinesFromTheEnd(folder_ / "nobody").next());
}

TEST_F(LinesFromTheEndTest, ReadsFilesAndLinesLongerThanWhatItReadsAtOnce) {
  Lines written;
  std::string text;
  for (std::size_t number = 0; number < 40; ++number) {
    const std::size_t length = number == 20 ? 5'000'000 : number * 7'919;
    written.emplace_back(length, static_cast<char>('a' + number % 26));
    text += written.back() + "\n";
  }
  std::reverse(written.begin(), written.end());

  EXPECT_TRUE(lines_of(text) == written);
  EXPECT_TRUE(lines_of(text + std::string(3'000'000, 'x')) == written);
  EXPECT_EQ(unfinished_, 3'000'000U);
}

}  // namespace
}  // namespace logquake::scenario
