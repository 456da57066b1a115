// A request in any version that the release has, as requests in the one form that simulated
// brokers know; and their answers as the one that the client expects.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "harness/endpoint/door.h"
#include "models/broker/release.h"
#include "models/protocol/envelope.h"
#include "scenarios/kafka/wire/topic_ids.h"

namespace logquake::scenario {

/// The models lack streams groups (KIP-1071). The adapter offers this request as a real broker does,
/// so that a run whose client needs it ends as `unknown` and says why.
inline constexpr kafka::ApiKey streams_group_heartbeat{88};

struct KafkaExchange {
  std::vector<sim::Payload> questions{};  // bodies, of the request's key
  /// Of as many answers. Null where none comes: a Produce with acks=0.
  std::function<sim::Payload(const std::vector<sim::Payload>& answers)> answer{};
};

/// Whether the request names a topic by an id that must be looked up first.
bool needs_topic_ids(const kafka::RequestEnvelope& request, const TopicIds& ids);

/// `ids` and `advertise` must outlive the exchange. Errors: INVALID_REQUEST, for requests
/// that the release does not offer to clients and for malformed records.
kafka::Outcome<KafkaExchange> exchange_in(const kafka::Release& release,
                                          const kafka::RequestEnvelope& request, TopicIds& ids,
                                          const Advertise& advertise);
/// The same for Kafka 3.7.
kafka::Outcome<KafkaExchange> exchange_for(const kafka::RequestEnvelope& request, TopicIds& ids,
                                           const Advertise& advertise);

}  // namespace logquake::scenario
