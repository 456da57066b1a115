#include "scenarios/user_programs/views/assertion_line.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "sim/base/format.h"

namespace logquake::scenario {

namespace {

void expect_assertion(std::string_view line, const PrintedAssertion& expected) {
  const auto parsed = parse_assertion(line);
  ASSERT_TRUE(parsed.ok()) << line;
  EXPECT_EQ(*parsed, expected) << line;
}

std::string antithesis_line(std::string_view type, bool must_hit, bool hit, bool condition) {
  return format(
      R"({{"antithesis_assert": {{"message": "m", "assert_type": "{}", "must_hit": {}, "hit": {}, "condition": {}}}}})",
      type, must_hit, hit, condition);
}

TEST(AssertionLine, ReadsEachKind) {
  expect_assertion("logquake: always balance true", {"balance", true, true});
  expect_assertion("12:00 INFO logquake: always sums add up False ", {"sums add up", true, false});
  expect_assertion("logquake: sometimes retried false", {"retried", false, false});
  expect_assertion("logquake: reached 재시도", {"재시도", false, true});
  expect_assertion("logquake: never negative", {"negative", true, false});
  expect_assertion("logquake: never negative false", {"negative", true, true});
}

TEST(AssertionLine, ReadsAntithesisLines) {
  expect_assertion(antithesis_line("always", true, true, false), {"m", true, false});
  expect_assertion(antithesis_line("always", false, true, true), {"m", true, true});
  expect_assertion(antithesis_line("sometimes", true, false, true), {"m", false, false});
  expect_assertion(antithesis_line("reachability", true, true, true), {"m", false, true});
  expect_assertion(antithesis_line("reachability", false, true, false), {"m", true, false});
  EXPECT_TRUE(
      parse_assertion(antithesis_line("always", true, false, false)).is(ErrorCode::not_found));
}

TEST(AssertionLine, IgnoresALoggedErrorOfTheDatabase) {
  EXPECT_TRUE(parse_assertion("WARN 1235: not modelled by logquake: the statement CALL")
                  .is(ErrorCode::not_found));
}

TEST(AssertionLine, DoesNotIgnoreAMalformedAssertion) {
  for (const auto* line : {"logquake: allways x false", "logquake: always x",
                           "logquake: always false", "logquake: ", R"({"antithesis_assert": {)"})
    EXPECT_TRUE(parse_assertion(line).is(ErrorCode::invalid_argument)) << line;
  EXPECT_TRUE(parse_assertion("always x false").is(ErrorCode::not_found));
}

}  // namespace

}  // namespace logquake::scenario
