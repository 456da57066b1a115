// Compares a broker's responses with the state of its replicas.
#pragma once

#include "models/protocol/request_steps.h"
#include "scenarios/kafka/checkers/tracked_replica.h"

namespace logquake::kafka::checks {

void check_fetch(TrackedBroker& broker, const FetchHandled& step, Findings& findings);

/// Whether check_response() has rules for that API.
bool is_about_replicas(ApiKey key);

/// The latest events when the handler began and when it returned.
struct HandlerSpan {
  sim::EventId taken;
  sim::EventId handled;
};
void check_response(TrackedBroker& broker, const RequestHandled& step, HandlerSpan span,
                    Findings& findings);

}  // namespace logquake::kafka::checks
