#include <gtest/gtest.h>

#include "conformance/database/recording.h"

namespace logquake::database::conformance {
namespace {

void expect_alike(const std::string& profile, std::int64_t least) {
  const auto folder =
      std::filesystem::path(LOGQUAKE_SOURCE_DIR) / "models/database/testdata/conformance";

  const Comparison found = compare_recording(folder / (profile + ".txt"));

  for (const std::string& difference : found.differences) ADD_FAILURE() << difference;
  EXPECT_GE(found.statements, least);
}

TEST(DrawnScripts, QueriesAreAnsweredAsByTheRealServer) { expect_alike("queries", 2'000); }

TEST(DrawnScripts, SessionsWaitForEachOtherAsInTheRealServer) {  // C-DB-30 to 34
  expect_alike("locks", 19'500);
}

TEST(DrawnScripts, PollersSkipLockedRowsAsInTheRealServer) { expect_alike("pollers", 350); }

TEST(DrawnScripts, FinePointsAreThoseOfTheRealServer) {  // C-DB-31, 33
  expect_alike("fine-points", 200);
}

TEST(DrawnScripts, TheBinaryLogIsThatOfTheRealServer) {  // C-DB-36, 43 to 53
  expect_alike("logs", 4'000);
}

TEST(DrawnScripts, DefinitionsWaitForTransactionsAsInTheRealServer) {  // C-DB-35
  expect_alike("definitions", 800);
}

}  // namespace
}  // namespace logquake::database::conformance
