#include "harness/scenario/thread_reader.h"

#include <gtest/gtest.h>

namespace logquake::scenario {
namespace {

TEST(ThreadReader, ReadsWhatNamesThings) {
  Problems problems("threads.toml");

  const auto threads = read_threads(R"(
[row]
joins = true
"inserted" = ["table", "key"]
"updated"  = [["table", "key"], ["table", "key_before"]]

[like_their_cause]
"sent" = "read"
)",
                                    problems);

  EXPECT_TRUE(problems.empty()) << problems.to_text();
  ASSERT_EQ(threads.threads.size(), 1U);
  const auto& row = threads.threads.front();
  EXPECT_EQ(row.name, "row");
  EXPECT_TRUE(row.joins);
  EXPECT_FALSE(row.hidden);
  ASSERT_EQ(row.named_by.size(), 3U);
  EXPECT_EQ(row.named_by[2].kind, "updated");
  EXPECT_EQ(row.named_by[2].fields, (std::vector<std::string>{"table", "key_before"}));
  ASSERT_EQ(threads.like_their_cause.size(), 1U);
  EXPECT_EQ(threads.like_their_cause.front().word, "read");
}

TEST(ThreadReader, FindsWhatIsNoThread) {
  Problems problems("threads.toml");

  read_threads(
      "joins = true\n[row]\njoins = 1\n\"inserted\" = \"table\"\n[meanwhile]\n\"sent\" = 1\n",
      problems);

  EXPECT_EQ(problems.size(), 4U) << problems.to_text();
}

}  // namespace
}  // namespace logquake::scenario
