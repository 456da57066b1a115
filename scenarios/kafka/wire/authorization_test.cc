#include "scenarios/kafka/wire/authorization.h"

#include <gtest/gtest.h>

#include <vector>

#include "models/protocol/api_versions.h"
#include "models/protocol/fetch.h"
#include "models/protocol/produce.h"
#include "models/protocol/transactions.h"

namespace logquake::kafka::authorization_test {

namespace {

constexpr auto denied = ErrorCode::topic_authorization_failed;

/// For a user who may read and write the topic "open" and the transactional id "open".
template <class Request>
scenario::KafkaExchange authorized(const Request& request, std::int16_t version) {
  auto acls = std::make_shared<std::vector<AclBinding>>();
  for (const auto type : {AclResource::topic, AclResource::transactional_id}) {
    for (const auto operation : {AclOperation::read, AclOperation::write})
      acls->push_back(
          {type, "open", AclPattern::literal, "User:ann", "*", operation, AclPermission::allow});
  }
  return scenario::authorize({{request}, [](const auto& answers) { return answers.front(); }},
                             {.api_key = Request::api_key, .api_version = version},
                             {.principal = "User:ann", .acls = acls}, true)
      .exchange;
}

TEST(Authorization, KeepsDeniedRecordsFromTheBroker) {  // K-SEC-5
  const auto exchange = authorized(
      ProduceRequest{.topic_data = {{"shut", {{.index = 0}}}, {"open", {{.index = 0}}}}}, 9);
  const auto body = exchange.answer({ProduceResponse{.responses = {{"open", {{.index = 0}}}}}});

  EXPECT_EQ(exchange.questions.at(0).as<ProduceRequest>()->topic_data,
            (std::vector<ProduceTopic>{{"open", {{.index = 0}}}}));
  EXPECT_EQ(body.as<ProduceResponse>()->responses,
            (std::vector<ProduceTopicResult>{{"open", {{.index = 0}}}, {"shut", {{0, denied}}}}));
}

TEST(Authorization, AddsNoPartitionToATransactionIfOneIsDenied) {
  const auto exchange =
      authorized(AddPartitionsToTxnRequest{.transactional_id = "open",
                                           .topics = {{"open", {0}}, {"shut", {0}}}},
                 3);

  EXPECT_NE(exchange.questions.at(0).as<ApiVersionsRequest>(), nullptr);
  EXPECT_EQ(
      exchange.answer({ApiVersionsResponse{}}).as<AddPartitionsToTxnResponse>()->results_by_topic,
      (std::vector<AddPartitionsToTxnTopicResult>{
          {"open", {{0, ErrorCode::operation_not_attempted}}}, {"shut", {{0, denied}}}}));
}

TEST(Authorization, AppliesToTopicsThatOnlyTheFetchSessionNames) {
  const auto body =
      authorized(FetchRequest{.session_id = 1, .session_epoch = 2}, 12)
          .answer({FetchResponse{.responses = {{"shut", {{.high_watermark = Offset(5)}}}}}});

  EXPECT_EQ(body.as<FetchResponse>()->responses.at(0).partitions.at(0),
            (FetchPartitionResult{0, denied}));
}

TEST(Authorization, CreatesNoTopicWithoutPermission) {
  const auto exchange = authorized(MetadataRequest{std::vector{MetadataRequestTopic{"open"}}}, 9);
  const auto body = exchange.answer(
      {MetadataResponse{},
       MetadataResponse{.topics = {{ErrorCode::unknown_topic_or_partition, "open"}}}});

  EXPECT_TRUE(exchange.questions.at(0).as<MetadataRequest>()->topics->empty());
  EXPECT_FALSE(exchange.questions.at(1).as<MetadataRequest>()->allow_auto_topic_creation);
  EXPECT_EQ(body.as<MetadataResponse>()->topics.at(0).error_code, denied);
}

}  // namespace

}  // namespace logquake::kafka::authorization_test
