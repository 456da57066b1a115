// The adapter between real Kafka clients and a simulated broker.
#pragma once

#include <memory>

#include "harness/endpoint/door.h"
#include "models/broker/release.h"
#include "scenarios/kafka/wire/broker_security.h"

namespace logquake::scenario {

/// Advertises and accepts the API versions of `release`, which must be the broker's.
std::unique_ptr<Interpreter> kafka_interpreter_for(kafka::Release release, Advertise advertise);

inline constexpr Duration default_consumer_session = 45s;

/// The same with SASL, ACLs and the broker's group.consumer.session.timeout.ms.
std::unique_ptr<Interpreter> secured_kafka_interpreter(kafka::Release release,
                                                       std::shared_ptr<BrokerSecurity> security,
                                                       Duration consumer_session,
                                                       Advertise advertise);

}  // namespace logquake::scenario
