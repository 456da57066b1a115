#include "models/broker/request_fault.h"

#include <gtest/gtest.h>

#include <utility>

namespace logquake::kafka::request_fault_test {
namespace {

Result<RequestFault> parsed(std::string_view text) {
  return parse_request_fault(text, {"broker-1", "broker-2"});
}

TEST(RequestFault, HitsOneRequestUnlessAnExtentIsGiven) {
  EXPECT_EQ(parsed("Fetch delay=1s")->count, 1);
  EXPECT_EQ(parsed("Fetch delay=1s for=5s count=3")->count, 3);
  for (const std::string extent : {"count=all", "for=5s", "share=1/4"})
    EXPECT_FALSE(parsed("Fetch delay=1s " + extent)->count) << extent;
}

TEST(RequestFault, AcceptsOtherSpellings) {
  const auto fault = parsed(" offsetcommit  error=16 share=25% broker=2").value();
  EXPECT_EQ(fault.api, ApiKey::offset_commit);
  EXPECT_EQ(fault.error, ErrorCode::not_coordinator);
  EXPECT_EQ(fault.share, (Ratio{1, 4}));
  EXPECT_EQ(fault.broker, "broker-2");
  EXPECT_EQ(parsed("Fetch error=invalid_registration")->error, ErrorCode::invalid_registration);
  EXPECT_EQ(parsed("Fetch error=NOT_LEADER_FOR_PARTITION")->error,
            ErrorCode::not_leader_or_follower);
}

TEST(RequestFault, ExplainsMistakes) {
  const std::vector<std::pair<const char*, const char*>> mistakes{
      {"", "an API first"},
      {"Prodcue delay=1s", "did you mean \"Produce\""},
      {"LeaderAndIsr delay=1s", "only brokers send"},
      {"Produce", "expected error=NAME"},
      {"Produce drop", "OPTION=VALUE"},
      {"Produce error=NOT_ENOUGH_REPLICA", "did you mean \"NOT_ENOUGH_REPLICAS\""},
      {"Produce error=0", "of a Kafka error"},
      {"Produce error=7 drop=response", "found both"},
      {"Produce error=7 error=6", "twice"},
      {"Produce error=7 cuont=2", "did you mean \"count\""},
      {"Produce error=7 count=0", "count: expected"},
      {"Produce error=7 share=3/2", "share: expected"},
      {"Produce delay=0s", "delay: expected"},
      {"Produce error=7 broker=3", "broker-1, broker-2, controller"},
      {"Heartbeat error=7 topic=t", "name no topic"}};
  for (const auto& [text, part] : mistakes) {
    const auto fault = parsed(text);
    ASSERT_FALSE(fault.ok()) << text;
    EXPECT_NE(fault.error().message.find(part), std::string::npos) << fault.error().message;
  }
}

}  // namespace
}  // namespace logquake::kafka::request_fault_test
