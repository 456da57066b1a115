#include "scenarios/real_kafka/world/broker_port.h"

#include <gtest/gtest.h>

#include <memory>

#include "models/protocol/api_versions.h"
#include "models/protocol/share_fetch.h"

namespace logquake::scenario::real {
namespace {

TEST(BrokerPort, ReportsEachShareFetchOfAnEndedConnectionOnce) {
  sim::Simulation simulation;
  const auto traffic = std::make_shared<BrokerTraffic>(
      BrokerTraffic{.cluster = std::make_shared<ClusterState>(false),
                    .faults = kafka::RequestFaults::install(simulation, {}),
                    .negotiates_versions = false});
  const auto facts_of_connection = [&traffic]<class Request>(Request request) {
    Passage passage;
    broker_port(traffic, "broker-1", "sharer-1")
        ->on_message(sim::Payload(kafka::RequestEnvelope{.api_key = Request::api_key,
                                                         .body = sim::Payload(std::move(request))}),
                     passage);
    EXPECT_FALSE(passage.hang_up) << passage.hang_up.value_or("");
    return passage.facts.size();
  };

  EXPECT_EQ(facts_of_connection(kafka::ShareFetchRequest{.group_id = "workers"}), 0U);
  ASSERT_EQ(traffic->unanswered.size(), 1U);
  EXPECT_EQ(traffic->unanswered.front().group, "workers");
  EXPECT_EQ(facts_of_connection(kafka::ApiVersionsRequest{}), 1U);
  EXPECT_EQ(facts_of_connection(kafka::ApiVersionsRequest{}), 0U);
}

}  // namespace
}  // namespace logquake::scenario::real
