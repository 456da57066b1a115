// What messages of the platform are called in reports, and what must never be in them.
#include <gtest/gtest.h>

#include "models/connect/worker/rest.h"
#include "models/database/wire/message_title.h"
#include "models/database/wire/messages.h"
#include "models/protocol/envelope.h"
#include "models/protocol/fetch.h"
#include "models/protocol/produce.h"
#include "models/protocol/wire/record_batch.h"
#include "models/zookeeper/wire/messages.h"
#include "scenarios/platform/kafka_kit.h"

namespace logquake::scenario {
namespace {

std::string line_of(const sim::Payload& message) {
  const auto title = kafka_kit()->title_of(message);
  return title.name + "|" + title.text;
}

kafka::RequestEnvelope request(kafka::ApiKey key, sim::Payload body) {
  return {.api_key = key,
          .correlation_id = kafka::CorrelationId(7),
          .client_id = "c",
          .body = std::move(body)};
}

TEST(MessageTitles, TellPartitionsAndRecords) {
  const auto bytes = kafka::wire::encode(
      kafka::wire::make_batch({kafka::Record{.timestamp = 1}, kafka::Record{.timestamp = 2}}));
  kafka::ProduceRequest produce;
  produce.topic_data = {{"orders", {{0, kafka::RecordData(*bytes)}, {1, {}}}}};
  kafka::FetchRequest fetch;
  fetch.topics = {{"orders", {{.partition = 2, .fetch_offset = kafka::Offset(12)}}}};

  const auto title = kafka_kit()->title_of(request(kafka::ApiKey::produce, produce));
  EXPECT_EQ(title.name, "Produce");
  EXPECT_EQ(title.text, "orders-0: 2 records, orders-1");
  EXPECT_EQ(title.exchange, 7);
  EXPECT_EQ(line_of(request(kafka::ApiKey::fetch, fetch)), "Fetch|orders-2 from 12");
}

TEST(MessageTitles, TellWhatAnAnswerRefuses) {
  kafka::ProduceResponse refused;
  refused.responses = {
      {"orders", {{.index = 0, .error_code = kafka::ErrorCode::not_leader_or_follower}}}};

  EXPECT_EQ(line_of(kafka::ResponseEnvelope{kafka::CorrelationId(7), refused}),
            "|orders-0, NOT_LEADER_OR_FOLLOWER");
}

TEST(MessageTitles, TellStatementsWithTheirParameters) {
  const database::Query query{"SELECT *\n  FROM t WHERE id > ? AND name = ? AND note <> '?'",
                              {database::Value::integer(10), database::Value::text("x")}};

  EXPECT_EQ(line_of(query), "SELECT|SELECT * FROM t WHERE id > 10 AND name = 'x' AND note <> '?'");
}

TEST(MessageTitles, KeepSecrets) {
  const std::string secret = "hunter2";
  zookeeper::Request credentials;
  credentials.operation.op = zookeeper::OpCode::auth;
  credentials.credentials = {"digest", "joe:" + secret};
  zookeeper::ConnectRequest session;
  for (const char c : secret) session.password.push_back(static_cast<std::byte>(c));

  for (const sim::Payload& message : std::initializer_list<sim::Payload>{
           database::Hello{"root", secret, "mydb"},
           database::Query{"CREATE USER joe IDENTIFIED BY '" + secret + "'", {}},
           database::Query{"set password = '" + secret + "'", {}},
           connect::HttpRequest{"POST", "/connectors", R"({"connection.password":")" + secret},
           connect::HttpResponse{201, "", R"({"connection.password":")" + secret}, credentials,
           session}) {
    const auto line = line_of(message);
    EXPECT_EQ(line.find(secret), std::string::npos) << line;
    EXPECT_EQ(line.find("root"), std::string::npos) << line;
  }
}

}  // namespace
}  // namespace logquake::scenario
