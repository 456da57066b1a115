// Handles a request in view of the checkers.
#pragma once

#include "models/broker/replication/steps.h"
#include "models/broker/server/request_dispatcher.h"
#include "models/protocol/request_steps.h"
#include "sim/show_step.h"

namespace logquake::kafka {

/// Most fetches are idle, and are left out for speed.
inline Answer dispatch_fetch_shown(sim::Node& node, const RequestDispatcher& dispatcher,
                                   const RequestEnvelope& request, const RequestContext& context) {
  const auto& fetch = *request.body.as<FetchRequest>();
  const sim::EventId taken(node.simulation().trace().events());
  const bool is_progress = fetch.replica_id >= BrokerId(0) && !fetch.topics.empty();
  const Instant taken_at = is_progress ? node.now() : Instant{};
  if (is_progress) show_step(node, ReplicaFetchTaken{{}, fetch});
  Answer answer = dispatcher.dispatch(request, context);
  const auto* response = answer.body.as<FetchResponse>();
  if (response != nullptr && !(fetch.topics.empty() && response->responses.empty()))
    show_step(node, FetchHandled{{}, fetch, *response, taken, taken_at});
  return answer;
}

inline Answer dispatch_shown(sim::Node& node, const RequestDispatcher& dispatcher,
                             const RequestEnvelope& request, const RequestContext& context) {
  if (request.body.as<FetchRequest>() != nullptr)
    return dispatch_fetch_shown(node, dispatcher, request, context);
  show_step(node, RequestTaken{{}, request, context.api_version});
  Answer answer = dispatcher.dispatch(request, context);
  show_step(node, RequestHandled{{}, request, answer.body, context.api_version});
  return answer;
}

}  // namespace logquake::kafka
