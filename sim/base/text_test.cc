#include "sim/base/text.h"

#include <gtest/gtest.h>

#include <cstdint>

namespace logquake {
namespace {

TEST(Text, IsANumberOnlyAsAWhole) {
  EXPECT_EQ(parse_number<int>("-7"), -7);
  EXPECT_EQ(parse_number<std::uint64_t>("18446744073709551615"), UINT64_MAX);
  for (const auto* text : {"", " 7", "7 ", "+7", "7x", "7.0", "0x7", "2147483648"})
    EXPECT_EQ(parse_number<int>(text), std::nullopt) << text;
}

TEST(Text, IsJoinedWithNothingAtItsEnds) {
  EXPECT_EQ(joined(std::vector<std::string>()), "");
  EXPECT_EQ(joined({"a"}), "a");
  EXPECT_EQ(joined({"", "b", ""}), ", b, ");
  EXPECT_EQ(joined({"a", "b"}, " and "), "a and b");
}

}  // namespace
}  // namespace logquake
