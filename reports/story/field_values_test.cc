#include "reports/story/field_values.h"

#include <gtest/gtest.h>

namespace logquake::report {
namespace {

constexpr std::string_view line =
    R"({"partition":"orders-0","offset":17,"isr":[1,2],"rows":[{"offset":3}],"last":null,)"
    R"("source":"{\"table\":\"mydb.\\\"users\\\"\",\"id\":25}","place":{"line":4}})";

TEST(FieldValues, FindsTextsAndNumbers) {
  EXPECT_EQ(value_at(line, "partition"), "orders-0");
  EXPECT_EQ(value_at(line, "offset"), "17");
  EXPECT_EQ(value_at(line, "isr"), "[1,2]");
}

TEST(FieldValues, GoesIntoStructuresAndIntoTextsThatAreSome) {
  EXPECT_EQ(value_at(line, "place.line"), "4");
  EXPECT_EQ(value_at(line, "source.table"), "mydb.\"users\"");
  EXPECT_EQ(value_at(line, "source.id"), "25");
}

TEST(FieldValues, HasNothingForWhatIsNotThere) {
  EXPECT_EQ(value_at(line, "last"), std::nullopt);
  EXPECT_EQ(value_at(line, "line"), std::nullopt);
  EXPECT_EQ(value_at(line, "partition.topic"), std::nullopt);
  EXPECT_EQ(value_at("", "partition"), std::nullopt);
  EXPECT_EQ(value_at("{}", "partition"), std::nullopt);
  EXPECT_EQ(value_at(R"({"partition)", "partition"), std::nullopt);
}

TEST(FieldValues, ReadsEscapesOfTexts) {
  EXPECT_EQ(value_at(R"({"a":"x\ty\u00e9\"z"})", "a"), "x\ty\u00e9\"z");
}

}  // namespace
}  // namespace logquake::report
