#include "reports/story/row_content.h"

#include <gtest/gtest.h>

namespace logquake::report {
namespace {

TEST(RowContent, IsTheSameInATableAndInARecord) {
  const auto row = row_content(
      R"([{"column":"id","value":"1"},{"column":"nick","value":null},{"column":"price","value":"12.50"},)"
      R"({"column":"weight","value":"1"},{"column":"at","value":"2023-11-14 22:13:20.801185"}])");
  const auto record = row_content("Struct{id=1,price=12.50,weight=1.0,at=2023-11-14 22:13:20.801}");

  EXPECT_EQ(row, "id=1,price=12.50,weight=1,at=2023-11-14 22:13:20.801");
  EXPECT_EQ(record, row);
}

TEST(RowContent, KnowsTimesWithoutAFraction) {
  EXPECT_EQ(row_content("Struct{at=2023-11-14 22:13:20.0,id=10}"),
            row_content(
                R"([{"column":"at","value":"2023-11-14 22:13:20"},{"column":"id","value":"10"}])"));
}

TEST(RowContent, LeavesOtherTextsAlone) {
  EXPECT_EQ(row_content("Struct{host=10.0.0.7}"), "host=10.0.0.7");
  EXPECT_EQ(row_content("plain"), std::nullopt);
  EXPECT_EQ(row_content("[1,2]"), std::nullopt);
  EXPECT_EQ(row_content("Struct{}"), std::nullopt);
}

}  // namespace
}  // namespace logquake::report
