// The deadlines that a real client's requests start, renew and end.
#pragma once

#include <vector>

#include "harness/endpoint/door.h"

namespace logquake::scenario {

/// `consumer_session` is the broker's group.consumer.session.timeout.ms.
std::vector<ClientDeadline> deadlines_in(const sim::Payload& request, Duration consumer_session);

}  // namespace logquake::scenario
