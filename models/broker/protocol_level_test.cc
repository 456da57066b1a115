#include "models/broker/protocol_level.h"

#include <gtest/gtest.h>

#include "models/broker/own_settings.h"

namespace logquake::kafka {
namespace {

TEST(ProtocolLevel, OfAReleaseIsItsLastStep) {
  EXPECT_EQ(ProtocolLevel::of("2.7"), (ProtocolLevel{2, 7, 2}));
  EXPECT_EQ(ProtocolLevel::of("2.7.1"), (ProtocolLevel{2, 7, 2}));
  EXPECT_EQ(ProtocolLevel::of("2.7-IV1"), (ProtocolLevel{2, 7, 1}));
  EXPECT_EQ(ProtocolLevel::of("3.7"), ProtocolLevel{});
  for (const auto* text : {"", "2", "2.3", "2.9", "2.6-IV1", "2.70", "4.0", "latest"})
    EXPECT_FALSE(ProtocolLevel::of(text)) << text;
}

TEST(ProtocolLevel, EnablesOnlyFeaturesThatTheReleaseHas) {
  EXPECT_EQ(kafka_3_7().features_at({}), (Release::Features{true, true, true}));
  EXPECT_EQ(kafka_3_7().features_at({2, 7, 1}), (Release::Features{.truncates_by_fetch = true}));
  EXPECT_EQ(Release().features_at({}), Release::Features());
}

TEST(ProtocolLevel, ChangesTruncationAndIsrChangesOneAfterTheOther) {  // K-OPS-92
  EXPECT_FALSE(ProtocolLevel::of("2.7-IV0")->truncates_by_fetch());
  EXPECT_TRUE(ProtocolLevel::of("2.7-IV1")->truncates_by_fetch());
  EXPECT_FALSE(ProtocolLevel::of("2.7-IV1")->alters_through_controller());
  EXPECT_TRUE(ProtocolLevel::of("2.7-IV2")->alters_through_controller());
}

TEST(OwnSettings, MayBeTheRackAndTheLevelAndRepeatTheRest) {
  const auto shared = *BrokerConfig::from({{"num.partitions", "3"}});

  const auto own = with_own_settings(shared, {{"broker.rack", "a"},
                                              {"inter.broker.protocol.version", "2.6"},
                                              {"num.partitions", "3"},
                                              {"broker.id", "7"},
                                              {"log.dirs", "/data"}});

  ASSERT_TRUE(own);
  EXPECT_EQ(own->rack, "a");
  EXPECT_FALSE(own->protocol_level().alters_through_controller());
  EXPECT_EQ(own->broker_id, shared.broker_id);
  EXPECT_TRUE(with_own_settings(shared, {{"num.partitions", "4"}})
                  .error()
                  .message.starts_with("num.partitions is the same for all brokers"));
}

}  // namespace
}  // namespace logquake::kafka
