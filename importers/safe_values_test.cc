#include "importers/safe_values.h"

#include <gtest/gtest.h>

namespace logquake::scenario::config::safe_values_test {
namespace {

using Values = std::vector<std::string>;

TEST(SafeValues, AreOrderedAlsoBehindAPrefix) {
  EXPECT_EQ(values_by_safety("acks"), (Values{"all", "1", "0"}));
  EXPECT_EQ(values_by_safety("schema.history.internal.producer.acks"), values_by_safety("acks"));
  EXPECT_EQ(values_by_safety("offsets.topic.replication.factor"), (Values{"3", "2", "1"}));
}

TEST(SafeValues, DoNotApplyToOtherSettingsWithTheSameEnding) {
  EXPECT_EQ(values_by_safety("max.retries"), Values{});
  EXPECT_EQ(values_by_safety("snapshot.mode"), Values{});
  EXPECT_EQ(safest_value("snapshot.mode"), "");
  EXPECT_FALSE(must_stay_safest("snapshot.mode"));
}

TEST(SafeValues, BindAdviceUnlessAnotherValueIsARemedy) {
  EXPECT_TRUE(must_stay_safest("acks"));
  EXPECT_EQ(safest_value("errors.tolerance"), "none");
  EXPECT_FALSE(must_stay_safest("errors.tolerance"));
}

TEST(SafeValues, HaveAPriceOnlyWhereTheyWeakenAGuarantee) {
  EXPECT_EQ(price_of_value("producer.override.retries", "0"),
            "With producer.override.retries=0, a send fails once its retries are used up.");
  EXPECT_NE(price_of_value("snapshot.mode", "when_needed"), "");
  EXPECT_EQ(price_of_value("snapshot.mode", "initial"), "");
  EXPECT_EQ(price_of_value("errors.tolerance", "none"), "");
  EXPECT_EQ(price_of_value("max.retries", "0"), "");
}

}  // namespace
}  // namespace logquake::scenario::config::safe_values_test
