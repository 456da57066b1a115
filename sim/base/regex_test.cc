#include "sim/base/regex.h"

#include <gtest/gtest.h>

namespace logquake::regex_test {
namespace {

TEST(Regex, MatchesTheWholeTextOrFindsAPart) {
  const auto regex = Regex::parse("a|ab").value();

  EXPECT_TRUE(regex.matches("ab"));
  EXPECT_FALSE(regex.matches("abc"));
  EXPECT_EQ(regex.find_in("cab").value().end, 2U);
  EXPECT_FALSE(regex.find_in("").has_value());
}

TEST(Regex, GivesGroupsByNumberAndName) {
  const auto regex = Regex::parse("(?i)(x)?(?<table>[^.]+)$").value();

  EXPECT_EQ(regex.find_in("shop.주문").value().groups,
            (std::vector<std::string>{"주문", "", "주문"}));
  EXPECT_EQ(regex.group_named("table"), 2U);
  EXPECT_EQ(regex.group_named("other"), std::nullopt);
}

TEST(Regex, SaysWhatIsWrongAndWhere) {
  EXPECT_EQ(Regex::parse("x(").error().message, "missing closing parenthesis at offset 2");
  EXPECT_FALSE(Regex::parse(std::string(100, '(') + std::string(100, ')')).ok());
}

TEST(Regex, GivesUpWhereItWouldTakeForEver) {
  EXPECT_FALSE(Regex::parse("(a+)+[bc]").value().matches(std::string(200, 'a')));
}

}  // namespace
}  // namespace logquake::regex_test
