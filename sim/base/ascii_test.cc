#include "sim/base/ascii.h"

#include <gtest/gtest.h>

namespace logquake {
namespace {

TEST(Ascii, ChangesTheCaseOfItsOwnLettersOnly) {
  EXPECT_EQ(upper_case("@AZ[`az{ 09 é 주문"), "@AZ[`AZ{ 09 é 주문");
  EXPECT_EQ(lower_case("@AZ[`az{ 09 É 주문"), "@az[`az{ 09 É 주문");
}

TEST(Ascii, KnowsWhereDigitsEnd) {
  EXPECT_TRUE(is_digit('0') && is_digit('9'));
  EXPECT_FALSE(is_digit('/') || is_digit(':'));
}

}  // namespace
}  // namespace logquake
