// A connection that a real Connect worker has accepted: the REST calls of simulated clients become HTTP.
#pragma once

#include <memory>
#include <string>

#include "harness/serve/endpoint/door.h"

namespace logquake::scenario::real {

std::unique_ptr<Interpreter> rest_port(std::string worker);

}  // namespace logquake::scenario::real
