// Handles a request in view of the checkers.
#pragma once

#include "models/broker/server/request_dispatcher.h"
#include "models/protocol/request_steps.h"
#include "sim/show_step.h"

namespace logquake::kafka {

inline Answer dispatch_shown(sim::Node& node, const RequestDispatcher& dispatcher,
                             const RequestEnvelope& request, const RequestContext& context) {
  const bool is_shown = request.api_key != ApiKey::fetch;
  if (is_shown) show_step(node, RequestTaken{{}, request, context.api_version});
  Answer answer = dispatcher.dispatch(request, context);
  if (is_shown) show_step(node, RequestHandled{{}, request, answer.body, context.api_version});
  return answer;
}

}  // namespace logquake::kafka
