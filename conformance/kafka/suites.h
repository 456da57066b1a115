// Which steps a recording draws, and how often.
#pragma once

#include "conformance/kafka/session.h"

namespace logquake::kafka::conformance {

/// Starts the cluster and runs steps until the transcript is long enough. Throws for an unknown suite.
void run_suite(Session& session, const Plan& plan);

}  // namespace logquake::kafka::conformance
