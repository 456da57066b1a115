#include "app/service_test/saved_effects.h"

#include <gtest/gtest.h>

#include "app/service_test/failed_inputs.h"
#include "scenarios/effects/plan/failure_words.h"

namespace logquake::scenario::service_test {
namespace {

TEST(SavedEffects, KeepTheUsersCommentsAtTheirLines) {
  EXPECT_EQ(with_comments("# new\na = 1\nb = \"#x\"\nc = 4\n",
                          "# old\r\na=1 # one\r\n# above b\r\nb = \"#x\"\r\nc = 3 # was three\r\n",
                          "# old\na = 1\nb = \"#x\"\nc = 3\n"),
            "# new\na = 1  # one\n# above b\nb = \"#x\"\nc = 4\n# was three\n");
}

TEST(FailureWords, MatchWholeWordsOnly) {
  for (const auto* text :
       {"PAYMENT_FAILED", "PaymentFailed", "orders.DLT", "dead-letter", "결제 실패"})
    EXPECT_TRUE(effects::suggests_failure(text)) << text;
  for (const auto* text : {"deadlines", "terror", "validated", "failover", "paid"})
    EXPECT_FALSE(effects::suggests_failure(text)) << text;
}

TEST(FailedInputs, HaveAFailureValueThatIsNotFromTheSample) {
  effects::Input input{.sample = {.topic = "in", .body = R"({"id": 1})"},
                       .effects = {{.with = {{"error", "NULL"}, {"state", "failed"}}}}};
  EXPECT_EQ(failure_value_of(input).value().field, "state");
  input.sample.body = R"({"state": "failed"})";
  EXPECT_FALSE(failure_value_of(input).has_value());
}

}  // namespace
}  // namespace logquake::scenario::service_test
