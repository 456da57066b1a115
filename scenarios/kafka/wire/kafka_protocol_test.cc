#include "scenarios/kafka/wire/kafka_protocol.h"

#include <gtest/gtest.h>

#include "models/protocol/api_versions.h"
#include "models/protocol/control.h"
#include "models/protocol/fetch.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/metadata.h"
#include "models/protocol/wire/frame.h"
#include "scenarios/common/interpreters.h"
#include "scenarios/kafka/wire/kafka_exchange.h"

namespace logquake::kafka::kafka_door_test {
namespace {

using scenario::Passage;

class KafkaDoor : public ::testing::Test {
 protected:
  template <class Request>
  static Bytes frame_of(Request request, std::int16_t version) {
    const auto body = wire::encode_request(
                          {Request::api_key, CorrelationId(7), "test", std::move(request), version})
                          .value();
    Bytes frame;
    append_big_endian(frame, body.size(), 4);
    frame.insert(frame.end(), body.begin(), body.end());
    return frame;
  }

  Passage hear(const Bytes& bytes) {
    Passage passage;
    door_->on_bytes(bytes, passage);
    return passage;
  }

  Passage answer(sim::Payload body) {
    Passage passage;
    door_->on_message(ResponseEnvelope{CorrelationId(7), std::move(body)}, passage);
    return passage;
  }

  template <class Request>
  static Request asked(const Passage& passage, std::size_t at = 0) {
    return *passage.inward.at(at).as<RequestEnvelope>()->body.template as<Request>();
  }

  template <class Request>
  static typename Request::Response told(const Passage& passage, std::int16_t version) {
    const auto response =
        wire::decode_response(ByteView(passage.outward).subspan(4), Request::api_key, version)
            .value();
    return *response.body.template as<typename Request::Response>();
  }

  void use_real_brokers() {
    auto release = kafka_4_3();
    release.has_further_apis = true;
    door_ = scenario::kafka_interpreter_for(release, {});
  }

  void narrow_release() {
    door_ = scenario::kafka_interpreter_for(
        {.apis = {{ApiKey::fetch, 4, 13}, {ApiKey::api_versions, 0, 2}}}, {});
  }

 private:
  std::unique_ptr<scenario::Interpreter> door_ =
      scenario::kafka_interpreter([](const sim::Address& inside) {
        return sim::Address{"outside-of-" + inside.host, 19092};
      });
};

TEST_F(KafkaDoor, TellsAClientThatIsTooNewHowToAsk) {  // K-API-18
  auto frame = frame_of(ApiVersionsRequest{}, 3);
  frame[7] = std::byte{99};

  hear(frame);
  const auto response = told<ApiVersionsRequest>(answer(ApiVersionsResponse{}), 0);

  EXPECT_EQ(response.error_code, ErrorCode::unsupported_version);
  EXPECT_EQ(response.api_keys, (std::vector<ApiVersionRange>{{ApiKey::api_versions, 0, 3}}));
}

TEST_F(KafkaDoor, AdvertisesTheVersionsOfItsRelease) {
  narrow_release();
  const auto offered = [this](std::int16_t version) {
    hear(frame_of(ApiVersionsRequest{}, version));
    return told<ApiVersionsRequest>(
               answer(ApiVersionsResponse{.api_keys = {{ApiKey::fetch, 4, 12}}}), 0)
        .api_keys;
  };

  EXPECT_EQ(offered(0).at(0), (ApiVersionRange{ApiKey::fetch, 4, 13}));
  EXPECT_EQ(offered(0).at(1), (ApiVersionRange{SaslHandshakeRequest::api_key, 0, 1}));
  EXPECT_EQ(offered(3), (std::vector<ApiVersionRange>{{ApiKey::api_versions, 0, 2}}));
}

TEST_F(KafkaDoor, RefusesWhatItsReleaseDoesNotHave) {
  narrow_release();

  EXPECT_EQ(hear(frame_of(FetchRequest{}, 3)).hang_up,
            "Fetch version 3 is not supported; the broker accepts 4 to 13");
  EXPECT_TRUE(hear(frame_of(FetchRequest{}, 14)).hang_up);
  EXPECT_TRUE(hear(frame_of(HeartbeatRequest{}, 4)).hang_up);
  EXPECT_EQ(hear(frame_of(FetchRequest{}, 13)).inward.size(), 1U);
}

TEST_F(KafkaDoor, PassesAnUnknownRequestOnlyToRealBrokers) {
  auto frame = frame_of(HeartbeatRequest{}, 0);
  frame[5] = std::byte{88};  // StreamsGroupHeartbeat
  EXPECT_TRUE(hear(frame).hang_up.value().starts_with("streams groups (KIP-1071)"));

  use_real_brokers();
  EXPECT_EQ(asked<OpaqueFrame>(hear(frame)).frame, Bytes(frame.begin() + 4, frame.end()));
  EXPECT_EQ(text_of(answer(OpaqueFrame{to_bytes("reply")}).outward).substr(4), "reply");
}

TEST_F(KafkaDoor, TranslatesForKafka37WhenNoReleaseIsNamed) {
  scenario::TopicIds ids;
  const scenario::Advertise unused;
  const auto exchange = scenario::exchange_for(
      {.api_key = ApiKey::api_versions, .body = ApiVersionsRequest{}}, ids, unused);
  const auto body = exchange->answer({ApiVersionsResponse{.api_keys = {{ApiKey::fetch, 0, 12}}}});

  EXPECT_EQ(body.as<ApiVersionsResponse>()->api_keys,
            (std::vector<ApiVersionRange>{{ApiKey::fetch, 0, 16}}));
}

TEST_F(KafkaDoor, AsksForEachCoordinatorByItselfAndAdvertisesIt) {  // K-API-10
  const auto questions = hear(frame_of(FindCoordinatorRequest{.coordinator_keys = {"a", "b"}}, 4));
  const auto first =
      answer(FindCoordinatorResponse{.node_id = BrokerId(2), .host = "broker-2", .port = 9092});
  const auto response = told<FindCoordinatorRequest>(
      answer(FindCoordinatorResponse{.error_code = ErrorCode::coordinator_not_available}), 4);

  EXPECT_EQ(asked<FindCoordinatorRequest>(questions, 1).key, "b");
  EXPECT_TRUE(first.outward.empty());
  EXPECT_EQ(response.coordinators,
            (std::vector<FoundCoordinator>{
                {"a", BrokerId(2), "outside-of-broker-2", 19092},
                {.key = "b", .error_code = ErrorCode::coordinator_not_available}}));
}

TEST_F(KafkaDoor, LooksUpTopicIdsAndNamesTheUnknown) {  // K-API-1i
  const Uuid known{1, 2};
  const Uuid unknown{3, 4};
  const auto frame = frame_of(FetchRequest{.topics = {{.partitions = {{}}, .topic_id = known},
                                                      {.partitions = {{}}, .topic_id = unknown}}},
                              16);

  EXPECT_FALSE(asked<MetadataRequest>(hear(frame)).topics);
  EXPECT_TRUE(
      answer(MetadataResponse{.topics = {{.name = "orders", .topic_id = known}}}).outward.empty());
  const auto topics = asked<FetchRequest>(hear(frame)).topics;
  const FetchPartitionResult missing{.error_code = ErrorCode::unknown_topic_or_partition};
  const auto response = told<FetchRequest>(
      answer(FetchResponse{.responses = {{topics[0].topic, {{}}}, {topics[1].topic, {missing}}}}),
      16);

  EXPECT_EQ(topics[0].topic, "orders");
  EXPECT_EQ(response.responses[0].topic_id, known);
  EXPECT_EQ(response.responses[1].topic_id, unknown);
  EXPECT_EQ(response.responses[1].partitions[0].error_code, ErrorCode::unknown_topic_id);
}

TEST_F(KafkaDoor, NamesTheTopicsOfAFetchSessionThatAnotherConnectionBegan) {
  const Uuid known{1, 2};
  const auto frame = frame_of(FetchRequest{.session_id = 5, .session_epoch = 3}, 16);

  hear(frame);
  answer(MetadataResponse{.topics = {{.name = "orders", .topic_id = known}}});
  EXPECT_EQ(asked<FetchRequest>(hear(frame)).session_epoch, 3);

  const auto response =
      told<FetchRequest>(answer(FetchResponse{.responses = {{"orders", {{}}}}}), 16);
  EXPECT_EQ(response.responses[0].topic_id, known);
}

TEST_F(KafkaDoor, PutsTheErrorOfALoneMemberAtTheTop) {  // K-API-13
  hear(frame_of(LeaveGroupRequest{.group_id = "g", .member_id = "m"}, 1));
  const auto passage = answer(LeaveGroupResponse{
      .members = {{.member_id = "m", .error_code = ErrorCode::unknown_member_id}}});

  EXPECT_EQ(told<LeaveGroupRequest>(passage, 1).error_code, ErrorCode::unknown_member_id);
}

TEST_F(KafkaDoor, RepeatsAGroupsErrorOnEachPartitionForOldVersions) {  // K-API-9b
  const OffsetFetchTopic topic{.name = "t", .partition_indexes = {0, 1}};
  hear(frame_of(OffsetFetchRequest{"g", std::vector<OffsetFetchTopic>{topic}}, 1));
  const auto response = told<OffsetFetchRequest>(
      answer(OffsetFetchResponse{.error_code = ErrorCode::not_coordinator}), 1);

  ASSERT_EQ(response.topics.size(), 1U);
  ASSERT_EQ(response.topics[0].partitions.size(), 2U);
  EXPECT_EQ(response.topics[0].partitions[1].error_code, ErrorCode::not_coordinator);
}

TEST_F(KafkaDoor, LetsNoClientActAsABroker) {
  for (const auto& frame : {frame_of(UpdateMetadataRequest{}, 8),
                            frame_of(FetchRequest{.replica_id = BrokerId(2)}, 12)}) {
    const auto passage = hear(frame);

    EXPECT_TRUE(passage.inward.empty());
    EXPECT_TRUE(passage.hang_up);
  }
}

}  // namespace
}  // namespace logquake::kafka::kafka_door_test
