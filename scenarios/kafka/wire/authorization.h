// Which ACL each request needs, and the response to a client that lacks it. Source: K-SEC-5.
#pragma once

#include <string>

#include "models/security/authorizer.h"
#include "scenarios/kafka/wire/kafka_exchange.h"

namespace logquake::scenario {

struct AuthorizedExchange {
  KafkaExchange exchange;
  std::string denial{};  // the first, if any: "User:ann may not WRITE topic orders"
};

/// Takes what is denied out of the questions, and puts its errors into the answer.
AuthorizedExchange authorize(const KafkaExchange& exchange, const kafka::RequestEnvelope& request,
                             const kafka::Permissions& permissions, bool auto_creates_topics);

}  // namespace logquake::scenario
