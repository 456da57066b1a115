#include "models/broker/server/request_dispatcher.h"

#include <gtest/gtest.h>

#include "models/protocol/group_membership.h"

namespace logquake::kafka {
namespace {

Answer ask(std::int16_t version, sim::Payload body, ApiKey key,
           const Release& release = kafka_3_7()) {
  RequestDispatcher dispatcher(release);
  dispatcher.serve<HeartbeatRequest>(
      [](const HeartbeatRequest&, const RequestContext&) { return HeartbeatResponse{}; });
  RequestEnvelope request;
  request.api_key = key;
  request.body = std::move(body);
  request.api_version = version;
  return dispatcher.dispatch(request, {});
}

// K-WIRE-9.
TEST(RequestDispatcher, ClosesWhereAVersionIsOutOfRange) {
  const auto kind_in = [](std::int16_t version) {
    return ask(version, HeartbeatRequest{}, ApiKey::heartbeat).kind;
  };
  EXPECT_EQ(kind_in(-1), Answer::Kind::respond) << "the newest";
  EXPECT_EQ(kind_in(4), Answer::Kind::respond);
  EXPECT_EQ(kind_in(5), Answer::Kind::close);
}

TEST(RequestDispatcher, AcceptsOnlyTheVersionsOfItsRelease) {
  const Release narrow{.apis = {{ApiKey::heartbeat, 2, 3}}};
  const auto kind_in = [&narrow](std::int16_t version) {
    return ask(version, HeartbeatRequest{}, ApiKey::heartbeat, narrow).kind;
  };
  EXPECT_EQ(kind_in(1), Answer::Kind::close);
  EXPECT_EQ(kind_in(2), Answer::Kind::respond);
  EXPECT_EQ(kind_in(3), Answer::Kind::respond);
  EXPECT_EQ(kind_in(4), Answer::Kind::close);
  EXPECT_EQ(RequestDispatcher(narrow).negotiated_version({.api_key = ApiKey::heartbeat}), 3);
}

// K-API-18.
TEST(RequestDispatcher, TellsAClientThatIsTooNewHowToAsk) {
  const auto answer = ask(9, ApiVersionsRequest{}, ApiKey::api_versions);

  const auto* response = answer.body.as<ApiVersionsResponse>();
  ASSERT_NE(response, nullptr);
  EXPECT_EQ(response->error_code, ErrorCode::unsupported_version);
  EXPECT_EQ(response->api_keys, (std::vector<ApiVersionRange>{{ApiKey::api_versions, 0, 3}}));
}

}  // namespace
}  // namespace logquake::kafka
