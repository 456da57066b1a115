// Serves a request while request faults are armed.
#pragma once

#include "models/broker/request_faults.h"
#include "models/broker/server/fetch_handler.h"
#include "models/broker/server/request_dispatcher.h"
#include "sim/network/connection.h"
#include "sim/node.h"

namespace logquake::kafka {

struct FaultyDispatch {
  sim::Node& node;
  sim::Connection& connection;
  RequestFaults& faults;
  const RequestDispatcher& dispatcher;
  const FetchHandler& fetches;

  /// Like RequestDispatcher::dispatch(). Also blocks while a response is delayed, and after a
  /// dropped one until the client disconnects. Clearing the fault ends both waits.
  Answer dispatch(const RequestEnvelope& request, const RequestContext& context) const;
};

}  // namespace logquake::kafka
