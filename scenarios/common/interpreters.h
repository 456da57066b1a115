// The protocols of a Kafka platform's doors; each stands in a file of its own.
#pragma once

#include <memory>
#include <string>

#include "harness/endpoint/door.h"
#include "harness/endpoint/site_check.h"

namespace logquake::scenario {

std::unique_ptr<Interpreter> kafka_interpreter(Advertise advertise);
std::unique_ptr<Interpreter> mysql_interpreter(std::string server);
/// Unless it `takes_any_type`, a body must be said to be JSON.
std::unique_ptr<Interpreter> http_interpreter(bool takes_any_type);
/// The same, which answers 403 to requests from other sites.
std::unique_ptr<Interpreter> guarded_http_interpreter(bool takes_any_type, SitePolicy policy);

}  // namespace logquake::scenario
