// `logquake setup`: puts Kafka's jars into the cache, and prepares them for quick starts.
#pragma once

#include <string>

#include "harness/run/real_code.h"

namespace logquake::scenario::real {

/// As in RealCode. Errors: not_found, corrupt, io_error; what was installed before then stays.
Result<std::string> install(const RealCode::Installation& request, const Catalog& catalog);

}  // namespace logquake::scenario::real
