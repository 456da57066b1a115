// A connection that a real Connect worker has accepted: the REST calls of simulated clients become HTTP.
#pragma once

#include <memory>
#include <string>

#include "harness/endpoint/door.h"

namespace logquake::scenario::real {

/// With `hides_start_up`, a call that comes before the API is there finds the connection closed.
std::unique_ptr<Interpreter> rest_port(std::string worker, bool hides_start_up);

}  // namespace logquake::scenario::real
